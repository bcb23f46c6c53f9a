/**
 * Keeps the labels in a picture from overlapping. Each label reserves its box here, and a label
 * that finds no free box is not drawn.
 */

/** @typedef {{x: number, y: number, width: number, height: number}} Box Pixels, from top left. */

/** The smallest horizontal gap between two labels, in pixels. */
const GAP = 2;

/** The boxes that are reserved in one picture. */
export class Labels {
  /** @param {number} width of the picture, beyond which nothing is placed */
  constructor(width) {
    this.width = width;
    /** @type {Box[]} The boxes that are reserved so far. */
    this.taken = [];
  }

  /** @param {Box} box Is free if it is within the width and overlaps no reserved box. */
  isFree({ x, y, width, height }) {
    return x >= 0 && x + width <= this.width && !this.taken.some((other) =>
      x < other.x + other.width + GAP && other.x < x + width + GAP &&
      y < other.y + other.height && other.y < y + height);
  }

  /**
   * Reserves and returns the first free one of these boxes, or returns undefined.
   * @param {...Box} boxes
   */
  take(...boxes) {
    const free = boxes.find((box) => this.isFree(box));
    if (free !== undefined) {
      this.taken.push(free);
    }
    return free;
  }

  /**
   * Writes one line in the current font, at the first of these positions that has room.
   * @param {CanvasRenderingContext2D} ctx
   * @param {string} text
   * @param {[number, number][]} candidates Each [x, y] at which its baseline may begin.
   * @param {string} colour
   * @param {string} [halo] The colour of an outline, which keeps it readable over lines.
   */
  write(ctx, text, candidates, colour, halo) {
    const { width } = ctx.measureText(text);
    const box = this.take(...candidates.map(([x, y]) => ({ x, y: y - 10, width, height: 13 })));
    if (box === undefined) {
      return;
    }
    if (halo !== undefined) {
      ctx.lineJoin = "round";
      ctx.lineWidth = 3.5;
      ctx.strokeStyle = halo;
      ctx.strokeText(text, box.x, box.y + 10);
    }
    ctx.fillStyle = colour;
    ctx.fillText(text, box.x, box.y + 10);
  }
}
