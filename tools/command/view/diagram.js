/** Draws the space-time diagram: time runs from left to right, and each node has a lane. */

import { secondsOf, ticksOf } from "view/axis";
import { captionOf } from "view/captions";
import { paintClients, Requests } from "view/clients";
import { nameCrowd } from "view/bursts";
import { lateVotesOf } from "view/evidence";
import { Labels } from "view/labels";
import { FONT, nameTroubles, paintRoles, paintTroubles, paintChanges, paintWrites } from "view/lanes";
import { paintLogs } from "view/logs";
import { lineOf, MessageIndex, messagesOf, paintChosen, paintMessages } from "view/messages";
import { paintOverview } from "view/overview";
import { BAR } from "view/scene";
import { readTheme } from "view/theme";

/** @typedef {import("view/scene").Scene} Scene */

const GUTTER = 62;
const AXIS = 46;
const CLIENTS = 54;
const OVERVIEW = 46;
const SPACE = 10;

export class Diagram {
  /**
   * @param {HTMLCanvasElement} canvas
   * @param {Scene} scene
   */
  constructor(canvas, scene) {
    this.canvas = canvas;
    this.scene = scene;
    this.pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
    /** This canvas holds all that stays the same from step to step. */
    this.still = document.createElement("canvas");
    this.drawn = "";
    this.index = new MessageIndex(scene.recording);
    this.requests = new Requests(scene.recording.run);
    /**
     * These steps of the explanation are in sight.
     * @type {{mark: import("view/scene").Mark, x: number, y: number}[]}
     */
    this.badges = [];
    this.waits = false;
    this.lanesEnd = 0;
    this.clientsTop = 0;
    this.overviewTop = 0;
    this.scale = 1;
    scene.theme = readTheme();
  }

  /** Schedules a redraw, so that several changes cause only one. */
  refresh() {
    if (!this.waits) {
      this.waits = true;
      requestAnimationFrame(() => {
        this.waits = false;
        this.paint();
      });
    }
  }

  /** Takes the size that the page gives it. */
  resize() {
    const box = /** @type {HTMLElement} */ (this.canvas.parentElement);
    const { clientWidth, clientHeight } = box;
    if (clientWidth === 0) {
      return; /* The page shows something else. */
    }
    const scale = globalThis.devicePixelRatio || 1;
    const { window } = this.scene;
    const hasClients = this.requests.operations.count > 0;
    const below = OVERVIEW + SPACE * 2 + (hasClients ? CLIENTS + SPACE : 0);
    this.scene.layOut(AXIS, clientHeight - AXIS - below);
    const last = this.scene.lanes[this.scene.lanes.length - 1];
    this.lanesEnd = last === undefined ? AXIS : last.top + last.height;
    this.clientsTop = this.lanesEnd + SPACE;
    this.overviewTop = this.clientsTop + (hasClients ? CLIENTS + SPACE : 0);
    const height = Math.max(this.overviewTop + OVERVIEW + SPACE, clientHeight);
    const spare = Math.max(height - this.overviewTop - OVERVIEW - SPACE, 0);
    this.overviewTop += spare;
    this.clientsTop += spare;
    window.width = Math.max(clientWidth - GUTTER, 50);
    this.canvas.width = clientWidth * scale;
    this.canvas.height = height * scale;
    this.canvas.style.height = `${height}px`;
    this.scale = scale;
    this.scene.theme = readTheme();
    this.paint(); /* It paints at once, because resizing empties a canvas. */
  }

