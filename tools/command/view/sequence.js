/**
 * Draws the steps that led to a failure as a sequence diagram: a line for each node, with time
 * from top to bottom. Each step (a node's handling of an input, a fault or a client's
 * operation) has its own row, so captions do not overlap. All positions and sizes are in pixels.
 */

import { captionOf, nameOf } from "view/captions";
import { nodeChip, tag } from "view/chips";
import { draw, make } from "view/dom";
import { inputOf, lateVotesOf } from "view/evidence";
import { Labels } from "view/labels";
import { colourOf } from "view/theme";

/**
 * @typedef {Object} Row One step in the diagram.
 * @property {Step} step
 * @property {number} number The step's number in the explanation, from 1; or 0 for none.
 * @property {("cause" | "violation" | "failure")[]} tags Badges: the step is to blame ("cause"),
 *   violates a property ("violation"), or is where the run failed in another way ("failure").
 * @property {string} [caption] A text that replaces the step's own caption.
 */

/** From a node's line to a caption beside it, in pixels. */
const CAPTION_OFFSET = 15;

/** The padding of a caption, on both sides together. */
const PADDING = 19;

const [NARROWEST_LANE, WIDEST_LANE] = [32, 130]; /* distances between two nodes' lines */

/** With more nodes than this, only those that take part have a line. */
const MAX_NODES_TO_SHOW_ALL = 7;

/** @param {Step} step Is drawn at its own node, or at the node that answered its operation. */
const nodeOf = (step) => step.operation?.node ?? step.node;

/**
 * Returns the messages that are drawn as arrows for a step.
 * @param {Step} step
 * @returns {Message[]}
 */
function messagesOf(step) {
  const { sent, votes = [], made = [] } = step;
  const input = inputOf(step);
  const isVote = votes.some((vote) => vote.arrived_us === input?.arrived_us);
  return [isVote ? undefined : input, sent, ...votes, ...made].flatMap((message) => message ?? []);
}

/**
 * Returns the width of the element's longest line of text, in pixels.
 * @param {HTMLElement} element
 */
function textWidthOf(element) {
  const range = document.createRange();
  range.selectNodeContents(element);
  return Math.ceil(range.getBoundingClientRect().width) + 1;
}

/** Lays out and draws one diagram. */
export class Sequence {
  /**
   * @param {HTMLElement} container
   * @param {Scene} scene
   * @param {Row[]} rows At least one row, sorted by time.
   */
  constructor(container, scene, rows) {
    this.container = container;
    this.scene = scene;
    this.rows = rows;
    this.width = container.clientWidth;
    this.gutter = this.width < 480 ? 24 : 88; /* The width of the column of times. */
    const { nodeIds } = scene.recording;
    const steps = [...rows].reverse().sort((a, b) => b.tags.length - a.tags.length).map((row) => row.step);
    const wanted = new Set([
      ...steps.map(nodeOf),
      ...steps.flatMap(messagesOf).flatMap(({ from, to }) => [from, to]),
      ...(nodeIds.length <= MAX_NODES_TO_SHOW_ALL ? nodeIds : []),
    ]);
    wanted.delete(0);
    const room = Math.floor((this.width - this.gutter) / NARROWEST_LANE) - 1;
    this.nodes = [...wanted].slice(0, room).sort((a, b) => a - b); /* The ids of the nodes with a line. */
    this.picture = draw("svg", { "aria-hidden": "true" }); /* The lines and arrows. */
    this.notes = draw("svg", { "aria-hidden": "true" }); /* The texts on them. */
    this.labels = new Labels(this.width); /* The boxes that texts occupy, to prevent overlaps. */
    /** @type {number[]} The y of the middle of each row. */
    this.ys = [];
    this.top = 0; /* The y at which the nodes' lines begin. */
    this.bottom = 0; /* The y at which they end. */
  }

