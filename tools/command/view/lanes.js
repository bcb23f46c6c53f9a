/**
 * Draws a lane, which is one node's horizontal strip in the timeline: a bar for its role and
 * term, its faults, its pending writes, and labels for its state changes. A record is a step,
 * start, crash or finished write, by its number.
 */

import { changesOf, MAJOR, USEFUL } from "view/descriptions";
import { lastUpTo } from "view/recording";
import { BAR, HIGH_LANE } from "view/scene";
import { colourOf, stripes } from "view/theme";

export const FONT = "11px system-ui, sans-serif"; /* of the timeline's labels */

/**
 * The height of the bar for each role, as a fraction of the full height.
 * @type {Record<string, number>}
 */
const ROLE_THICKNESS = { follower: 0.42, "pre-candidate": 0.75, candidate: 1, leader: 1 };

/**
 * A state change of this `weight` (importance) gets a label if at most `steps` records are visible.
 */
const LABEL_LIMITS = [
  { weight: MAJOR, steps: 20000 },
  { weight: USEFUL, steps: 150 },
];

/** @type {LanePainter} Hatches the time spans of the node's faults. */
export function paintFaults(ctx, scene, lane) {
  const { window, theme } = scene;
  for (const fault of scene.faults[lane.node]) {
    const from = Math.max(window.x(fault.from_us), -4);
    const to = Math.min(window.x(fault.to_us), window.width + 4);
    if (to < 0 || from > window.width) {
      continue;
    }
    const width = Math.max(to - from, 1);
    const isDown = fault.kind === "down";
    const top = fault.severe ? lane.top + 2 : lane.top + lane.height - 5;
    const height = lane.top + lane.height - 2 - top;
    ctx.fillStyle = theme.shade;
    ctx.fillRect(from, top, width, height);
    ctx.fillStyle = stripes(ctx, theme.line, isDown || !fault.severe ? 6 : 12, 1);
    ctx.fillRect(from, top, width, height);
  }
}

/** @type {LanePainter} Writes the text of each fault that has room for it. */
export function nameFaults(ctx, { window, theme, faults, labels }, lane) {
  ctx.font = FONT;
  for (const { from_us, to_us, kind, text } of faults[lane.node]) {
    const x = Math.max(window.x(from_us), 0) + 6;
    const y = lane.wide ? lane.top + lane.height - 9 : lane.bar + 4;
    if (ctx.measureText(text).width + 10 < window.x(to_us) - x && (lane.wide || kind === "down")) {
      labels.write(ctx, text, [[x, y]], theme.muted);
    }
  }
}

/** @type {LanePainter} Draws the bar: its colour is the term, and its height the role. */
export function paintRoles(ctx, scene, lane) {
  const { window, theme } = scene;
  ctx.font = `600 ${FONT}`;
  let drawn = -1;
  for (const span of scene.roleSpans[lane.node]) {
    const from = Math.max(window.x(span.from_us), -2);
    const to = Math.min(window.x(span.to_us), window.width + 2);
    if (to < 0 || from > window.width || span.role === "down") {
      continue;
    }
    if (to - from < 1 && Math.round(from) === drawn) {
      continue; /* one pixel shows one of them */
    }
    drawn = Math.round(from);
    const height = (lane.wide ? BAR : Math.min(BAR, lane.height * 0.6)) * ROLE_THICKNESS[span.role];
    const [fill, ink] = colourOf(span.term);
    const top = lane.bar - height / 2;
    const width = Math.max(to - from, 1);
    ctx.fillStyle = fill;
    ctx.globalAlpha = span.role === "follower" ? 0.55 : 1;
    ctx.fillRect(from, top, width, height);
    ctx.globalAlpha = 1;
    const seeks = span.role !== "leader" && span.role !== "follower";
    if (seeks) {
      ctx.fillStyle = stripes(ctx, theme.paper, 6, 2);
      ctx.fillRect(from, top, width, height);
    }
    const text = span.role === "leader" ? `leader, term ${span.term}` : "";
    if (text !== "" && ctx.measureText(text).width + 16 < to - Math.max(from, 0)) {
      scene.labels.write(ctx, text, [[Math.max(from, 0) + 12, lane.bar + 4]], ink);
    }
  }
}

/** @type {LanePainter} Draws a thin line under the bar where the disk has not caught up. */
export function paintWrites(ctx, scene, lane) {
  const writes = scene.writes[lane.node];
  const { window, theme } = scene;
  if (!lane.wide) {
    return;
  }
  const first = Math.max(lastUpTo(writes.from, window.from_us), 0);
  const last = lastUpTo(writes.from, window.to_us);
  ctx.fillStyle = theme.muted;
  let drawn = -Infinity;
  for (let i = first; i <= last; i++) {
    const from = Math.max(window.x(writes.from[i]), drawn);
    const to = window.x(writes.to[i]);
    if (to - drawn >= 0.5) {
      ctx.fillRect(from, lane.bar + BAR / 2 + 2, Math.max(to - from, 1), 2);
      drawn = Math.max(to, from + 1);
    }
  }
}

/**
 * Returns the first and the last visible record of a node, as positions in its list.
 * @param {Scene} scene
 * @param {number} node
 */
function visibleRange(scene, node) {
  const { recording, window } = scene;
  const list = recording.nodes[node].records;
  const { time_us } = recording.run.records;
  const first = recording.recordAt(window.from_us);
  const last = recording.recordAt(window.to_us);
  let from = lastUpTo(list, first);
  while (from > 0 && time_us[list[from]] >= window.from_us) {
    from--;
  }
  return [Math.max(from, 0), lastUpTo(list, last)];
}

/**
 * Labels the node's state changes: those that led to the failure first, then by weight.
 * @type {LanePainter}
 */
export function paintChanges(ctx, scene, lane) {
  const { recording, window, theme } = scene;
  if (!lane.wide) {
    return;
  }
  const { time_us } = recording.run.records;
  const { records } = recording.nodes[lane.node];
  const [first, last] = visibleRange(scene, lane.node);
  const ys = (lane.height < HIGH_LANE ? [0] : [0, 14]).map((up) => lane.bar - BAR / 2 - 6 - up);
  ctx.font = FONT;
  /** @param {number} record @param {string} text @param {string} colour */
  const label = (record, text, colour) => {
    const at = window.x(time_us[record]) + 4;
    if (text !== "" && at < window.width) {
      const x = Math.min(at, window.width - ctx.measureText(text).width - 4);
      scene.labels.write(ctx, text, ys.map((y) => [x, y]), colour, theme.paper);
    }
  };
  const marks = scene.marks.filter((mark) => mark.node === lane.node).reverse();
  for (const record of new Set(marks.map((mark) => mark.record))) {
    const texts = changesOf(recording, record).map((change) => change.text);
    const isWrong = record === scene.failed || marks.some((mark) => mark.record === record && mark.breach);
    label(record, texts.join("; "), isWrong ? theme.wrong : theme.ink);
  }
  for (const { weight, steps } of LABEL_LIMITS) {
    for (let i = last; i >= first && last - first <= steps; i--) {
      if (!scene.explained.has(records[i])) {
        const texts = changesOf(recording, records[i])
          .filter((change) => change.weight === weight)
          .map((change) => change.text);
        label(records[i], texts.join("; "), theme.muted);
      }
    }
  }
}
