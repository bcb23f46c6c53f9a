/**
 * Draws the clients' strip of the timeline: a bar for each operation, and the silences, which
 * are unusually long times in which clients waited and none got an answer.
 */

import { durationOf } from "view/axis";
import { describeOperation } from "view/captions";
import { operationsOf } from "view/evidence";
import { FONT } from "view/lanes";
import { lastUpTo } from "view/recording";
import { stripes } from "view/theme";

/** The number of rows of bars in the strip. An operation that finds no free row is not drawn. */
const BAR_ROWS = 6;

/** A silence is shown if it lasts this many times as long as the median wait for an answer. */
const SILENCE_FACTOR = 8;

/** The operations of a run, each assigned to a row of the strip, and the silences. */
export class Requests {
  /** @param {Run} run */
  constructor(run) {
    const { operations, end_us } = run;
    this.operations = operations; /* The run's table of client operations. */
    /** The row of each operation; BAR_ROWS: there was no row left. */
    this.row = new Uint8Array(operations.count);
    this.longest_us = 0; /* The duration of the longest operation. */
    const free = new Float64Array(BAR_ROWS).fill(-1);
    for (let i = 0; i < operations.count; i++) {
      const end = operations.answered_us[i] || end_us;
      const row = free.findIndex((until) => until < operations.called_us[i]);
      this.row[i] = row < 0 ? BAR_ROWS : row;
      if (row >= 0) {
        free[row] = end;
      }
      this.longest_us = Math.max(this.longest_us, end - operations.called_us[i]);
    }
    this.silences = findSilences(operations);
  }
}

/**
 * Returns the silences of a run, in the order of time.
 * @param {import("view/records").Operations} operations
 * @returns {{from_us: number, to_us: number}[]}
 */
function findSilences({ count, called_us, answered_us }) {
  const responses = answered_us.filter((time) => time > 0).sort();
  const silences = [];
  let next = 0;
  for (let i = 0; i + 1 < responses.length; i++) {
    while (next < count && called_us[next] <= responses[i]) {
      next++;
    }
    const asked = next < count ? called_us[next] : Infinity;
    /* With clients that still wait, the silence began with the answer before. */
    const from_us = next > i + 1 ? responses[i] : Math.min(asked, responses[i + 1]);
    silences.push({ from_us, to_us: responses[i + 1] });
  }
  const lengths = silences.map(({ from_us, to_us }) => to_us - from_us);
  const usual = [...lengths].sort((a, b) => a - b)[lengths.length >> 1] ?? 0;
  return silences.filter((_, i) => lengths[i] > Math.max(usual * SILENCE_FACTOR, 1000));
}

/**
 * Draws the strip from the y coordinate `top` down, `height` pixels high.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Scene} scene
 * @param {Requests} requests
 * @param {number} top
 * @param {number} height
 */
export function paintClients(ctx, scene, requests, top, height) {
  const { window, theme } = scene;
  const { called_us, answered_us } = requests.operations;
  const first = lastUpTo(called_us, window.from_us - requests.longest_us) + 1;
  const last = lastUpTo(called_us, window.to_us);
  const row = (height - 4) / BAR_ROWS;
  const drawn = new Float64Array(BAR_ROWS + 1).fill(-Infinity);
  for (const { from_us, to_us } of requests.silences) {
    const from = Math.max(window.x(from_us), 0);
    const to = Math.min(window.x(to_us), window.width);
    if (to > from) {
      ctx.fillStyle = stripes(ctx, theme.line, 6, 1);
      ctx.fillRect(from, top, to - from, height);
    }
  }
  for (let i = first; i <= last; i++) {
    const at = requests.row[i];
    const start = window.x(called_us[i]);
    const from = Math.max(start, drawn[at]);
    const answered = answered_us[i] > 0;
    const to = answered ? Math.max(window.x(answered_us[i]), start + 1) : window.width;
    if (at === BAR_ROWS || to - from < 0.5 || to < 0) {
      continue;
    }
    ctx.fillStyle = answered ? theme.accent : theme.wrong;
    ctx.globalAlpha = answered ? 0.6 : 0.35;
    ctx.fillRect(from, top + 2 + at * row, Math.max(to - from - 0.5, 0.5), row - 1);
    drawn[at] = to;
  }
  ctx.globalAlpha = 1;
  ctx.font = FONT;
  paintContradiction(ctx, scene, top, height);
  for (const { from_us, to_us } of requests.silences) {
    const from = Math.max(window.x(from_us), 0);
    const text = `no answer for ${durationOf(to_us - from_us)}`;
    const size = ctx.measureText(text).width;
    if (size + 10 < Math.min(window.x(to_us), window.width) - from) {
      scene.labels.write(ctx, text, [[from + 6, top + height / 2 + 4]], theme.ink, theme.paper);
    }
  }
}

/**
 * Draws the operations that show a failure, such as a stale read and the write that it missed.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Scene} scene
 * @param {number} top
 * @param {number} height
 */
function paintContradiction(ctx, { window, theme, evidence, labels }, top, height) {
  operationsOf(evidence?.failure.facts ?? []).forEach((operation, i) => {
    const from = Math.max(window.x(operation.called_us), 0);
    const to = Math.min(window.x(operation.answered_us ?? window.to_us), window.width);
    const y = top + (i % 2) * (height / 2);
    const colour = i === 0 ? theme.wrong : theme.ink;
    if (to >= from) {
      ctx.fillStyle = colour;
      ctx.fillRect(from, y + 15, Math.max(to - from, 3), 8);
      labels.write(ctx, describeOperation(operation), [[from, y + 11]], colour, theme.paper);
    }
  });
}