  /** @param {number} node The node whose line's x is returned. */
  x(node) {
    const { width, gutter, nodes } = this;
    const lane = Math.min((width - gutter) / (nodes.length + 0.6), WIDEST_LANE);
    return (gutter + width) / 2 + lane * (nodes.indexOf(node) - (nodes.length - 1) / 2);
  }

  /**
   * Returns the y of a virtual time. Between two rows, time runs evenly.
   * @param {number} time_us
   * @param {number} [node] Prefers this node's row, if it has one at that time.
   * @param {string} [about] Prefers the row whose step is about this, such as "crash".
   */
  y(time_us, node = 0, about = "") {
    const times = this.rows.map(({ step }) => step.time_us);
    const own = this.rows.findIndex(({ step }) =>
      step.time_us === time_us && step.node === node && (about === "" || step.about.includes(about)));
    const next = own >= 0 ? own : times.findIndex((time) => time >= time_us);
    if (next < 0 || times[next] === time_us) {
      return next < 0 ? this.bottom : this.ys[next];
    }
    if (next === 0) {
      return this.top;
    }
    /* What has no row stays clear of those that have one. */
    const share = (time_us - times[next - 1]) / (times[next] - times[next - 1]);
    return this.ys[next - 1] + (0.3 + 0.3 * share) * (this.ys[next] - this.ys[next - 1]);
  }