  /** Returns all that decides how the picture looks, except the chosen step. */
  #look() {
    const { window, theme, hiddenNodes, hiddenKinds } = this.scene;
    const { width, height } = this.canvas;
    return [
      window.from, window.to, window.axis.folded, width, height, this.scale, theme.paper,
      ...hiddenNodes, ...hiddenKinds,
    ].join(" ");
  }

  paint() {
    const { canvas, still, pen, scene } = this;
    const look = this.#look();
    if (look !== this.drawn) {
      this.drawn = look;
      still.width = canvas.width;
      still.height = canvas.height;
      this.#paintStill(/** @type {CanvasRenderingContext2D} */ (still.getContext("2d")));
    }
    pen.setTransform(1, 0, 0, 1, 0, 0);
    pen.drawImage(still, 0, 0);
    pen.setTransform(this.scale, 0, 0, this.scale, 0, 0);
    this.#paintNames();
    pen.save();
    pen.translate(GUTTER, 0);
    pen.beginPath();
    pen.rect(0, 0, scene.window.width, canvas.height);
    pen.clip();
    this.#paintCursor();
    this.#paintMarks();
    pen.restore();
  }

  /** @param {CanvasRenderingContext2D} pen */
  #paintStill(pen) {
    const { scene } = this;
    const { window, theme, recording } = scene;
    pen.setTransform(this.scale, 0, 0, this.scale, 0, 0);
    pen.fillStyle = theme.paper;
    pen.fillRect(0, 0, this.canvas.width, this.canvas.height);
    pen.save();
    pen.translate(GUTTER, 0);
    pen.beginPath();
    pen.rect(0, 0, window.width, this.canvas.height);
    pen.clip();
    scene.labels = new Labels(window.width);
    this.#layOutBadges();
    this.#paintAxis(pen);
    for (const lane of scene.lanes) {
      paintTroubles(pen, scene, lane);
    }
    this.#paintFailure(pen);
    const crowds = paintMessages(pen, scene, this.index);
    for (const lane of scene.lanes) {
      paintRoles(pen, scene, lane);
      paintWrites(pen, scene, lane);
    }
    const explained = scene.marks.flatMap((mark) => {
      const received = recording.received[recording.run.records.step[mark.record]];
      return mark.node > 0 && received >= 0 ? [received] : [];
    });
    paintChosen(pen, scene, explained, 1.75);
    this.#paintLateVotes(pen);
    for (const lane of scene.lanes) {
      paintLogs(pen, scene, lane);
      paintChanges(pen, scene, lane);
      nameTroubles(pen, scene, lane);
    }
    this.#paintEvents(pen);
    crowds.forEach((crowd) => nameCrowd(pen, scene, crowd));
    if (this.requests.operations.count > 0) {
      paintClients(pen, scene, this.requests, this.clientsTop, CLIENTS);
    }
    pen.restore();
    pen.save();
    pen.translate(GUTTER, this.overviewTop);
    paintOverview(pen, scene, this.requests, OVERVIEW);
    pen.restore();
  }

  #paintNames() {
    const { pen, scene } = this;
    const { recording, theme, record } = scene;
    const { records, names } = recording.run;
    for (const lane of scene.lanes) {
      const state = recording.stateAt(lane.node, record);
      const isUp = state >= 0 && recording.up[state] === 1;
      pen.fillStyle = theme.ink;
      pen.font = "600 15px system-ui, sans-serif";
      pen.fillText(`${lane.node}`, 8, lane.bar + 5);
      if (lane.wide) {
        /* There is room for 12 characters. */
        const role = isUp
          ? names.role[records.role[state]].replace("pre-candidate", "asks first")
          : "down";
        pen.font = "10px system-ui, sans-serif";
        pen.fillStyle = theme.muted;
        const shows = !recording.run.hidesRoles;
        pen.fillText(isUp && !shows ? "up" : role, 8, lane.bar + 20);
        pen.fillText(shows && state >= 0 ? `term ${records.term[state]}` : "", 8, lane.bar + 32);
      }
    }
    pen.font = "10px system-ui, sans-serif";
    pen.fillStyle = theme.muted;
    if (this.requests.operations.count > 0) {
      pen.fillText("clients", 8, this.clientsTop + 14);
    }
    pen.fillText("whole run", 8, this.overviewTop + 14);
  }

  /** @param {CanvasRenderingContext2D} pen */
  #paintAxis(pen) {
    const { scene } = this;
    const { window, theme } = scene;
    pen.font = FONT;
    for (const { x, time_us } of ticksOf(window, 84)) {
      pen.fillStyle = theme.line;
      pen.fillRect(Math.round(x), 4, 1, this.lanesEnd - 4);
      scene.labels.write(pen, secondsOf(time_us), [[x + 3, 13]], theme.muted);
    }
  }

  /**
   * Draws where the run went wrong.
   *
   * @param {CanvasRenderingContext2D} pen
   */
  #paintFailure(pen) {
    const { scene } = this;
    const { violation } = scene.explanation;
    if (violation) {
      const x = scene.window.x(violation.time_us);
      pen.fillStyle = scene.theme.wrong;
      pen.globalAlpha = 0.12;
      pen.fillRect(x - 6, AXIS - 8, 12, this.lanesEnd - AXIS + 8);
      pen.globalAlpha = 1;
      pen.fillRect(x - 1, AXIS - 8, 2, this.lanesEnd - AXIS + 8);
    }
  }

  /** Draws the chosen step, and what led there. */
  #paintCursor() {
    const { pen, scene } = this;
    const { records } = scene.recording.run;
    const x = scene.window.x(records.time_us[scene.record]);
    const lane = scene.laneOf[records.node[scene.record]];
    paintChosen(pen, scene, messagesOf(scene, scene.record), 3);
    pen.fillStyle = scene.theme.ink;
    pen.fillRect(x - 0.5, AXIS - 8, 1.5, this.lanesEnd - AXIS + 8);
    if (lane !== undefined) {
      pen.strokeStyle = scene.theme.ink;
      pen.lineWidth = 2;
      pen.beginPath();
      pen.arc(x, lane.bar, 10.5, 0, 2 * Math.PI);
      pen.stroke();
    }
  }

  /** Finds room for the numbers of the explained steps, before any other label. */
  #layOutBadges() {
    const { marks, laneOf, window, labels } = this.scene;
    const sorted = [...marks].reverse().sort((a, b) => Number(b.violates) - Number(a.violates));
    this.badges = sorted.flatMap((mark) => {
      const middle = mark.node === 0 ? AXIS - 16 : laneOf[mark.node]?.bar;
      const x = window.x(mark.time_us);
      const box = middle === undefined ? undefined : labels.take(...[0, -1, 1].map((aside) => ({
        x: x - BAR / 2 + aside * (BAR + 3), y: middle - BAR / 2, width: BAR, height: BAR,
      })));
      return box === undefined ? [] : [{ mark, x: box.x + BAR / 2, y: box.y + BAR / 2 }];
    });
  }

  #paintMarks() {
    const { pen, scene } = this;
    pen.font = "600 10px system-ui, sans-serif";
    pen.textAlign = "center";
    for (const { mark, x, y } of this.badges) {
      pen.fillStyle = mark.violates ? scene.theme.wrong : scene.theme.ink;
      pen.beginPath();
      pen.arc(x, y, BAR / 2, 0, 2 * Math.PI);
      pen.fill();
      pen.fillStyle = scene.theme.paper;
      pen.fillText(`${mark.number}`, x, y + 3.5);
    }
    pen.textAlign = "left";
  }

  /**
   * Draws the faults and other events above the lanes.
   *
   * @param {CanvasRenderingContext2D} pen
   */
  #paintEvents(pen) {
    const { recording, labels, theme, evidence } = this.scene;
    pen.font = FONT;
    for (const { mark, x, y } of this.badges.filter((badge) => badge.mark.node === 0)) {
      const step = evidence?.steps[mark.number - 1];
      const text = step === undefined ? mark.text : captionOf(recording, step).join("");
      labels.write(pen, text, [[x + 11, y + 4]], theme.ink, theme.paper);
    }
  }

  /**
   * Draws the votes of an older term that a leader counted.
   *
   * @param {CanvasRenderingContext2D} pen
   */
  #paintLateVotes(pen) {
    const { scene } = this;
    const { messages } = scene.recording.run;
    pen.font = FONT;
    for (const vote of scene.evidence?.cause ? lateVotesOf(scene.evidence.cause.step) : []) {
      const message = messages.end_us.findIndex((end_us, i) =>
        end_us === vote.arrived_us && messages.from[i] === vote.from && messages.to[i] === vote.to);
      const line = message < 0 ? null : lineOf(scene, message);
      if (line !== null) {
        paintChosen(pen, scene, [message], 3, true);
        /** @type {[number, number]} */
        const middle = [(line.x0 + line.x1) / 2 + 8, (line.y0 + line.y1) / 2];
        scene.labels.write(pen, `vote of old term ${vote.term}`, [middle], scene.theme.wrong,
          scene.theme.paper);
      }
    }
  }

  /**
   * Returns what lies under a point of the canvas.
   *
   * @param {number} x
   * @param {number} y
   * @returns {{x: number, lane: number, overview: boolean}}
   */
  find(x, y) {
    const lane = this.scene.lanes.find((one) => y >= one.top && y < one.top + one.height);
    return {
      x: x - GUTTER,
      lane: lane === undefined ? 0 : lane.node,
      overview: y >= this.overviewTop - 4,
    };
  }
}
