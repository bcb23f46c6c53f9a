/** The whole run at a glance, and which part of it is in sight. */

import { colourOf } from "view/theme";

/** @typedef {import("view/scene").Scene} Scene */

/**
 * Draws how often the run fails if chance goes another way from an instant on.
 *
 * @param {CanvasRenderingContext2D} pen
 * @param {Scene} scene
 * @param {(time_us: number) => number} xOf
 * @param {number} height
 */
function paintDecided(pen, { theme, explanation }, xOf, height) {
  const { decided } = explanation;
  if (decided === undefined) {
    return;
  }
  pen.strokeStyle = theme.wrong;
  pen.lineWidth = 1.5;
  pen.beginPath();
  for (const { time_us, failed } of decided.moments) {
    pen.lineTo(xOf(time_us), 2 + (height - 5) * (1 - failed / decided.tries));
  }
  pen.stroke();
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {Scene} scene
 * @param {import("view/clients").Requests} requests
 * @param {number} height
 */
export function paintOverview(pen, scene, requests, height) {
  const { window, theme, recording, explanation } = scene;
  const end = window.axis.end;
  const width = window.width;
  /** @param {number} time_us */
  const xOf = (time_us) => (window.axis.positionOf(time_us) / end) * width;
  const row = Math.min((height - 8) / recording.run.nodes, 7);
  pen.fillStyle = theme.panel;
  pen.fillRect(0, 0, width, height);
  for (let node = 1; node <= recording.run.nodes; node++) {
    const y = 4 + (node - 1) * row;
    let drawn = -1;
    for (const span of scene.roleSpans[node]) {
      const from = xOf(span.from_us);
      const to = xOf(span.to_us);
      if (span.role === "down" || (to - from < 1 && Math.round(from) === drawn)) {
        continue;
      }
      drawn = Math.round(from);
      pen.fillStyle = colourOf(span.term)[0];
      pen.globalAlpha = span.role === "leader" ? 1 : 0.35;
      pen.fillRect(from, y, Math.max(to - from, 1), Math.max(row - 1, 1));
    }
  }
  pen.globalAlpha = 1;
  pen.fillStyle = theme.muted;
  for (const { from_us, to_us } of requests.silences) {
    pen.fillRect(xOf(from_us), height - 3, Math.max(xOf(to_us) - xOf(from_us), 1), 3);
  }
  paintDecided(pen, scene, xOf, height);
  if (explanation.violation) {
    pen.fillStyle = theme.wrong;
    pen.fillRect(xOf(explanation.violation.time_us) - 1, 0, 3, height);
  }
  const from = (Math.max(window.from, 0) / end) * width;
  const to = (Math.min(window.to, end) / end) * width;
  pen.fillStyle = theme.paper;
  pen.globalAlpha = 0.6;
  pen.fillRect(0, 0, from, height);
  pen.fillRect(to, 0, width - to, height);
  pen.globalAlpha = 1;
  pen.strokeStyle = theme.ink;
  pen.lineWidth = 1.5;
  pen.strokeRect(from, 0.75, Math.max(to - from, 2), height - 1.5);
}