  /** @param {Row} row */
  #makeRow({ step, number, tags, caption }) {
    const { recording } = this.scene;
    const isWorld = !this.nodes.includes(nodeOf(step));
    const parts = caption === undefined ? captionOf(recording, step) : [caption];
    const who = isWorld && step.node > 0 && caption === undefined ? `node ${step.node} ` : "";
    const label = make("span.caption", ...tags.map(tag), who, ...parts);
    const time = make("time", `${(step.time_us / 1e6).toFixed(3)} s`);
    const row = make("button.row", make("span.when", make("b", `${number || ""}`), time), label);
    row.classList.toggle("world", isWorld);
    row.classList.toggle("client", step.operation !== undefined);
    row.classList.toggle("wrong", tags.length > 0 || step.violates);
    row.classList.toggle("tagged", tags.length > 0);
    row.classList.toggle("sends", (step.made ?? []).length > 0);
    row.title = step.text;
    return row;
  }

  /**
   * Puts a caption on the side of its node where no arrow comes from, if it fits there.
   * @param {HTMLElement} caption
   * @param {Step} step
   * @param {number} width of the caption in one line
   */
  #putBeside(caption, step, width) {
    const x = this.x(nodeOf(step));
    const [left, right] = [x - CAPTION_OFFSET - this.gutter, this.width - x - CAPTION_OFFSET];
    const others = messagesOf(step).map(({ from, to }) => (from === step.node ? to : from));
    const prefersLeft = others.length > 0 ? others[0] > nodeOf(step) : left > right;
    /* On that side it may take two lines. */
    const fits = (prefersLeft ? left : right) >= Math.min(width, Math.max(width * 0.62, 90));
    const isLeft = fits ? prefersLeft : left > right;
    caption.style.maxWidth = `${(isLeft ? left : right) - PADDING}px`;
    caption.style.margin = isLeft ? `0 ${this.width - x + CAPTION_OFFSET}px 0 auto` : `0 0 0 ${x + CAPTION_OFFSET}px`;
    caption.style.textAlign = isLeft ? "right" : "left";
  }

  /** @param {(step: Step) => void} choose Is called with the step of a clicked row. */
  build(choose) {
    const { container, rows } = this;
    const heads = make("div.heads", ...this.nodes.map((node) => {
      const chip = nodeChip(node);
      chip.style.left = `${this.x(node)}px`;
      return chip;
    }));
    const elements = rows.map((row) => this.#makeRow(row));
    container.style.setProperty("--gutter", `${this.gutter}px`);
    const room = (innerHeight - 170) / rows.length;
    container.style.setProperty("--row", `${Math.min(Math.max(room, 36), this.gutter < 50 ? 46 : 68)}px`);
    container.classList.toggle("narrow", this.gutter < 50);
    container.replaceChildren(this.picture, this.notes, heads, ...elements);
    const captions = elements.map((row) => /** @type {HTMLElement} */ (row.lastElementChild));
    const widths = captions.map((caption) => caption.offsetWidth + 1);
    rows.forEach(({ step }, i) => {
      elements[i].addEventListener("click", () => choose(step));
      if (this.nodes.includes(nodeOf(step))) {
        this.#putBeside(captions[i], step, widths[i]);
      }
    });
    captions.map(textWidthOf).forEach((width, i) =>
      captions[i].style.setProperty("width", `${width}px`));
    this.ys = elements.map((row) => row.offsetTop + row.offsetHeight / 2);
    this.top = heads.offsetHeight;
    this.bottom = container.offsetHeight;
    captions.forEach(({ offsetLeft: x, offsetWidth: width, offsetHeight: height }, i) =>
      this.labels.taken.push(
        { x, y: this.ys[i] - height / 2, width, height },
        { x: this.x(nodeOf(rows[i].step)) - 8, y: this.ys[i] - 8, width: 16, height: 16 },
      ));
    this.labels.taken.push(
      { x: 0, y: 0, width: this.gutter, height: this.bottom },
      { x: 0, y: 0, width: this.width, height: this.top },
    );
    this.#paint();
  }

  #paint() {
    const { rows, ys } = this;
    const { from_us, until_us } = this.scene.evidence?.failure ?? {};
    if (from_us !== undefined && until_us !== undefined) {
      const y = this.y(from_us);
      this.picture.append(draw("rect", {
        class: "stall", x: this.gutter, y, width: this.width - this.gutter,
        height: Math.max(this.y(until_us) - y, 0),
      }));
    }
    this.nodes.forEach((node) => this.#paintNode(node));
    /** @param {Message} message which is drawn from the row that sends it */
    const isSent = ({ from, to, arrived_us }) => rows.some(({ step: { sent } }) =>
      sent?.from === from && sent.to === to && sent.arrived_us === arrived_us);
    for (const wrong of [true, false]) {
      rows.forEach(({ step }, i) => {
        const late = lateVotesOf(step);
        const seen = messagesOf(step).filter(({ from, to }) =>
          this.nodes.includes(from) && this.nodes.includes(to));
        for (const message of seen) {
          const isWrong = step.violates && (late.includes(message) || message.from === step.node);
          if (isWrong === wrong && (message === step.sent || !isSent(message))) {
            this.#paintMessage(message, step, ys[i], isWrong);
          }
        }
      });
    }
    rows.forEach(({ step, tags }, i) => {
      if (this.nodes.includes(nodeOf(step))) {
        const look = tags.length > 0 || step.violates ? "wrong" : step.operation ? "client" : "";
        this.picture.append(draw("circle", {
          class: `dot ${look}`, cx: this.x(nodeOf(step)), cy: ys[i], r: tags.length > 0 ? 7.5 : 5,
        }));
      }
    });
    this.nodes.forEach((node) => this.#nameRoles(node));
  }

  /**
   * Returns when a node led or was down, between the first row and the last.
   * @param {number} node
   */
  #roleSpansOf(node) {
    return this.scene.roleSpans[node]
      .filter(({ role, from_us, to_us }) => (role === "leader" || role === "down") &&
        to_us >= this.rows[0].step.time_us && from_us <= this.rows[this.rows.length - 1].step.time_us)
      .map((span) => ({
        ...span,
        top: this.y(span.from_us, node, span.role === "down" ? "crash" : "role"),
        end: span.to_us >= this.scene.recording.run.end_us ? this.bottom : this.y(span.to_us, node),
      }))
      .filter(({ top, end }) => end - top >= 6);
  }

  /** @param {number} node */
  #paintNode(node) {
    const x = this.x(node);
    const ends = { x1: x, x2: x, y1: this.top, y2: this.bottom };
    this.picture.append(draw("line", { class: "lifeline", ...ends }));
    for (const { role, term, top, end } of this.#roleSpansOf(node)) {
      const look = role === "leader" ? { stroke: colourOf(term)[0] } : { stroke: "var(--paper)" };
      this.picture.append(draw("line", { class: role, ...ends, y1: top, y2: end, ...look }));
    }
  }

  /** @param {number} node */
  #nameRoles(node) {
    for (const { role, term, top, end } of this.#roleSpansOf(node)) {
      const isShown = this.rows.some(({ step }) =>
        step.node === node && step.about.includes(role === "down" ? "crash" : "role") &&
        step.after?.term === term && step.after.role === role);
      if (!isShown && end - top > 24) {
        const aside = role === "down" ? 0 : 42;
        const candidates = [0.5, 0.25, 0.75].flatMap((share) =>
          [aside, -aside].map((by) => ({ x: this.x(node) + by, y: top + share * (end - top) })));
        this.#write(role === "down" ? "down" : `leads term ${term}`, "note", candidates);
      }
    }
  }

  /**
   * @param {Message} message
   * @param {Step} step that it is shown with
   * @param {number} y of that step
   * @param {boolean} isWrong Whether the message breaks a rule, and is drawn as an error.
   */
  #paintMessage(message, step, y, isWrong) {
    const isSent = message.from === step.node;
    const { arrived_us = step.time_us } = message;
    const [x1, x2] = [this.x(message.from), this.x(message.to)];
    const arrives = arrived_us < step.time_us ? Math.max(this.y(arrived_us), this.top + 22) : y;
    const target = this.rows.findIndex((row) =>
      row.step.node === message.to && row.step.time_us === message.arrived_us);
    const reaches = target >= 0 && this.ys[target] > y
      ? this.ys[target]
      : y + (message === step.sent ? 26 : 52);
    const y2 = isSent ? reaches : arrives;
    const y1 = isSent ? y : Math.min(this.y(message.made_us, message.from), y2 - 10);
    const angle = Math.atan2(y2 - y1, x2 - x1);
    const short = message.lost ? Math.abs(x2 - x1) * 0.35 : 8;
    const tip = { x: x2 - short * Math.cos(angle), y: y2 - short * Math.sin(angle) };
    const arrow = draw("g", { class: isWrong ? "message wrong" : "message" });
    arrow.append(
      draw("line", { x1, y1, x2: tip.x, y2: tip.y }),
      draw("path", {
        d: message.lost ? "M-4-4L4 4M-4 4L4-4" : "M0 0L-7-3L-7 3Z",
        transform: `translate(${tip.x} ${tip.y}) rotate(${(angle * 180) / Math.PI})`,
      }),
    );
    this.picture.append(arrow);
    if (message !== step.sent) {
      const text = `${nameOf(message)}${isWrong && !isSent ? ` of old term ${message.term}` : ""}`;
      const candidates = [0.5, 0.3, 0.7, 0.15].map((share) =>
        ({ x: x1 + share * (x2 - x1), y: y1 + share * (y2 - y1) - 8 }));
      this.#write(text, isWrong ? "note wrong" : "note", candidates);
    }
  }

  /**
   * @param {string} text
   * @param {string} look Its CSS classes.
   * @param {{x: number, y: number}[]} candidates Positions for its middle, the best first.
   */
  #write(text, look, candidates) {
    const label = /** @type {SVGTextElement} */ (draw("text", { class: look }, text));
    this.notes.append(label);
    const width = label.getComputedTextLength();
    const box = this.labels.take(
      ...candidates.map(({ x, y }) => ({ x: x - width / 2, y: y - 6.5, width, height: 13 })),
    );
    if (box === undefined) {
      label.remove();
    } else {
      label.setAttribute("x", `${box.x}`);
      label.setAttribute("y", `${box.y + 10}`);
    }
  }
}
