/**
 * Draws bursts in the timeline. A burst is a time span with too many messages to draw each one.
 * It is drawn as pale stripes, with a label that counts its messages. A `Scene` holds the recorded
 * run, its visible window, the colours and the lanes (one row for each node).
 */

import { durationOf } from "view/axis";

/**
 * @typedef {{left: number, right: number, messages: number[]}} Burst Edges in pixels; message
 *   indexes.
 */

/** A stripe stands for the messages that are sent in a column of this width, in pixels. */
const COLUMN_WIDTH = 8;

const MIN_COLUMNS = 4; // Fewest adjacent columns that make a burst.
const MIN_IN_COLUMN = 16; // Fewest messages in each column of a burst.

/**
 * Returns the bursts among these messages.
 * @param {Scene} scene
 * @param {number[]} messages indexes into the run's messages
 * @returns {Burst[]}
 */
export function burstsOf({ window, recording }, messages) {
  /** @type {number[][]} */
  const columns = Array.from({ length: Math.ceil(window.width / COLUMN_WIDTH) + 2 }, () => []);
  for (const message of messages) {
    columns[Math.floor(window.x(recording.run.messages.left_us[message]) / COLUMN_WIDTH)]?.push(message);
  }
  /** @type {Burst[]} */
  const bursts = [];
  let first = 0;
  columns.forEach((column, end) => {
    if (column.length < MIN_IN_COLUMN) {
      if (end - first >= MIN_COLUMNS) {
        bursts.push({ left: first * COLUMN_WIDTH, right: end * COLUMN_WIDTH, messages: columns.slice(first, end).flat() });
      }
      first = end + 1;
    }
  });
  return bursts;
}

/**
 * Draws a stripe in each column, across the lanes of its senders and receivers.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Scene} scene
 * @param {Burst} burst
 */
export function paintBurst(ctx, { window, recording, theme, laneOf }, burst) {
  const { left_us, from, to } = recording.run.messages;
  /** @type {Map<number, number[]>} */
  const reach = new Map();
  for (const message of burst.messages) {
    const column = Math.floor(window.x(left_us[message]) / COLUMN_WIDTH);
    const bars = [from[message], to[message]].flatMap((node) => laneOf[node]?.bar ?? []);
    const ys = [...bars, ...(reach.get(column) ?? [])];
    reach.set(column, [Math.min(...ys), Math.max(...ys)]);
  }
  ctx.fillStyle = theme.ink;
  ctx.globalAlpha = 0.14;
  for (const [column, [top, bottom]] of reach) {
    ctx.fillRect((column + 0.5) * COLUMN_WIDTH - 1, top, 2, bottom - top);
  }
  ctx.globalAlpha = 1;
}

/**
 * Writes the burst's message count and duration between two lanes, if there is room.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Scene} scene
 * @param {Burst} burst
 */
export function nameBurst(ctx, { recording, theme, lanes, labels }, { left, right, messages }) {
  const { left_us } = recording.run.messages;
  const time_us = left_us[messages[messages.length - 1]] - left_us[messages[0]];
  const text = `${messages.length.toLocaleString("en")} messages in ${durationOf(time_us)}`;
  ctx.font = "600 11px system-ui, sans-serif";
  const x = (left + right - ctx.measureText(text).width) / 2;
  labels.write(ctx, text, lanes.slice(1).map(({ top }) => [x, top]), theme.ink, theme.paper);
}
