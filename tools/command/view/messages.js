/**
 * Draws the timeline's messages as lines between the nodes' lanes. The line's width shows the
 * kind. A lost message ends with a cross, a duplicate is dotted, and a message that a later one
 * overtook is dashed. A `message` is a row number in the run's table of messages.
 */

import { burstsOf, paintBurst } from "view/bursts";
import { lastUpTo } from "view/recording";
import { colourOf } from "view/theme";

/** MessageIndex keeps one time span for each block of this many consecutive messages. */
const BLOCK_SIZE = 256;

/**
 * No single lines are drawn if more messages than this are visible, unless the view is so near
 * that it spans at most NEAR_FLIGHTS of their usual times in flight.
 */
const MAX_FAR_LINES = 300;
const NEAR_FLIGHTS = 40;
const MIN_FLIGHT_US = 100; /* A network may have no delay at all. */

/** If more messages are visible, heartbeats and responses are omitted and others thinned. */
const MAX_LINES = 2500;

/**
 * @typedef {Object} Style How one class of messages is drawn.
 * @property {number} width The line's width in pixels.
 * @property {number} alpha Its opacity, from 0 to 1.
 * @property {boolean} routine Whether they are omitted when too many are visible.
 */

/** @type {Style[]} */
const STYLES = [
  { width: 1, alpha: 0.22, routine: true }, /* heartbeat */
  { width: 1, alpha: 0.3, routine: true }, /* response */
  { width: 1.4, alpha: 0.65, routine: false }, /* entries */
  { width: 1.5, alpha: 0.85, routine: false }, /* vote */
];
/** Indexes into STYLES. VOTE includes timeout_now; ENTRIES is every other request with content. */
const [HEARTBEAT, RESPONSE, ENTRIES, VOTE] = [0, 1, 2, 3];

/** Finds the messages in flight in a time span, and holds the line style of each. */
export class MessageIndex {
  /** @param {Recording} recording */
  constructor(recording) {
    const { messages, names, end_us } = recording.run;
    this.messages = messages; /* The run's table of messages. */
    const blocks = Math.ceil(messages.count / BLOCK_SIZE);
    this.from = new Float64Array(blocks).fill(Infinity); /* By block: the first departure, in us. */
    this.to = new Float64Array(blocks).fill(-Infinity); /* By block: the last arrival or loss. */
    this.style = new Uint8Array(messages.count); /* By message: an index into STYLES. */
    this.late = new Uint8Array(messages.count); /* By message: 1 if it was overtaken. */
    /** By link: the earliest arrival of a message that left later. */
    const seen = new Float64Array((recording.run.nodes + 1) ** 2).fill(Infinity);
    for (let i = messages.count - 1; i >= 0; i--) {
      const block = Math.floor(i / BLOCK_SIZE);
      const end = messages.end_us[i] || end_us;
      this.from[block] = Math.min(this.from[block], messages.left_us[i]);
      this.to[block] = Math.max(this.to[block], end);
      const link = messages.from[i] * (recording.run.nodes + 1) + messages.to[i];
      if (messages.arrived[i] > 0) {
        this.late[i] = end > seen[link] ? 1 : 0;
        seen[link] = Math.min(seen[link], end);
      }
      const name = names.message[messages.kind[i]];
      this.style[i] = name.includes("vote") || name === "timeout_now"
        ? VOTE
        : name.endsWith("response")
          ? RESPONSE
          : name === "append_request" && messages.entries[i] === 0
            ? HEARTBEAT
            : ENTRIES;
    }
  }

  /**
   * Calls `visit` for each message that is in flight between the two virtual times.
   * @param {number} from_us
   * @param {number} to_us
   * @param {(message: number) => void} visit
   */
  each(from_us, to_us, visit) {
    const { left_us, end_us, count } = this.messages;
    for (let block = 0; block < this.from.length; block++) {
      if (this.from[block] > to_us || this.to[block] < from_us) {
        continue;
      }
      const end = Math.min((block + 1) * BLOCK_SIZE, count);
      for (let i = block * BLOCK_SIZE; i < end; i++) {
        if (left_us[i] <= to_us && (end_us[i] === 0 || end_us[i] >= from_us)) {
          visit(i);
        }
      }
    }
  }
}

/**
 * Returns the ends of a message's line in pixels, or null if one of its lanes is hidden.
 * @param {Scene} scene
 * @param {number} message
 * @returns {{x0: number, y0: number, x1: number, y1: number, lost: boolean} | null}
 */
