/** Draws the space-time diagram: time runs from left to right, and each node has a lane (row). */

import { durationOf, secondsOf, ticksOf } from "view/axis";
import { nameBurst } from "view/bursts";
import { captionOf } from "view/captions";
import { paintClients, Requests } from "view/clients";
import { lateVotesOf } from "view/evidence";
import { Labels } from "view/labels";
import { FONT, nameFaults, paintRoles, paintFaults, paintChanges, paintWrites } from "view/lanes";
import { paintLogs } from "view/logs";
import {
  areTooDense, lineOf, MessageIndex, messagesOf, paintChosen, paintMessages, visibleMessages,
} from "view/messages";
import { paintOverview } from "view/overview";
import { BAR } from "view/scene";
import { readTheme } from "view/theme";

/** Sizes in pixels. */
export const GUTTER = 62; /* the width of the column of names at the left */
const AXIS_HEIGHT = 46; /* the time axis, above the lanes */
const CLIENTS_HEIGHT = 54; /* the strip of client operations, below the lanes */
const OVERVIEW_HEIGHT = 46; /* the small picture of the whole run, at the bottom */
const SPACE = 10; /* the vertical gap between strips */

/** The canvas with the time axis, the lanes, the clients' strip and the overview. */
export class Diagram {
  /**
   * @param {HTMLCanvasElement} canvas
   * @param {Scene} scene
   */
  constructor(canvas, scene) {
    this.canvas = canvas;
    this.scene = scene; /* The recorded run, and the user's current view of it. */
    this.ctx = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
    /** A cached canvas with all that stays the same from step to step. */
    this.background = document.createElement("canvas");
    this.drawnKey = ""; /* The #cacheKey() for which `background` was drawn. */
    this.index = new MessageIndex(scene.recording); /* Finds the messages in a time span. */
    this.requests = new Requests(scene.recording.run); /* The clients' operations. */
    /**
     * The visible numbered circles: each has a step that led to the failure, and its centre.
     * @type {{mark: Mark, x: number, y: number}[]}
     */
    this.badges = [];
    this.showsMessages = true; /* Whether the view is near enough for single messages. */
    this.isScheduled = false; /* Whether refresh() has a redraw pending. */
    this.lanesEnd = 0; /* The y below the last lane. */
    this.clientsTop = 0; /* The y of the clients' strip. */
    this.overviewTop = 0; /* The y of the overview. */
    this.scale = 1; /* Device pixels per CSS pixel. */
  }

  /** Schedules a redraw, so that several changes cause only one. */
  refresh() {
    if (!this.isScheduled) {
      this.isScheduled = true;
      requestAnimationFrame(() => {
        this.isScheduled = false;
        this.paint();
      });
    }
  }

  /** Fits the canvas to its parent element, lays out the strips, and redraws. */
  resize() {
    const box = /** @type {HTMLElement} */ (this.canvas.parentElement);
    const { clientWidth, clientHeight } = box;
    if (clientWidth === 0) {
      return; /* The page shows something else. */
    }
    const scale = globalThis.devicePixelRatio || 1;
    const { window } = this.scene;
    const hasClients = this.requests.operations.count > 0;
    const below = OVERVIEW_HEIGHT + SPACE * 2 + (hasClients ? CLIENTS_HEIGHT + SPACE : 0);
    this.scene.layOut(AXIS_HEIGHT, clientHeight - AXIS_HEIGHT - below);
    const last = this.scene.lanes[this.scene.lanes.length - 1];
    this.lanesEnd = last === undefined ? AXIS_HEIGHT : last.top + last.height;
    this.clientsTop = this.lanesEnd + SPACE;
    this.overviewTop = this.clientsTop + (hasClients ? CLIENTS_HEIGHT + SPACE : 0);
    const height = Math.max(this.overviewTop + OVERVIEW_HEIGHT + SPACE, clientHeight);
    const spare = Math.max(height - this.overviewTop - OVERVIEW_HEIGHT - SPACE, 0);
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
  #cacheKey() {
    const { window, theme, hiddenNodes, hiddenKinds } = this.scene;
    const { width, height } = this.canvas;
    return [
      window.from, window.to, window.axis.folded, width, height, this.scale, theme.paper,
      ...hiddenNodes, ...hiddenKinds,
    ].join(" ");
  }

  /** Redraws at once; `background` is repainted only if it is out of date. */
  paint() {
    const { canvas, background, ctx } = this;
    const key = this.#cacheKey();
    if (key !== this.drawnKey) {
      this.drawnKey = key;
      background.width = canvas.width;
      background.height = canvas.height;
      this.#paintBackground(/** @type {CanvasRenderingContext2D} */ (background.getContext("2d")));
    }
    ctx.setTransform(1, 0, 0, 1, 0, 0);
    ctx.drawImage(background, 0, 0);
    ctx.setTransform(this.scale, 0, 0, this.scale, 0, 0);
    this.#paintNames();
    this.#clipToLanes(ctx);
    this.#paintCursor();
    this.#paintMarks();
    ctx.restore();
  }

