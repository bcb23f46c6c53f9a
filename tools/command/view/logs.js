/**
 * Draws a node's log in its lane (its strip of the timeline), as in Figure 8 of the Raft paper:
 * a box for each entry, with its term, and its index above. A box is filled once the node knows
 * that the entry is committed, and dashed until the entry is on disk. A `record` is the number
 * of a recorded step, start, crash or finished write of a node, and has the node's state after it.
 */

import { lastUpTo } from "view/recording";
import { BAR } from "view/scene";
import { colourOf } from "view/theme";

const BOX_SIZE = 16; /* the side of an entry's box, in pixels */
const MAX_ENTRIES = 6; /* drawn from the end of a log */

/** A lane is sampled for logs at intervals of a full log's width plus this many pixels. */
const SAMPLE_GAP = 16;

const MARGIN = 5; /* the pixels that must be free on each side of a sampled log */

/** A log begins this many pixels right of its step, clear of a line through the step. */
const X_OFFSET = 3;

/**
 * Draws the last entries of the log that a node has after `record`.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Scene} scene
 * @param {number} record
 * @param {number} x The left edge of the boxes, in pixels.
 * @param {number} y Their top edge.
 */
function paintLog(ctx, scene, record, x, y) {
  const { recording, theme } = scene;
  const { log, disk, commit, role } = recording.run.records;
  const { index, term } = recording.run.entries;
  const entries = recording.tail(log[record], MAX_ENTRIES);
  const lacks = role[record] === recording.LEADER ? recording.missingRange(record) : null;
  ctx.textAlign = "center";
  entries.forEach((entry, i) => {
    const left = x + i * BOX_SIZE;
    const [fill, ink] = colourOf(term[entry]);
    const isCommitted = index[entry] <= commit[record];
    const isDurable = recording.contains(disk[record], entry);
    ctx.fillStyle = theme.paper;
    ctx.fillRect(left, y, BOX_SIZE, BOX_SIZE);
    ctx.globalAlpha = isCommitted ? 1 : 0.22;
    ctx.fillStyle = fill;
    ctx.fillRect(left + 1, y + 1, BOX_SIZE - 2, BOX_SIZE - 2);
    ctx.globalAlpha = 1;
    ctx.setLineDash(isDurable ? [] : [3, 2]);
    ctx.strokeStyle = fill;
    ctx.lineWidth = 1.5;
    ctx.strokeRect(left + 1.25, y + 1.25, BOX_SIZE - 2.5, BOX_SIZE - 2.5);
    ctx.setLineDash([]);
    ctx.font = "600 10px system-ui, sans-serif";
    ctx.fillStyle = isCommitted ? ink : theme.ink;
    ctx.fillText(`${term[entry]}`, left + BOX_SIZE / 2, y + BOX_SIZE - 4.5, BOX_SIZE - 3);
    ctx.font = "8px system-ui, sans-serif";
    ctx.fillStyle = theme.muted;
    if (index[entry] < 100 || i === 0 || i === entries.length - 1) {
      ctx.fillText(`${index[entry]}`, left + BOX_SIZE / 2, y - 2, BOX_SIZE - 1);
    }
  });
  if (lacks !== null) {
    const last = index[log[record]];
    const column = Math.max(entries.length - (last - lacks[0] + 1), 0);
    ctx.strokeStyle = theme.wrong;
    ctx.lineWidth = 2.5;
    ctx.strokeRect(x + column * BOX_SIZE, y - 0.5, BOX_SIZE, BOX_SIZE + 1);
  }
  ctx.textAlign = "left";
}

/**
 * Draws the log each time that it changed, as far as there is room: at the failure first,
 * then at the steps that led to it, then at samples from right to left.
 * @type {LanePainter}
 */
export function paintLogs(ctx, scene, lane) {
  const { recording, window, marks, failed } = scene;
  const { time_us, log } = recording.run.records;
  const { changes } = recording.nodes[lane.node];
  const y = lane.bar + BAR / 2 + 15;
  /** @param {number} x @param {number} record @param {number} gap */
  const paintIfFree = (x, record, gap) => {
    const width = Math.max(recording.tail(log[record], MAX_ENTRIES).length, 1) * BOX_SIZE;
    if (scene.labels.take({ x: x - gap, y: y - 11, width: width + 2 * gap, height: BOX_SIZE + 11 })) {
      paintLog(ctx, scene, record, x, y);
    }
  };
  if (!lane.wide) {
    return;
  }
  if (failed >= 0 && recording.stateAt(lane.node, failed) >= 0) {
    paintIfFree(window.x(time_us[failed]) + X_OFFSET, recording.stateAt(lane.node, failed), 1);
  }
  for (const mark of [...marks].reverse()) {
    if (mark.node === lane.node && recording.up[mark.record] === 1) {
      paintIfFree(window.x(time_us[mark.record]) + X_OFFSET, mark.record, 1);
    }
  }
  const step = MAX_ENTRIES * BOX_SIZE + SAMPLE_GAP;
  for (let right = window.width; right > 0; right -= step) {
    const last = lastUpTo(changes, recording.recordAt(window.time(right - step)));
    if (last >= 0 && recording.up[changes[last]] === 1) {
      paintIfFree(Math.max(window.x(time_us[changes[last]]), 0) + X_OFFSET, changes[last], MARGIN);
    }
  }
}
