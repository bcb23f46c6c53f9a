/** How the page opens: with a sentence that says how the run ended, at that moment. */

import { Axis, secondsOf } from "view/axis";

/** @typedef {import("view/past").Past} Past */
/** @typedef {import("view/records").Explanation} Explanation */
/** @typedef {import("view/scene").Mark} Mark */

/** So much room the steps of a story get at first, in pixels. */
const ROOM_OF_STEP = 66;

/**
 * The record that a line of the story is about.
 *
 * @param {Past} past
 * @param {import("view/records").StoryLine} line
 */
function recordOf(past, line) {
  const { records } = past.run;
  const last = past.recordAt(line.time_us);
  if (line.node === null) {
    return last;
  }
  const own = past.stepRecords[line.step] ?? -1;
  if (own >= 0 && records.node[own] === line.node && records.time_us[own] === line.time_us) {
    return own;
  }
  return Math.max(past.stateAt(line.node, last), 0);
}

/**
 * @param {Past} past
 * @param {Explanation} explanation
 * @returns {Mark[]}
 */
export function marksOf(past, explanation) {
  return (explanation.steps ?? []).map((line, i) => ({
    number: i + 1,
    record: recordOf(past, line),
    time_us: line.time_us,
    node: line.node ?? 0,
    breach: line.breach,
    text: line.text,
  }));
}

/**
 * What was missed: steps that never happened come first, because what follows may come
 * from them.
 *
 * @param {Explanation} explanation
 */
export function unmetOf({ unmet = [] }) {
  const isStep = unmet.map(({ pointer }) => pointer.startsWith("/faults/"));
  return [...unmet.filter((_, i) => isStep[i]), ...unmet.filter((_, i) => !isStep[i])];
}

/**
 * @param {Explanation} explanation
 * @returns {{good: boolean, text: string}}
 */
export function sentenceOf(explanation)
{
    const {violation, contract, in_the_way : inTheWay} = explanation;
    const way = inTheWay ? ` In the way: ${inTheWay}` : "";
    if (violation) {
        return {good : false, text : `${violation.text}${way}`};
    }
    if (contract) {
        return {
            good : false,
            text : `The node broke its contract: ${contract}`
        };
    }
    const [first] = unmetOf(explanation);
    if (first !== undefined) {
        const more = first.in_the_way ? `, because ${first.in_the_way}` : "";
        return {good : false, text : `${first.pointer}: ${first.text}${more}`};
    }
    const {run_steps : steps, run_time_us : end_us} = explanation;
    const words = explanation.verdict === "as_expected" ? "went as expected"
                                                        : "was stopped";
    return {
        good : explanation.verdict === "as_expected",
        text : `The run ${words}: ${steps.toLocaleString("en")} steps in ${
            secondsOf(end_us)}.`,
    };
}

/**
 * The axis on which a story is seen at once, or that of the whole run without one.
 *
 * @param {Past} past
 * @param {Mark[]} marks
 */
export function axisOf(past, marks) {
  const { from_us, end_us } = past.run;
  return marks.length === 0
    ? Axis.even(end_us, from_us)
    : Axis.folded(marks.map((mark) => mark.time_us), end_us, from_us);
}

/**
 * Shows the last steps of the story, as many as have room; the whole run without one.
 *
 * @param {import("view/axis").Window} window
 * @param {Mark[]} marks
 */
export function showStory(window, marks) {
  const { axis } = window;
  if (marks.length === 0) {
    window.show(0, axis.end);
    return;
  }
  const first = axis.placeOf(marks[0].time_us);
  const last = axis.placeOf(marks[marks.length - 1].time_us);
  if (!axis.folded) {
    const room = Math.max((last - first) * 0.1, 100);
    window.show(first - room, last + room * 2);
    return;
  }
  const units = window.width / ROOM_OF_STEP;
  const end = last + 2;
  window.show(Math.max(end - units, first - 0.7), end);
}

/**
 * What the page leaves out; "" if it shows the whole run.
 *
 * @param {import("view/records").Run} run
 */
export function omissionOf({ from_us, end_us, whole_us }) {
  return from_us > 0 || end_us < whole_us
    ? `Only ${secondsOf(from_us)} to ${secondsOf(end_us)} of ${secondsOf(whole_us)} are shown: ` +
      "a page with all would be too large. "
    : "";
}
