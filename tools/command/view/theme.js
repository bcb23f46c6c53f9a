/**
 * The colours and fill patterns of the page that shows a run. Each Raft term gets a colour from
 * the Okabe-Ito palette, which colour-blind readers can distinguish.
 */

/** The colours for terms, each as [background, text]. */
const PALETTE = [
  ["#0072b2", "#ffffff"],
  ["#e69f00", "#000000"],
  ["#009e73", "#000000"],
  ["#cc79a7", "#000000"],
  ["#56b4e9", "#000000"],
  ["#f0e442", "#000000"],
];

/** @type {Map<number, number>} The index into PALETTE that chooseColours() gave each term. */
const paletteIndexes = new Map();

/**
 * Returns a term's index into PALETTE.
 * @param {number} term
 */
const paletteIndexOf = (term) => paletteIndexes.get(term) ?? (term - 1) % PALETTE.length;

/**
 * Assigns a colour to each term of a run, so that consecutive terms differ, and so do terms
 * whose entries are adjacent in a log, such as 1 and 7.
 * @param {Run} run
 */
export function chooseColours({ records, entries }) {
  /** @type {Map<number, Set<number>>} For each term, the terms that directly precede it in logs. */
  const before = new Map();
  for (let i = 1; i < entries.count; i++) {
    const term = entries.term[i];
    before.set(term, (before.get(term) ?? new Set()).add(entries.term[entries.parent[i]]));
  }
  const terms = [...new Set([...records.term, ...before.keys()])].sort((a, b) => a - b);
  /** @type {number[]} The latest terms that have log entries, newest first. */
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

/**
 * Returns a term's colours as [background, text]. Term 0 is grey.
 * @param {number} term
 */
export function colourOf(term) {
  return term === 0 ? ["#8a8f98", "#000000"] : PALETTE[paletteIndexOf(term)];
}

/**
 * The CSS colour variables that the canvas uses:
 * - paper: the background of the page; panel: that of the overview strip
 * - ink: text and messages; muted: secondary text; line: grid lines and hatching
 * - wrong: the red of violations, lost messages and unanswered operations
 * - accent: answered operations; shade: the grey background of a node's faults
 */
const CSS_COLOURS = /** @type {const} */ (
  ["paper", "panel", "ink", "muted", "line", "wrong", "accent", "shade"]);

/** @typedef {Record<(typeof CSS_COLOURS)[number], string>} Theme */

/** Returns the current values of CSS_COLOURS, which differ in light and dark mode. */
export function readTheme() {
  const style = getComputedStyle(document.documentElement);
  return /** @type {Theme} */ (Object.fromEntries(
    CSS_COLOURS.map((name) => [name, style.getPropertyValue(`--${name}`).trim()])));
}

/** @type {Map<string, CanvasPattern | null>} The results of stripes(), by "colour gap width". */
const patternCache = new Map();

/**
 * Returns a fill style of diagonal stripes, or the plain colour if the browser makes none.
 * @param {CanvasRenderingContext2D} context
 * @param {string} colour
 * @param {number} gap between stripes, in pixels
 * @param {number} width of a stripe, in pixels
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