export function lineOf(scene, message) {
  const { messages, end_us } = scene.recording.run;
  const from = scene.laneOf[messages.from[message]];
  const to = scene.laneOf[messages.to[message]];
  if (from === undefined || to === undefined) {
    return null;
  }
  const x0 = scene.window.x(messages.left_us[message]);
  const x1 = scene.window.x(messages.end_us[message] || end_us);
  const lost = messages.arrived[message] === 0 && messages.end_us[message] > 0;
  if (!lost) {
    return { x0, y0: from.bar, x1, y1: to.bar, lost };
  }
  const y1 = from.bar + Math.sign(to.bar - from.bar) * Math.min(from.height * 0.42, 34);
  return { x0, y0: from.bar, x1: Math.max(x1, x0 + 8), y1, lost };
}

/**
 * Adds the line of a message, which ends with a cross if it was lost, or else an arrow.
 * @param {CanvasPath} path
 * @param {NonNullable<ReturnType<typeof lineOf>>} line
 * @param {number} size The length of the arrow's head, or 0 for none.
 */
function addLine(path, { x0, y0, x1, y1, lost }, size) {
  path.moveTo(x0, y0);
  path.lineTo(x1, y1);
  if (lost) {
    path.moveTo(x1 - 3, y1 - 3);
    path.lineTo(x1 + 3, y1 + 3);
    path.moveTo(x1 - 3, y1 + 3);
    path.lineTo(x1 + 3, y1 - 3);
  } else if (size > 0) {
    const angle = Math.atan2(y1 - y0, x1 - x0);
    path.moveTo(x1 - size * Math.cos(angle - 0.4), y1 - size * Math.sin(angle - 0.4));
    path.lineTo(x1, y1);
    path.lineTo(x1 - size * Math.cos(angle + 0.4), y1 - size * Math.sin(angle + 0.4));
  }
}

/**
 * Returns the messages in the visible span of time that the filter lets through.
 * @param {Scene} scene
 * @param {MessageIndex} index
 */
export function visibleMessages(scene, index) {
  const { window, recording } = scene;
  const { messages, names } = recording.run;
  /** @type {number[]} */
  const shown = [];
  index.each(window.from_us, window.to_us, (message) => {
    if (
      !scene.hiddenKinds.has(names.message[messages.kind[message]]) &&
      scene.laneOf[messages.from[message]] && scene.laneOf[messages.to[message]]
    ) {
      shown.push(message);
    }
  });
  return shown;
}

/**
 * Returns whether the lines of these messages would only cover the roles and the faults.
 * @param {Scene} scene
 * @param {number[]} shown The visible messages.
 */
export function areTooDense({ window, recording }, shown) {
  const { left_us, end_us, arrived } = recording.run.messages;
  const readable_us = (window.to_us - window.from_us) / NEAR_FLIGHTS;
  if (shown.length <= MAX_FAR_LINES || readable_us <= MIN_FLIGHT_US) {
    return false;
  }
  const delivered = shown.filter((message) => arrived[message] > 0);
  const readable = delivered.filter((message) => end_us[message] - left_us[message] >= readable_us);
  return 2 * readable.length <= delivered.length;
}

/**
 * Draws the messages, and returns the bursts (spans too dense for single lines). Votes form bursts
 * of their own, so that an election stands out.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Scene} scene
 * @param {MessageIndex} index
 * @param {number[]} shown The visible messages.
 */
