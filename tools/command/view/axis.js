/**
 * The time axis of the timeline, which maps virtual time to a position, and its visible part.
 *
 * An even axis is linear. A folded axis gives room to each of some chosen instants, however
 * close they are, and compresses long gaps, so that microseconds and seconds fit into one
 * picture. It is linear between two such instants.
 */

import { lastUpTo } from "view/recording";

/** The extra length of a gap on a folded axis, for each factor of ten in its duration. */
const ROOM_PER_TENFOLD = 0.45;

export class Axis {
  /**
   * @param {number[]} times rising, in us
   * @param {number[]} positions where each time lies, rising, in arbitrary units
   */
  constructor(times, positions) {
    this.times = times;
    this.positions = positions;
    this.end = positions[positions.length - 1]; /* The position of the last time. */
    this.folded = times.length > 2; /* Whether the axis is folded, and not linear. */
  }

  /**
   * Returns a linear axis between two instants.
   * @param {number} end_us
   */
  static even(end_us, from_us = 0) {
    const end = Math.max(end_us, from_us + 1);
    return new Axis([from_us, end], [0, end - from_us]);
  }

  /**
   * Returns a folded axis from the instant `from_us` to the instant `end_us`.
   * @param {number[]} instants the times that get room, in us
   * @param {number} end_us
   */
  static folded(instants, end_us, from_us = 0) {
    const end = Math.max(end_us, from_us + 1);
    const seen = instants.filter((time) => time > from_us && time < end);
    const times = [...new Set([from_us, ...seen, end])].sort((a, b) => a - b);
    let position = 0;
    const positions = times.map((time, i) => {
      if (i > 0) {
        position += 1 + ROOM_PER_TENFOLD * Math.log10(1 + (time - times[i - 1]) / 1000);
      }
      return position;
    });
    return new Axis(times, positions);
  }

  /** @param {number} time_us */
  positionOf(time_us) {
    return interpolate(this.times, this.positions, time_us);
  }

  /** @param {number} position */
  timeOf(position) {
    return interpolate(this.positions, this.times, position);
  }
}

/**
 * Maps `value` from one ascending list to the other, by linear interpolation.
 * @param {number[]} from
 * @param {number[]} to
 * @param {number} value
 */
function interpolate(from, to, value) {
  const last = from.length - 2;
  const i = last === 0 ? 0 : Math.min(Math.max(lastUpTo(from, value), 0), last);
  const share = (value - from[i]) / (from[i + 1] - from[i]);
  return to[i] + share * (to[i + 1] - to[i]);
}

/** The visible part of an axis, between the positions `from` and `to`. */
export class Window {
  /**
   * @param {Axis} axis
   * @param {number} width in pixels
   */
  constructor(axis, width) {
    this.axis = axis;
    this.width = width;
    this.from = 0;
    this.to = axis.end;
  }

  /**
   * Returns an instant's distance from the left edge, in pixels.
   * @param {number} time_us
   */
  x(time_us) {
    return ((this.axis.positionOf(time_us) - this.from) / (this.to - this.from)) * this.width;
  }

  /**
   * Returns the instant, in us, at `x` pixels from the left edge.
   * @param {number} x
   */
  time(x) {
    return this.axis.timeOf(this.from + (x / this.width) * (this.to - this.from));
  }

  get from_us() {
    return Math.max(this.axis.timeOf(this.from), 0);
  }

  get to_us() {
    return this.axis.timeOf(this.to);
  }

  /**
   * Shows the part between two positions, as far as the axis allows.
   * @param {number} from
   * @param {number} to
   */
  show(from, to) {
    const least = this.axis.end * 1e-8;
    const size = Math.min(Math.max(to - from, least), this.axis.end * 1.04);
    const middle = (from + to) / 2;
    /* Beyond both ends there is room for text. */
    const low = -0.02 * size;
    const high = this.axis.end + 0.25 * size;
    this.from = Math.min(Math.max(middle - size / 2, low), high - size);
    this.to = this.from + size;
  }

  /**
   * Zooms so that the instant at `x` stays where it is.
   * @param {number} factor below 1 zooms in
   * @param {number} x
   */
  zoom(factor, x) {
    const share = x / this.width;
    const size = (this.to - this.from) * factor;
    if (size >= this.axis.end) {
      this.show(0, this.axis.end);
      return;
    }
    const fixed = this.from + share * (this.to - this.from);
    this.show(fixed - share * size, fixed + (1 - share) * size);
  }

  /**
   * Scrolls towards later times, or earlier ones if negative.
   * @param {number} pixels
   */
  move(pixels) {
    const by = (pixels / this.width) * (this.to - this.from);
    this.show(this.from + by, this.to + by);
  }
}

/**
 * Returns the instants to label on the visible axis, with their x coordinates.
 * @param {Window} window
 * @param {number} room the least distance between two labels, in pixels
 */
export function ticksOf(window, room) {
  const { axis } = window;
  const seen = axis.times.filter((time) => time >= window.from_us && time <= window.to_us);
  /** @type {{x: number, time_us: number}[]} */
  const ticks = [];
  if (axis.folded && seen.length >= 2) {
    for (const time_us of seen) {
      const x = window.x(time_us);
      if (ticks.length === 0 || x - ticks[ticks.length - 1].x >= room) {
        ticks.push({ x, time_us });
      }
    }
    return ticks;
  }
  const span = window.to_us - window.from_us;
  const least = (span * room) / window.width;
  const power = 10 ** Math.floor(Math.log10(least));
  const step = [1, 2, 5, 10].map((n) => n * power).find((n) => n >= least) ?? least;
  const size = Math.max(step, 1);
  for (let t = Math.ceil(window.from_us / size) * size; t <= window.to_us; t += size) {
    ticks.push({ x: window.x(t), time_us: t });
  }
  return ticks;
}

/**
 * Returns an instant as text, such as "1.25 s", exact to the microsecond.
 * @param {number} time_us
 */
export function secondsOf(time_us) {
  const text = (Math.round(time_us) / 1e6).toFixed(6).replace(/\.?0+$/, "");
  return `${text} s`;
}

/**
 * Returns how long something took: "12 ms".
 * @param {number} time_us
 */
export function durationOf(time_us) {
  if (time_us < 1000) {
    return `${Math.round(time_us)} \u00b5s`;
  }
  if (time_us < 1e6) {
    return `${Number((time_us / 1000).toPrecision(3))} ms`;
  }
  return `${Number((time_us / 1e6).toPrecision(3))} s`;
}
