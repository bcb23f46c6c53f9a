/**
 * Handles the mouse on the timeline: tooltips, clicks, dragging and zooming. A record is a row
 * number in the run's table of steps and other events. A lane is one node's strip, with a bar
 * for its role. Each x and y is in pixels, x from the lanes' left edge.
 */

import { changesOf, describeDelivery, describeInput } from "view/descriptions";
import { get } from "view/dom";
import { lineOf } from "view/messages";
import { lastUpTo } from "view/recording";

/** @typedef {import("view/diagram").Diagram} Diagram */

/** The largest distance at which the pointer hits a step or a node's bar, in pixels. */
const HIT_DISTANCE = 14;

/**
 * Returns the record of the node's step nearest to `x`, or -1. Node 0 means any node's record.
 * @param {Diagram} diagram
 * @param {number} x
 * @param {number} node
 */
function recordNear({ scene }, x, node) {
  const { recording, window } = scene;
  const { time_us, kind } = recording.run.records;
  const after = recording.recordAt(window.time(x));
  if (node === 0) {
    return Math.max(after, 0);
  }
  const { records } = recording.nodes[node];
  const position = lastUpTo(records, after) + 1;
  let best = -1;
  let distance = Infinity;
  for (const record of records.slice(Math.max(position - 60, 0), position + 60)) {
    const penalty = changesOf(recording, record).length > 0 ? 0 : 4;
    const away = Math.abs(window.x(time_us[record]) - x) + penalty;
    if (kind[record] === recording.STEP && away < distance) {
      best = record;
      distance = away;
    }
  }
  return best;
}

/**
 * Returns the number of the message whose line runs nearest to a point, or -1.
 * @param {Diagram} diagram
 * @param {number} x
 * @param {number} y
 */
function messageNear({ scene, index, showsMessages }, x, y) {
  if (!showsMessages) {
    return -1;
  }
  const { window } = scene;
  let best = -1;
  let distance = 5;
  index.each(window.time(x - 40), window.time(x + 40), (message) => {
    const line = lineOf(scene, message);
    if (line === null || y < Math.min(line.y0, line.y1) || y > Math.max(line.y0, line.y1)) {
      return;
    }
    const share = (y - line.y0) / (line.y1 - line.y0 || 1);
    const away = Math.abs(line.x0 + share * (line.x1 - line.x0) - x);
    if (away < distance) {
      best = message;
      distance = away;
    }
  });
  return best;
}

/**
 * Returns the tooltip's text for a point under the mouse, or "" if there is nothing.
 * @param {Diagram} diagram
 * @param {number} x
 * @param {number} y
 * @param {number} node The node whose lane has the point, or 0.
 */
function hintAt(diagram, x, y, node) {
  const { recording, laneOf, window } = diagram.scene;
  const lane = laneOf[node];
  if (lane !== undefined && Math.abs(y - lane.bar) < HIT_DISTANCE) {
    const record = recordNear(diagram, x, node);
    const { records } = recording.run;
    if (record >= 0 && Math.abs(window.x(records.time_us[record]) - x) < HIT_DISTANCE) {
      const changes = changesOf(recording, record).map(({ text }) => text);
      return [`Step ${records.step[record]}: ${describeInput(recording, record)}`, ...changes].join("; ");
    }
  }
  const message = messageNear(diagram, x, y);
  if (message < 0) {
    return "";
  }
  const { from, to } = recording.run.messages;
  return `${from[message]} to ${to[message]}: ${describeDelivery(recording, message)}`;
}

/**
 * Installs the pointer's listeners. A click calls `choose` with the record that it selects.
 * @param {Diagram} diagram
 * @param {(record: number) => void} choose
 * @param {AbortSignal} signal Removes the listeners.
 */
export function follow(diagram, choose, signal) {
  const { canvas, scene } = diagram;
  const { window } = scene;
  const hint = get("hint");
  /** @type {{x: number, overview: boolean, moved: boolean} | null} */
  let drag = null;
  /** @param {MouseEvent} event */
  const positionOf = (event) => diagram.find(event.offsetX, event.offsetY);
  /** @param {number} x */
  const jump = (x) => {
    const middle = (x / window.width) * window.axis.end;
    const half = (window.to - window.from) / 2;
    window.show(middle - half, middle + half);
    diagram.refresh();
  };
  canvas.addEventListener("wheel", (event) => {
    const isSideways = Math.abs(event.deltaX) > Math.abs(event.deltaY);
    event.preventDefault();
    if (isSideways || event.shiftKey) {
      window.move(event.deltaX || event.deltaY);
    } else {
      window.zoom(1.0015 ** event.deltaY, positionOf(event).x);
    }
    diagram.refresh();
  }, { passive: false, signal });
  canvas.addEventListener("pointerdown", (event) => {
    const { x, overview } = positionOf(event);
    canvas.setPointerCapture(event.pointerId);
    drag = { x, overview, moved: false };
    if (overview) {
      jump(x);
    }
  }, { signal });
  canvas.addEventListener("pointermove", (event) => {
    const { x, lane } = positionOf(event);
    if (drag === null) {
      const text = hintAt(diagram, x, event.offsetY, lane);
      hint.textContent = text;
      hint.hidden = text === "";
      hint.style.left = `${Math.min(event.offsetX + 14, canvas.clientWidth - 240)}px`;
      hint.style.top = `${event.offsetY + 16}px`;
    } else if (drag.overview) {
      jump(x);
    } else if (drag.moved || Math.abs(x - drag.x) > 3) {
      window.move(drag.x - x);
      drag = { ...drag, x, moved: true };
      diagram.refresh();
    }
  }, { signal });
  canvas.addEventListener("pointerup", (event) => {
    const { x, lane } = positionOf(event);
    if (drag !== null && !drag.moved && !drag.overview) {
      const record = recordNear(diagram, x, lane);
      const message = messageNear(diagram, x, event.offsetY);
      const arrived = scene.recording.run.messages.arrived[message] ?? 0;
      const isOnBar = lane > 0 && Math.abs(event.offsetY - (scene.laneOf[lane]?.bar ?? 0)) < HIT_DISTANCE;
      choose(!isOnBar && arrived > 0 ? scene.recording.stepRecords[arrived] : record);
    }
    drag = null;
  }, { signal });
  canvas.addEventListener("pointerleave", () => {
    hint.hidden = true;
  }, { signal });
}
