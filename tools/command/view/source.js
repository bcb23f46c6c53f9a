/**
 * Renders the diagnosis of a failure in the source of the tested Raft: the statement that is
 * blamed for it ("guilty"), where threads are stuck, and the nodes' last output.
 */

import { make } from "view/dom";

/**
 * @typedef {Object} Frame A stack frame. Any field may be unknown.
 * @property {string} [file]
 * @property {number} [line]
 * @property {string} [function]
 * @property {string[]} [source] The source lines around `line`.
 * @property {number} [source_from] The line number of the first line in `source`.
 */

/**
 * @typedef {Frame & {text: string, callers?: Frame[]}} Location `text` says what happened there.
 * @typedef {Location & {decision?: Location}} Statement A statement of the tested Raft;
 *   `decision` is where the last boolean function that it called returned.
 * @typedef {Location & {what: string, nodes: number[], stuck: boolean, suspect: boolean,
 *   holder?: Location}} Thread
 *   The threads of these `nodes` that do `what` at one line: "wait", "catch" or "panic". `stuck`:
 *   they waited too long for a lock, whose owner is at `holder`. `suspect`: they are stuck, have
 *   panicked, or catch an error that is not the network's.
 */

/**
 * Where in the source a failure arose, as 'raftsim explain --json' prints it.
 * @typedef {Object} Diagnosis
 * @property {Statement & {what?: string, earlier?: Location, reply?: Statement, write?: Location,
 *   read?: Location, harm?: Location, symptom?: boolean}} [statement]
 *   The guilty statement. `what` is the kind of state change that it made; `earlier` is a previous
 *   apply, or the return before a response; `reply` is where a reply that it miscounted was made;
 *   `write` and `read` are where a change that a restart lost went to disk, and was read back.
 *   `harm` is where the node relied on its mistake. A `symptom` may only show the harm of one.
 * @property {string} [rule] The name of the rule that the statement's step broke.
 * @property {boolean} [led_there] Whether the failure was traced back to that step.
 * @property {string} [doubt] Why the adapter may be the cause.
 * @property {string} [hint] How to get a line that is missing.
 * @property {Thread[]} [threads] What the nodes' threads were doing at the end.
 * @property {{node: number, program?: number, ends_at_finding?: boolean, lines: string[],
 *   steps?: number[]}[]} [printed] The last lines of output of each client program and node.
 */

/** @param {Frame} frame Is returned as "FILE:LINE, in FUNCTION". */
function describeFrame(frame) {
  return `${frame.file}${frame.line ? `:${frame.line}` : ""}${frame.function ? `, in ${frame.function}` : ""}`;
}

/**
 * Renders a numbered source line. A long one wraps, because its end may hold the defect.
 * @param {number} number
 * @param {string} text
 * @param {string} look A CSS class.
 */
function lineOf(number, text, look) {
  const code = make("code", text.trimStart());
  code.style.paddingLeft = `min(${text.length - text.trimStart().length}ch, 40%)`;
  return make(`div.${look}`, make("i", `${number}`), code);
}

/**
 * Renders the source lines around a frame's line, or returns "" if there are none.
 * @param {Frame} frame
 * @param {string} look The CSS class of the frame's line.
 */
function sourceOf({ line, source = [], source_from = 0 }, look) {
  const lines = source.map((text, i) =>
    lineOf(source_from + i, text, source_from + i === line ? look : "usual"));
  return lines.length > 0 ? make("div.lines", ...lines) : "";
}

/**
 * Renders the sentence `intro`, followed by a location's source and its callers.
 * @param {string} intro
 * @param {Location} location
 * @param {"guilty" | "related" | "held-up" | "usual"} look The CSS class of the location's line.
 */
function locationOf(intro, location, look) {
  const { file, callers = [] } = location;
  if (file === undefined) {
    return make("div.location", make("p", `${intro}.`));
  }
  return make(
    "div.location", make("p", `${intro}:`), make("b", describeFrame(location)), sourceOf(location, look),
    ...(look === "usual" ? [] : callers).flatMap(
      (caller) => [make("small", `called from ${describeFrame(caller)}`), sourceOf(caller, "usual")]),
  );
}

