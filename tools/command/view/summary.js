/**
 * Makes the page's headline, which says how the run ended, and chooses the part of the timeline
 * that is shown first. The explanation lists the steps (a node handles one input, or a fault
 * occurs) that led to a failure. A mark is one such step, and a record is a row of the run.
 */

import { Axis, secondsOf } from "view/axis";
import { get } from "view/dom";

/** @typedef {import("view/records").Explanation} Explanation */

/** The fallback headline for a node that misused its interface to the simulator. */
const CONTRACT_HEADLINE = "A node broke its contract with the simulator";

/** The width that each step of the explanation gets when the timeline opens. */
const PIXELS_PER_STEP = 66;

/**
 * Returns the record that a line of the explanation is about.
 * @param {Recording} recording
 * @param {{step: number, time_us: number, node: number | null}} line
 */
export function recordOf(recording, line) {
  const { records } = recording.run;
  const last = recording.recordAt(line.time_us);
  if (!line.node) {
    return Math.max(last, 0);
  }
  const own = recording.stepRecords[line.step] ?? -1;
  if (own >= 0 && records.node[own] === line.node && records.time_us[own] === line.time_us) {
    return own;
  }
  return Math.max(recording.stateAt(line.node, last), 0);
}

/**
 * Returns a mark for each step of the explanation.
 * @param {Recording} recording
 * @param {Explanation} explanation
 * @returns {Mark[]}
 */
export function marksOf(recording, explanation) {
  return (explanation.steps ?? []).map((line, i) =>
    ({ ...line, number: i + 1, record: recordOf(recording, line), node: line.node ?? 0 }));
}

/**
 * Returns the scenario's unmet expectations. Scripted faults that never ran come first, because
 * they may have caused the rest.
 * @param {Explanation} explanation
 */
export function unmetOf({ unmet = [] }) {
  const isStep = unmet.map(({ pointer }) => pointer.startsWith("/faults/"));
  return [...unmet.filter((_, i) => isStep[i]), ...unmet.filter((_, i) => !isStep[i])];
}

/**
 * Returns how the run ended, in one line of `text`; `good` if it went as expected.
 * @param {Explanation} explanation
 * @param {Evidence} [evidence]
 * @returns {{good: boolean, text: string}}
 */
export function headlineOf(explanation, evidence) {
  const { violation, contract, verdict, run_steps: steps, run_time_us: end_us } = explanation;
  const [first] = unmetOf(explanation);
  if (violation) {
    return { good: false, text: violation.headline };
  }
  if (contract) {
    return { good: false, text: evidence?.cause?.headline ?? explanation.headline ?? CONTRACT_HEADLINE };
  }
  if (first !== undefined) {
    const cause = evidence?.failure.until_us === undefined ? evidence?.cause : null;
    return { good: false, text: cause?.headline ?? first.text[0].toUpperCase() + first.text.slice(1) };
  }
  const good = verdict === "as_expected";
  const ending = good ? "went as expected" : "was stopped";
  return { good, text: `The run ${ending}: ${steps.toLocaleString("en")} steps in ${secondsOf(end_us)}` };
}

/**
 * Shows `text` as the page's headline, in the largest font at which it fits one line.
 * @param {string} text
 * @param {string} look A CSS class.
 */
export function showHeadline(text, look) {
  const title = get("sentence");
  title.textContent = text;
  title.title = text;
  title.className = look;
  for (let size = 20; size >= 11; size--) {
    title.style.fontSize = `${size}px`;
    title.style.fontWeight = size < 16 ? "400" : "";
    if (title.scrollWidth <= title.clientWidth) {
      break;
    }
  }
}

/**
 * Returns the time axis: stretched to give each mark room, or linear if there are no marks.
 * @param {Recording} recording
 * @param {Mark[]} marks
 */
export function axisOf(recording, marks) {
  const { from_us, end_us } = recording.run;
  return marks.length === 0
    ? Axis.even(end_us, from_us)
    : Axis.folded(marks.map((mark) => mark.time_us), end_us, from_us);
}

/**
 * Zooms `window` to as many of the last marks as fit, or to the whole run if there are none.
 * @param {import("view/axis").Window} window
 * @param {Mark[]} marks
 */
export function frameNarrative(window, marks) {
  const { axis } = window;
  if (marks.length === 0) {
    window.show(0, axis.end);
    return;
  }
  const first = axis.positionOf(marks[0].time_us);
  const last = axis.positionOf(marks[marks.length - 1].time_us);
  if (!axis.folded) {
    const room = Math.max((last - first) * 0.1, 100);
    window.show(first - room, last + room * 2);
    return;
  }
  const units = window.width / PIXELS_PER_STEP;
  const end = last + 2;
  window.show(Math.max(end - units, first - 0.7), end);
}

/**
 * Returns a sentence on which part of the run the page has, or "" if it has all of it.
 * @param {Run} run
 */
export function omissionOf({ from_us, end_us, whole_us }) {
  return from_us > 0 || end_us < whole_us
    ? `Only ${secondsOf(from_us)} to ${secondsOf(end_us)} of ${secondsOf(whole_us)} are shown: ` +
      "a page with all would be too large. "
    : "";
}
