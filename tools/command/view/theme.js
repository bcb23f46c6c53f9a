/**
 * Colours and patternCache. Those of terms can be told apart without telling red from
 * green (Okabe and Ito), and terms that are seen side by side do not share one; each is
 * written beside its term as well.
 */

/** Fill, and the colour of text on it. */
const PALETTE = [
  ["#0072b2", "#ffffff"],
  ["#e69f00", "#000000"],
  ["#009e73", "#000000"],
  ["#cc79a7", "#000000"],
  ["#56b4e9", "#000000"],
  ["#f0e442", "#000000"],
];

/**
 * The positions in PALETTE that were chosen for the terms of the run on the page.
 *
 * @type {Map<number, number>}
 */
const paletteIndexes = new Map();

/** @param {number} term */
const paletteIndexOf = (term) => paletteIndexes.get(term) ?? (term - 1) % PALETTE.length;

/**
 * Chooses the colours of a run's terms. Logs skip the terms without a leader, so the
 * number of a term does not say which terms it is seen beside.
 *
 * @param {Run} run
 */
export function chooseColours({ records, entries }) {
  /** @type {Map<number, Set<number>>} for each term in a log, those just before it there */
  const before = new Map();
  for (let i = 1; i < entries.count; i++) {
    const term = entries.term[i];
    before.set(term, (before.get(term) ?? new Set()).add(entries.term[entries.parent[i]]));
  }
  const terms = [...new Set([...records.term, ...before.keys()])].sort((a, b) => a - b);
  /** @type {number[]} the latest first */
  let logged = [];
  paletteIndexes.clear();
  for (const term of terms.filter((one) => one > 0)) {
    const near = [...(before.get(term) ?? []), term - 1, ...logged]
      .filter((other) => other > 0 && other < term);
    const taken = [...new Set(near.map(paletteIndexOf))].slice(0, PALETTE.length - 1);
    let position = paletteIndexOf(term);
    while (taken.includes(position)) {
      position = (position + 1) % PALETTE.length;
    }
    paletteIndexes.set(term, position);
    logged = before.has(term) ? [term, ...logged].slice(0, PALETTE.length) : logged;
  }
}

/** @param {number} term */
export function colourOf(term) {
  return term === 0 ? ["#8a8f98", "#000000"] : PALETTE[paletteIndexOf(term)];
}

/** The variables of the style sheet that the canvas uses. */
const CSS_COLOURS = /** @type {const} */ (
  ["paper", "panel", "ink", "muted", "line", "wrong", "accent", "shade"]);

/** @typedef {Record<(typeof CSS_COLOURS)[number], string>} Theme */

/** Returns the colours of the style sheet, for the canvas. */
export function readTheme() {
  const style = getComputedStyle(document.documentElement);
  return /** @type {Theme} */ (Object.fromEntries(
    CSS_COLOURS.map((name) => [name, style.getPropertyValue(`--${name}`).trim()])));
}

/** @type {Map<string, CanvasPattern | null>} */
const patternCache = new Map();

/**
 * Returns stripes, which are the second sign beside a colour.
 *
 * @param {CanvasRenderingContext2D} context
 * @param {string} colour
 * @param {number} gap between stripes, in pixels
 * @param {number} width of a stripe
 * @returns {CanvasPattern | string}
 */
export function stripes(context, colour, gap, width) {
  const key = `${colour} ${gap} ${width}`;
  let pattern = patternCache.get(key);
  if (pattern === undefined) {
    const tile = document.createElement("canvas");
    tile.width = gap;
    tile.height = gap;
    const ctx = /** @type {CanvasRenderingContext2D} */ (tile.getContext("2d"));
    ctx.strokeStyle = colour;
    ctx.lineWidth = width;
    ctx.beginPath();
    for (const shift of [-gap, 0, gap]) {
      ctx.moveTo(shift - 1, gap + 1);
      ctx.lineTo(shift + gap + 1, -1);
    }
    ctx.stroke();
    pattern = context.createPattern(tile, "repeat");
    patternCache.set(key, pattern);
  }
  return pattern ?? colour;
}