/**
 * Renders what a thread is doing, and where.
 * @param {Thread} thread
 * @param {boolean} isAnyStuck If true, a thread that is not stuck is shown as a victim, not guilty.
 */
function threadOf(thread, isAnyStuck) {
  const { what, nodes, stuck, suspect, text, holder } = thread;
  const does = what === "catch" ? "keeps catching " : stuck ? "is stuck: it " : "";
  const intro = `On node${nodes.length > 1 ? "s" : ""} ${nodes.join(", ")}, a thread ${does}${text}`;
  const isBlocked = stuck ? holder?.file !== undefined : isAnyStuck;
  return locationOf(intro, thread, !suspect ? "usual" : isBlocked ? "held-up" : "guilty");
}

/**
 * Renders suspect threads, grouped by the location of the thread that holds their lock.
 * @param {Thread[]} suspects
 */
function groupsOf(suspects) {
  /** @type {Map<string | Thread, Thread[]>} */
  const groups = new Map();
  for (const thread of suspects) {
    const key = thread.holder === undefined ? thread : JSON.stringify(thread.holder);
    groups.set(key, [...(groups.get(key) ?? []), thread]);
  }
  const isAnyStuck = suspects.some(({ stuck }) => stuck);
  return [...groups.values()].map((threads) => {
    const { holder } = threads[0];
    const intro = `${threads.length > 1 ? "For each of these, the" : "The"} thread that holds the lock`;
    return make("div.threads", ...threads.map((thread) => threadOf(thread, isAnyStuck)),
      holder === undefined ? "" : locationOf(`${intro} ${holder.text || "is here"}`, holder, "guilty"));
  });
}

/**
 * Renders the guilty statement and related locations, or returns "" if there is none.
 * @param {Diagnosis} [diagnosis]
 */
export function statementOf(diagnosis) {
  const statement = diagnosis?.statement;
  const doubt = diagnosis?.doubt === undefined ? "" : make("p", diagnosis.doubt);
  if (statement === undefined) {
    return doubt;
  }
  const { what, symptom, earlier, decision, harm, reply, write, read } = statement;
  const others = [earlier, decision, harm, reply, reply?.decision, write, read].flatMap(
    (location) => location === undefined ? [] : [locationOf(location.text, location, "related")]);
  const look = symptom || what === "answer" ? "related" : "guilty";
  return make("div", doubt, locationOf(statement.text, statement, look), ...others,
    diagnosis?.hint === undefined ? "" : make("p", diagnosis.hint));
}

/**
 * Renders the threads, or returns "". Threads that are not suspect are collapsed.
 * @param {Diagnosis} [diagnosis]
 */
export function threadsOf(diagnosis) {
  const threads = diagnosis?.threads ?? [];
  const suspects = threads.filter(({ suspect }) => suspect);
  const others = threads.filter((thread) => !suspects.includes(thread));
  const title = make("summary", `Where the ${suspects.length > 0 ? "other " : ""}threads wait`);
  return threads.length === 0 ? "" : make(
    "section.card", make("h2", "The threads at the end"), ...groupsOf(suspects),
    others.length > 0 ? make("details", title, ...others.map((thread) => threadOf(thread, false))) : "",
  );
}

/**
 * Renders the last lines that the nodes printed, or returns "".
 * @param {Diagnosis} [diagnosis]
 */
export function printedOf(diagnosis) {
  const blocks = (diagnosis?.printed ?? []).map(({ node, program, ends_at_finding, lines, steps }) => make(
    "div.location",
    make("p", program ? `Client program ${program}` : `Node ${node}`,
      ends_at_finding ? " printed up to the finding:" : " printed last:"),
    make("div.lines", ...lines.map((line, i) => make("div", make("code", steps ? `step ${steps[i]}: ${line}` : line)))),
  ));
  return blocks.length === 0 ? "" : make("section.card", make("h2", "The last lines"), ...blocks);
}
