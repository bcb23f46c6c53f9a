/** Draws a miniature of the whole run below the timeline, with a frame around the visible part. */

import { colourOf } from "view/theme";

/**
 * Draws the strip, with a thin row for each node's terms and roles.
 * @param {CanvasRenderingContext2D} ctx
 * @param {Scene} scene
 * @param {import("view/clients").Requests} requests Has the times in which clients got no answer.
 * @param {number} height The strip's height in pixels.
 */
export function paintOverview(ctx, scene, requests, height) {
  const { window, theme, recording, explanation } = scene;
  const end = window.axis.end;
  const width = window.width;
  /** @param {number} time_us */
  const xOf = (time_us) => (window.axis.positionOf(time_us) / end) * width;
  const row = Math.min((height - 8) / recording.run.nodes, 7);
  ctx.fillStyle = theme.panel;
  ctx.fillRect(0, 0, width, height);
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
      ctx.fillStyle = colourOf(span.term)[0];
      ctx.globalAlpha = span.role === "leader" ? 1 : 0.35;
      ctx.fillRect(from, y, Math.max(to - from, 1), Math.max(row - 1, 1));
    }
  }
  ctx.globalAlpha = 1;
  ctx.fillStyle = theme.muted;
  for (const { from_us, to_us } of requests.silences) {
    ctx.fillRect(xOf(from_us), height - 3, Math.max(xOf(to_us) - xOf(from_us), 1), 3);
  }
  /* The curve is, for each instant, the fraction of reruns that still fail when they repeat the
   * run up to that instant and make other random choices after it. */
  if (explanation.decided !== undefined) {
    const { moments, tries } = explanation.decided;
    ctx.strokeStyle = theme.wrong;
    ctx.lineWidth = 1.5;
    ctx.beginPath();
    for (const { time_us, failed } of moments) {
      ctx.lineTo(xOf(time_us), 2 + (height - 5) * (1 - failed / tries));
    }
    ctx.stroke();
  }
  if (explanation.violation) {
    ctx.fillStyle = theme.wrong;
    ctx.fillRect(xOf(explanation.violation.time_us) - 1, 0, 3, height);
  }
  const from = (Math.max(window.from, 0) / end) * width;
  const to = (Math.min(window.to, end) / end) * width;
  ctx.fillStyle = theme.paper;
  ctx.globalAlpha = 0.6;
  ctx.fillRect(0, 0, from, height);
  ctx.fillRect(to, 0, width - to, height);
  ctx.globalAlpha = 1;
  ctx.strokeStyle = theme.ink;
  ctx.lineWidth = 1.5;
  ctx.strokeRect(from, 0.75, Math.max(to - from, 2), height - 1.5);
}