export function paintMessages(ctx, scene, index, shown) {
  const { window, recording, theme } = scene;
  const { messages, nodes } = recording.run;
  const bursts = [true, false].flatMap((areVotes) =>
    burstsOf(scene, shown.filter((message) => (index.style[message] === VOTE) === areVotes)));
  const isInBurst = new Uint8Array(messages.count);
  for (const burst of bursts) {
    paintBurst(ctx, scene, burst);
    burst.messages.forEach((message) => (isInBurst[message] = 1));
  }
  const seen = shown.filter((message) => !isInBurst[message] || messages.arrived[message] === 0);
  const routine = seen.filter((message) => STYLES[index.style[message]].routine).length;
  /** @type {Set<number>} */
  const drawn = new Set();
  const leavesOut = seen.length > MAX_LINES && routine < seen.length;
  const links = Math.max(nodes * (nodes - 1), 1);
  const gap = seen.length > MAX_LINES ? Math.max((window.width * links) / MAX_LINES, 3) : 0.5;
  const weight = Math.min(Math.max(300 / seen.length, 0.1), 1);
  const last = new Float64Array((nodes + 1) * (nodes + 1) * STYLES.length).fill(-Infinity);
  const paths = STYLES.map(() => ({ plain: new Path2D(), dashed: new Path2D() }));
  const lostOnes = new Path2D();
  for (const message of seen) {
    const style = index.style[message];
    const line = lineOf(scene, message);
    const isUnderWay = messages.end_us[message] === 0;
    if (line === null || isUnderWay || (leavesOut && STYLES[style].routine && !line.lost)) {
      continue;
    }
    const key =
      (messages.from[message] * (nodes + 1) + messages.to[message]) * STYLES.length + style;
    if (Math.abs(line.x0 - last[key]) < gap) {
      continue;
    }
    last[key] = line.x0;
    drawn.add(message);
    const path = line.lost
      ? lostOnes
      : index.late[message] && seen.length <= MAX_LINES
        ? paths[style].dashed
        : paths[style].plain;
    addLine(path, line, seen.length < 400 ? 6 : 0);
  }
  ctx.strokeStyle = theme.ink;
  paths.forEach(({ plain, dashed }, style) => {
    ctx.globalAlpha = STYLES[style].alpha * (style === VOTE ? 1 : weight);
    ctx.lineWidth = STYLES[style].width;
    ctx.stroke(plain);
    ctx.setLineDash([6, 3]);
    ctx.stroke(dashed);
    ctx.setLineDash([]);
  });
  ctx.globalAlpha = 0.8;
  ctx.lineWidth = 1.2;
  ctx.strokeStyle = theme.wrong;
  ctx.stroke(lostOnes);
  ctx.globalAlpha = weight;
  paintDuplicates(ctx, scene, drawn);
  ctx.globalAlpha = 1;
  return bursts;
}

/**
 * Draws a dotted line for each repeated delivery of a message.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Scene} scene
 * @param {Set<number>} drawn The drawn messages. Only they and earlier ones get duplicates.
 */
function paintDuplicates(ctx, scene, drawn) {
  const { window, recording, theme } = scene;
  const { repeats, messages, records } = recording.run;
  ctx.strokeStyle = theme.ink;
  ctx.setLineDash([1, 3]);
  ctx.beginPath();
  for (let i = 0; i < repeats.count; i++) {
    const time_us = records.time_us[recording.stepRecords[repeats.step[i]]];
    const message = repeats.message[i];
    const isEarlier = messages.end_us[message] < window.from_us;
    const line = drawn.has(message) || isEarlier ? lineOf(scene, message) : null;
    if (line !== null && time_us >= window.from_us) {
      ctx.moveTo(line.x0, line.y0);
      ctx.lineTo(window.x(time_us), line.y1);
    }
  }
  ctx.stroke();
  ctx.setLineDash([]);
}

/**
 * Returns the message that a step received, and those that it sent.
 * @param {Scene} scene
 * @param {number} record The row of the step, in which a node handled one input.
 * @returns {number[]}
 */
export function messagesOf(scene, record) {
  const { recording } = scene;
  const { records, messages } = recording.run;
  if (records.kind[record] !== recording.STEP) {
    return [];
  }
  const step = records.step[record];
  const found = recording.received[step] >= 0 ? [recording.received[step]] : [];
  for (let i = lastUpTo(messages.made, step - 1) + 1; messages.made[i] === step; i++) {
    found.push(i);
  }
  return found;
}

/**
 * Highlights these messages, in the colour of their term.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Scene} scene
 * @param {number[]} chosen The messages to highlight.
 * @param {number} width The lines' width in pixels.
 * @param {boolean} [areWrong] If true, they have the colour of errors instead.
 */
export function paintChosen(ctx, scene, chosen, width, areWrong = false) {
  for (const message of chosen) {
    const line = lineOf(scene, message);
    const isUnderWay = scene.recording.run.messages.end_us[message] === 0;
    if (line === null || isUnderWay || line.x1 < 0 || line.x0 > scene.window.width) {
      continue;
    }
    const colour = colourOf(scene.recording.run.messages.term[message])[0];
    ctx.strokeStyle = line.lost || areWrong ? scene.theme.wrong : colour;
    ctx.lineWidth = width;
    ctx.beginPath();
    addLine(ctx, line, 8);
    ctx.stroke();
  }
}
