/** The user's source: the guilty statement, and where threads are stuck. */

import { make } from "view/dom";

/**
 * @typedef {Object} Frame
 * @property {string} [file]
 * @property {number} [line]
 * @property {string} [function]
 * @property {string[]} [source]
 * @property {number} [source_from]
 */

/** @typedef {Frame & {text: string, callers?: Frame[]}} Location */
/** @typedef {Location & {decision?: Location}} Statement */
/** @typedef {Location & {what: string, nodes: number[], stuck: boolean, suspect: boolean, holder?: Location}} Thread */

/**
 * As in `raftsim help explain`.
 *
 * @typedef {Object} Diagnosis
 * @property {Statement & {what?: string, earlier?: Location, reply?: Statement, write?: Location, read?: Location}} [statement]
 * @property {Thread[]} [threads]
 * @property {{node: number, lines: string[]}[]} [printed]
 */

/** @param {Frame} frame */
function describeFrame(frame) {
  return `${frame.file}:${frame.line}${frame.function ? `, in ${frame.function}` : ""}`;
}

/**
 * A long line wraps below its own indentation, because its end may hold the defect.
 *
 * @param {number} number
 * @param {string} text
 * @param {string} look a class
 */
function lineOf(number, text, look) {
  const code = make("code", text.trimStart());
  code.style.paddingLeft = `min(${text.length - text.trimStart().length}ch, 40%)`;
  return make(`div.${look}`, make("i", `${number}`), code);
}

/**
 * @param {Frame} frame
 * @param {string} look of its own line
 */
function sourceOf({ line, source = [], source_from = 0 }, look) {
  const lines = source.map((text, i) =>
    lineOf(source_from + i, text, source_from + i === line ? look : "usual"));
  return lines.length > 0 ? make("div.lines", ...lines) : "";
}

/**
 * @param {string} intro
 * @param {Location} location
 * @param {"guilty" | "related" | "held-up" | "usual"} look of its own line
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
 * @param {Thread} thread
 * @param {boolean} isAnyStuck then an exception, such as a timeout, may only follow from that
 */
function threadOf(thread, isAnyStuck) {
  const { what, nodes, stuck, suspect, text, holder } = thread;
  const does = what === "catch" ? "keeps catching " : stuck ? "is stuck: it " : "";
  const intro = `On node${nodes.length > 1 ? "s" : ""} ${nodes.join(", ")}, a thread ${does}${text}`;
  const isBlocked = stuck ? holder?.file !== undefined : isAnyStuck;
  return locationOf(intro, thread, !suspect ? "usual" : isBlocked ? "held-up" : "guilty");
}

/**
 * Threads whose locks are held at the same location form one group, which ends with that location.
 *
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
 * Returns the guilty statement, or nothing.
 *
 * @param {Diagnosis} [diagnosis]
 */
export function statementOf(diagnosis) {
  const statement = diagnosis?.statement;
  if (statement === undefined) {
    return "";
  }
  const { what, earlier, decision, reply, write, read } = statement;
  const others = [earlier, decision, reply, reply?.decision, write, read].flatMap(
    (location) => location === undefined ? [] : [locationOf(location.text, location, "related")]);
  const look = what === "answer" ? "related" : "guilty";
  return make("div", locationOf(statement.text, statement, look), ...others);
}

/**
 * Returns the threads, or nothing. Those that wait as usual are folded away.
 *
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
 * Returns the last lines that the nodes have printed, or nothing.
 *
 * @param {Diagnosis} [diagnosis]
 */
export function printedOf(diagnosis) {
  const blocks = (diagnosis?.printed ?? []).map(({ node, lines }) => make(
    "div.location", make("p", `Node ${node} printed last:`),
    make("div.lines", ...lines.map((line) => make("div", make("code", line)))),
  ));
  return blocks.length === 0 ? "" : make("section.card", make("h2", "The last lines"), ...blocks);
}