  /** @param {CanvasRenderingContext2D} ctx Gets x = 0 at the lanes; the caller restores it. */
  #clipToLanes(ctx) {
    ctx.save();
    ctx.translate(GUTTER, 0);
    ctx.beginPath();
    ctx.rect(0, 0, this.scene.window.width, this.canvas.height);
    ctx.clip();
  }

  /** @param {CanvasRenderingContext2D} ctx */
  #paintBackground(ctx) {
    const { scene } = this;
    const { window, theme, recording } = scene;
    ctx.setTransform(this.scale, 0, 0, this.scale, 0, 0);
    ctx.fillStyle = theme.paper;
    ctx.fillRect(0, 0, this.canvas.width, this.canvas.height);
    this.#clipToLanes(ctx);
    scene.labels = new Labels(window.width);
    this.#layOutBadges();
    this.#paintAxis(ctx);
    for (const lane of scene.lanes) {
      paintFaults(ctx, scene, lane);
    }
    this.#paintFailure(ctx);
    const messages = visibleMessages(scene, this.index);
    this.showsMessages = !areTooDense(scene, messages);
    const bursts = this.showsMessages ? paintMessages(ctx, scene, this.index, messages) : [];
    for (const lane of scene.lanes) {
      paintRoles(ctx, scene, lane);
      paintWrites(ctx, scene, lane);
    }
    const explained = scene.marks.flatMap((mark) => {
      const received = recording.received[recording.run.records.step[mark.record]];
      return mark.node > 0 && received >= 0 ? [received] : [];
    });
    paintChosen(ctx, scene, explained, 1.75);
    this.#paintLateVotes(ctx);
    for (const lane of scene.lanes) {
      paintLogs(ctx, scene, lane);
      paintChanges(ctx, scene, lane);
      nameFaults(ctx, scene, lane);
    }
    this.#paintEvents(ctx);
    bursts.forEach((burst) => nameBurst(ctx, scene, burst));
    if (!this.showsMessages) {
      this.#paintMessageCount(ctx, messages.length);
    }
    if (this.requests.operations.count > 0) {
      paintClients(ctx, scene, this.requests, this.clientsTop, CLIENTS_HEIGHT);
    }
    ctx.restore();
    ctx.save();
    ctx.translate(GUTTER, this.overviewTop);
    paintOverview(ctx, scene, this.requests, OVERVIEW_HEIGHT);
    ctx.restore();
  }

  /**
   * Says above the lanes, or else between two of them, how many messages are not drawn.
   * @param {CanvasRenderingContext2D} ctx
   * @param {number} count
   */
  #paintMessageCount(ctx, count) {
    const { window, labels, lanes, theme } = this.scene;
    const duration = durationOf(window.to_us - window.from_us);
    const text = `${count.toLocaleString("en")} messages in ${duration}; zoom in to see them`;
    ctx.font = FONT;
    const x = window.width - ctx.measureText(text).width - 2 * BAR;
    const ys = [AXIS_HEIGHT - 12, ...lanes.map(({ top }) => top)];
    labels.write(ctx, text, ys.map((y) => [x, y]), theme.ink, theme.paper);
  }

  #paintNames() {
    const { ctx, scene } = this;
    const { recording, theme, record } = scene;
    const { records, names } = recording.run;
    for (const lane of scene.lanes) {
      const state = recording.stateAt(lane.node, record);
      const isUp = state >= 0 && recording.up[state] === 1;
      ctx.fillStyle = theme.ink;
      ctx.font = "600 15px system-ui, sans-serif";
      ctx.fillText(`${lane.node}`, 8, lane.bar + 5);
      if (lane.wide) {
        /* There is room for 12 characters. */
        const role = isUp
          ? names.role[records.role[state]].replace("pre-candidate", "asks first")
          : "down";
        ctx.font = "10px system-ui, sans-serif";
        ctx.fillStyle = theme.muted;
        const shows = !recording.run.hidesState;
        ctx.fillText(isUp && !shows ? "up" : role, 8, lane.bar + 20);
        ctx.fillText(shows && state >= 0 ? `term ${records.term[state]}` : "", 8, lane.bar + 32);
      }
    }
    ctx.font = "10px system-ui, sans-serif";
    ctx.fillStyle = theme.muted;
    if (this.requests.operations.count > 0) {
      ctx.fillText("clients", 8, this.clientsTop + 14);
    }
    ctx.fillText("whole run", 8, this.overviewTop + 14);
  }

  /** @param {CanvasRenderingContext2D} ctx */
  #paintAxis(ctx) {
    const { scene } = this;
    const { window, theme } = scene;
    ctx.font = FONT;
    for (const { x, time_us } of ticksOf(window, 84)) {
      ctx.fillStyle = theme.line;
      ctx.fillRect(Math.round(x), 4, 1, this.lanesEnd - 4);
      scene.labels.write(ctx, secondsOf(time_us), [[x + 3, 13]], theme.muted);
    }
  }

  /**
   * Draws a vertical line at the time of the violation, if there is one.
   * @param {CanvasRenderingContext2D} ctx
   */
  #paintFailure(ctx) {
    const { scene } = this;
    const { violation } = scene.explanation;
    if (violation) {
      const x = scene.window.x(violation.time_us);
      ctx.fillStyle = scene.theme.wrong;
      ctx.globalAlpha = 0.12;
      ctx.fillRect(x - 6, AXIS_HEIGHT - 8, 12, this.lanesEnd - AXIS_HEIGHT + 8);
      ctx.globalAlpha = 1;
      ctx.fillRect(x - 1, AXIS_HEIGHT - 8, 2, this.lanesEnd - AXIS_HEIGHT + 8);
    }
  }

  /** Draws the cursor at the selected step, and highlights that step's messages. */
  #paintCursor() {
    const { ctx, scene } = this;
    const { records } = scene.recording.run;
    const x = scene.window.x(records.time_us[scene.record]);
    const lane = scene.laneOf[records.node[scene.record]];
    paintChosen(ctx, scene, messagesOf(scene, scene.record), 3);
    ctx.fillStyle = scene.theme.ink;
    ctx.fillRect(x - 0.5, AXIS_HEIGHT - 8, 1.5, this.lanesEnd - AXIS_HEIGHT + 8);
    if (lane !== undefined) {
      ctx.strokeStyle = scene.theme.ink;
      ctx.lineWidth = 2;
      ctx.beginPath();
      ctx.arc(x, lane.bar, 10.5, 0, 2 * Math.PI);
      ctx.stroke();
    }
  }

  /** Finds room for the numbers of the explained steps, before any other label. */
  #layOutBadges() {
    const { marks, laneOf, window, labels } = this.scene;
    const sorted = [...marks].reverse().sort((a, b) => Number(b.breach) - Number(a.breach));
    this.badges = sorted.flatMap((mark) => {
      const middle = mark.node === 0 ? AXIS_HEIGHT - 16 : laneOf[mark.node]?.bar;
      const x = window.x(mark.time_us);
      const box = middle === undefined ? undefined : labels.take(...[0, -1, 1].map((aside) => ({
        x: x - BAR / 2 + aside * (BAR + 3), y: middle - BAR / 2, width: BAR, height: BAR,
      })));
      return box === undefined ? [] : [{ mark, x: box.x + BAR / 2, y: box.y + BAR / 2 }];
    });
  }

  #paintMarks() {
    const { ctx, scene } = this;
    ctx.font = "600 10px system-ui, sans-serif";
    ctx.textAlign = "center";
    for (const { mark, x, y } of this.badges) {
      ctx.fillStyle = mark.breach ? scene.theme.wrong : scene.theme.ink;
      ctx.beginPath();
      ctx.arc(x, y, BAR / 2, 0, 2 * Math.PI);
      ctx.fill();
      ctx.fillStyle = scene.theme.paper;
      ctx.fillText(`${mark.number}`, x, y + 3.5);
    }
    ctx.textAlign = "left";
  }

  /**
   * Draws the faults and other events above the lanes.
   * @param {CanvasRenderingContext2D} ctx
   */
  #paintEvents(ctx) {
    const { recording, labels, theme, evidence } = this.scene;
    ctx.font = FONT;
    for (const { mark, x, y } of this.badges.filter((badge) => badge.mark.node === 0)) {
      const step = evidence?.steps[mark.number - 1];
      const text = step === undefined ? mark.text : captionOf(recording, step).join("");
      labels.write(ctx, text, [[x + 11, y + 4]], theme.ink, theme.paper);
    }
  }

  /**
   * Draws the votes of an older term that a leader counted.
   * @param {CanvasRenderingContext2D} ctx
   */
  #paintLateVotes(ctx) {
    const { scene } = this;
    const { messages } = scene.recording.run;
    ctx.font = FONT;
    for (const vote of scene.evidence?.cause ? lateVotesOf(scene.evidence.cause.step) : []) {
      const message = messages.end_us.findIndex((end_us, i) =>
        end_us === vote.arrived_us && messages.from[i] === vote.from && messages.to[i] === vote.to);
      const line = message < 0 ? null : lineOf(scene, message);
      if (line !== null) {
        paintChosen(ctx, scene, [message], 3, true);
        /** @type {[number, number]} */
        const middle = [(line.x0 + line.x1) / 2 + 8, (line.y0 + line.y1) / 2];
        scene.labels.write(ctx, `vote of old term ${vote.term}`, [middle], scene.theme.wrong,
          scene.theme.paper);
      }
    }
  }

  /**
   * Returns a canvas point's `x` past the gutter, its `lane`'s node or 0, and if in the `overview`.
   * @param {number} x
   * @param {number} y
   * @returns {{x: number, lane: number, overview: boolean}}
   */
  find(x, y) {
    const lane = this.scene.lanes.find((one) => y >= one.top && y < one.top + one.height);
    return { x: x - GUTTER, lane: lane?.node ?? 0, overview: y >= this.overviewTop - 4 };
  }
}
