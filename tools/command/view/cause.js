/**
 * Draws the page's view of a failure: a sequence diagram of the steps that led to it, beside
 * cards (boxes) with facts (labelled values). A step is a node's handling of one input, a fault
 * or a client's operation. The cause is the step that first broke a rule of Raft; the failure is
 * the violated property, stall (time without progress) or missed expectation that followed.
 */

import { durationOf, secondsOf } from "view/axis";
import { contentOf } from "view/captions";
import { tag, termChip } from "view/chips";
import { describeInput } from "view/descriptions";
import { get, make } from "view/dom";
import { countedBy, indexesOf, inputOf, operationsOf } from "view/evidence";
import { barsOf, factList } from "view/facts";
import { logGrid } from "view/grid";
import { Sequence } from "view/sequence";
import { printedOf, statementOf, threadsOf } from "view/source";
import { faultNotes } from "view/spans";
import { headlineOf } from "view/summary";
import { trafficOf } from "view/traffic";

/** @typedef {import("view/evidence").Finding} Finding A cause or failure, with its facts. */
/** @typedef {import("view/grid").LogRow} LogRow One node's log in a card. */
/** @typedef {import("view/sequence").Row} Row One step in the sequence diagram. */

const MAX_STEPS = 17; /* The most steps in the sequence diagram. */
const MAX_FAULTS = 4; /* The most faults among those steps. */
const MAX_LOGS = 7; /* The most nodes whose logs one card shows. */

/** A card has this many pixels of padding, on both sides together. */
const PADDING = 30;

/* --- the steps ------------------------------------------------------------ */

/**
 * Returns the row at which the run failed. If `rows` has none, it appends one.
 * @param {Scene} scene
 * @param {Evidence} evidence
 * @param {Row[]} rows
 */
function failedRow({ explanation, recording }, evidence, rows) {
  const { violation, contract, run_steps, run_time_us } = explanation;
  const { facts, until_us } = evidence.failure;
  const [operation] = operationsOf(facts);
  const last = violation?.step ?? (contract ? run_steps : undefined);
  const found = [...rows].reverse().find(({ step }) => operation !== undefined
    ? step.operation?.client === operation.client && step.operation.called_us === operation.called_us
    : until_us === undefined && step.step === last && step.node > 0 &&
      (violation?.nodes.includes(step.node) ?? true));
  if (found !== undefined && found.tags.length === 0) {
    /* A new leader appends only after the failure, so that is left out. */
    found.step = found.step.about.includes("role") ? { ...found.step, about: ["role"] } : found.step;
    return found;
  }
  const caption = headlineOf(explanation, evidence).text;
  const time_us = Math.max(until_us ?? violation?.time_us ?? run_time_us,
    ...rows.map(({ step }) => step.time_us));
  const record = recording.stepRecords[run_steps] ?? -1;
  const node = violation?.nodes[0] ?? (contract && record >= 0 ? recording.run.records.node[record] : 0);
  const step = { step: run_steps, time_us, node: found?.step.node ?? node, violates: false,
    text: caption, about: [] };
  if (found === undefined && node > 0 && recording.run.records.node[record] === node) {
    rows.push({ step, number: 0, tags: [], caption: describeInput(recording, record) });
  }
  rows.push({ step, number: 0, tags: [], caption });
  return rows[rows.length - 1];
}

/**
 * Returns the time from which steps are shown: the last election before a stall, or 0.
 * @param {Scene} scene
 * @param {Evidence} evidence
 */
function beginningOf({ roleSpans }, { failure, cause }) {
  const stall_us = failure.from_us === undefined
    ? 0 : Math.min(failure.from_us, cause?.step.time_us ?? Infinity);
  return roleSpans.flat().reduce(
    (latest, { role, from_us }) =>
      (role === "leader" && from_us <= stall_us ? Math.max(latest, from_us) : latest), 0,
  );
}

/**
 * Returns the rows of the sequence diagram: the most important steps, by time.
 * @param {Scene} scene
 * @param {Evidence} evidence
 * @returns {Row[]}
 */
function rowsOf(scene, evidence) {
  const { steps, cause } = evidence;
  /** @type {Row[]} */
  const rows = steps.map((step, i) => ({ step: { ...step, made: [] }, number: i + 1, tags: [] }));
  if (cause !== null) {
    /* A step that changes nothing is described by what it fails to do. */
    const caption = `${cause.step.about}` === "violation" ? cause.headline : undefined;
    rows.splice(cause.line ?? 0, cause.line === undefined ? 0 : 1, {
      step: cause.step, number: (cause.line ?? -1) + 1, tags: ["cause"], caption,
    });
    rows.sort((a, b) => a.step.time_us - b.step.time_us);
  }
  failedRow(scene, evidence, rows).tags.push(scene.explanation.violation ? "violation" : "failure");
  /* Single messages are dropped first, then faults, the earliest of each first.
   * If no step is to blame for a violation, a fault is. Steps that the violation names go last. */
  const ofFault = cause === null && evidence.failure.until_us === undefined ? 3 : 1;
  /** @param {Row} row */
  const worth = ({ step, tags }) => tags.length > 0 ? 5 : step.named || step.operation ? 4
    : step.violates ? 3 : step.sent ? 0 : step.node === 0 ? ofFault : 2;
  const since_us = beginningOf(scene, evidence);
  /** @param {Step} step */
  const endOf = ({ about, time_us, until_us = Infinity }) => (about.includes("event") ? until_us : time_us);
  /* The logs show how the followers stand at the end. */
  const recent = rows
    .filter((row) => endOf(row.step) >= since_us || worth(row) > 2)
    .filter(({ step }) => !step.about.includes("state") || step.named || step.after?.role === "leader");
  const faults = recent.filter((row) => worth(row) === 1);
  const shown = recent.filter((row) => !faults.slice(0, -MAX_FAULTS).includes(row));
  const spare = [...shown].sort((a, b) => worth(a) - worth(b)).slice(0, -MAX_STEPS);
  return shown.filter((row) => !spare.includes(row));
}

/* --- the cards ------------------------------------------------------------ */

/**
 * Returns extra log rows for the step's node: the log that an append request implies and the
 * log before the step go `above` its row, and the log on its disk `below`.
 * @param {Scene} scene
 * @param {Step} step
 * @param {State} state The state of the step's node.
 * @returns {{above: LogRow[], below: LogRow[]}}
 */
function extraLogs(scene, { before, received, sent, about, violates }, state) {
  const { recording } = scene;
  /** @type {LogRow[]} */
  const above = [];
  if (violates && received?.kind === "append_request" &&
    (about.includes("log") || about.includes("commit"))) {
    const log = recording.entryAt(received.log, received.log_index + received.entries);
    const request = { ...state, log, disk: log, commit: received.commit };
    above.push({ state: request, name: `request from ${received.from}`, first: received.log_index });
  }
  if (before && about.includes("log") && before.log !== state.log &&
    (above.length > 0 || !recording.contains(state.log, before.log))) {
    above.push({ state: before, name: `${state.node} before` });
  }
  const disk = { state: { ...state, log: state.disk }, name: `disk of ${state.node}` };
  const differs = state.disk !== state.log && (sent?.granted || scene.explanation.contract);
  return { above, below: differs ? [disk] : [] };
}

/**
 * Returns a grid of the nodes' logs, or "" if the nodes hide their logs.
 * @param {Scene} scene
 * @param {Finding} finding
 * @param {number[]} marked The log indexes to highlight.
 * @param {Step} step The step of the finding.
 * @param {number} width The card's inner width in pixels, as in the functions below.
 */
function logsOf(scene, finding, marked, step, width) {
  const { recording } = scene;
  if (recording.run.hidesState) {
    return "";
  }
  const states = finding.nodes.flatMap((state) => state ?? []);
  const leaders = states.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term);
  const near = [step.node, step.received?.from, step.sent?.to, leaders[0]?.node,
    ...(scene.explanation.violation?.nodes ?? [])];
  /* If the cause shows logs, only the nodes that take part are shown below it. */
  const { cause, failure } = scene.evidence ?? {};
  const isBrief = finding === failure && indexesOf(cause?.facts ?? []).length > 0;
  const shown = [...states]
    .sort((a, b) => Number(near.includes(b.node)) - Number(near.includes(a.node)))
    .slice(0, isBrief ? new Set(near.filter(Boolean)).size : MAX_LOGS).sort((a, b) => a.node - b.node);
  const rows = shown.flatMap((state) => {
    if (state.node !== step.node) {
      const note = step.node === 0 ? faultNotes(recording, step.time_us, state.node).join("; ") : "";
      return [{ state, note: note || undefined }];
    }
    const { above, below } = extraLogs(scene, step, state);
    const snapshot = state.snapshot > 0 ? ` \u00b7 snapshot up to ${state.snapshot}` : "";
    const note = `commit index ${state.commit} \u00b7 applied ${state.applied}${snapshot}`;
    return [...above, { state, blamed: true, note }, ...below];
  });
  const own = states.find(({ node }) => node === step.node);
  const ruling = step.before ?? own ?? leaders[0] ?? states[0];
  const members = countedBy(finding.facts) ?? recording.membersOf(ruling?.log ?? 0);
  return logGrid(recording, rows, members, marked, width);
}

/**
 * Returns the log index that a step applied, snapshotted or appended, as a list of 0 or 1.
 * @param {Scene} scene
 * @param {Step} step
 */
function indexesOfStep({ recording }, step) {
  const { about, after, applies = 0, applies_from = 0, restores, writes_snapshot } = step;
  return [
    about.includes("apply") && applies > 0 ? applies_from + applies - 1 : 0,
    about.includes("snapshot") ? restores || writes_snapshot || 0 : 0,
    about.includes("log") && after ? recording.run.entries.index[after.log] : 0,
  ].filter((index) => index > 0).slice(0, 1);
}

/**
 * Returns the content of a card: client operations as bars, or else facts and logs.
 * @param {Scene} scene
 * @param {Finding} finding
 * @param {Step} step
 * @param {number} width
 * @param {boolean} hasLogs If true, a body about entries shows the logs.
 */
function bodyOf(scene, finding, step, width, hasLogs) {
  const { facts } = finding;
  const operations = operationsOf(facts);
  if (operations.length > 0) {
    return [barsOf(operations, facts[0].label, width)];
  }
  const named = indexesOf(facts);
  const marked = named.length > 0 || facts.length > 0 ? named : indexesOfStep(scene, step);
  const logs = hasLogs && marked.length > 0 ? logsOf(scene, finding, marked, step, width) : "";
  return [factList(facts), logs];
}

/**
 * Returns a card. `name` is its kind, and `where` is the text above its headline.
 * @param {Parameters<typeof tag>[0]} name
 * @param {string} where
 * @param {string} headline
 * @param {...(string | Node)} body
 */
function makeCard(name, where, headline, ...body) {
  const title = headline === "" ? "" : make("h2", headline);
  return make(`section.card.${name}`, make("div.where", tag(name), where), title, ...body);
}

/**
 * Returns the card of the step that broke a rule.
 * @param {Scene} scene
 * @param {NonNullable<Evidence["cause"]>} cause
 * @param {number} width
 */
function causeCard(scene, cause, width) {
  const { step, headline } = cause;
  const message = step.sent ?? inputOf(step);
  const way = message === undefined ? "" : make(
    "p.message", `${step.sent ? `sends to ${message.to}` : `gets from ${message.from}`}: ${contentOf(message)}, `,
    termChip(message.term),
    message.kind === "append_request"
      ? `, after entry ${message.log_index}, commit index ${message.commit}` : "",
  );
  return makeCard("cause", secondsOf(step.time_us), headline, way, statementOf(scene.diagnosis),
    ...bodyOf(scene, cause, step, width, true));
}

/**
 * Returns the card of the violation, stall or other failure.
 * @param {Scene} scene
 * @param {Evidence} evidence
 * @param {Row} row The row at which the run failed.
 * @param {number} width
 */
function failureCard(scene, evidence, { step }, width) {
  const { explanation } = scene;
  const { violation, contract } = explanation;
  const { failure, cause } = evidence;
  const name = violation ? "violation" : "failure";
  const headline = headlineOf(explanation, evidence).text;
  const what = violation
    ? `property: ${violation.property.replaceAll("_", " ")}`
    : secondsOf(step.time_us);
  const { from_us, until_us } = failure;
  if (from_us !== undefined && until_us !== undefined) {
    const tables = cause !== null ? [] : (failure.report ?? [])
      .filter((part) => part.name === "events" || part.name === "messages")
      .flatMap((part) => [make("p.way", part.title), make("pre.table", part.text.trimEnd())]);
    const span = `for ${durationOf(until_us - from_us)}, from ${secondsOf(from_us)}`;
    const hasLogs = cause === null || indexesOf(cause.facts).length === 0;
    return makeCard(
      name, violation ? `${what}; ${span}` : span, headline,
      cause === null && violation ? make("p.way", violation.text) : "", ...tables,
      factList(failure.facts), trafficOf(scene.recording, failure.facts, from_us, until_us),
      hasLogs ? logsOf(scene, failure, indexesOf(failure.facts),
        { ...step, node: 0, time_us: until_us - 1 }, width) : "",
    );
  }
  /* A fact that the cause shows is not shown again. */
  const shown = cause?.facts ?? [];
  /** @param {Fact} fact */
  const keyOf = (fact) => JSON.stringify({ ...fact, label: "" });
  const isShown = failure.facts.every((one) => shown.some((other) => keyOf(one) === keyOf(other)));
  /** @param {Finding} finding */
  const logs = ({ nodes }) => `${nodes.map((state) => state?.log)}`;
  const hasLogs = cause === null || indexesOf(shown).length === 0 || logs(cause) !== logs(failure);
  const body = isShown && cause !== null ? [] : bodyOf(scene, failure, step, width, hasLogs);
  return makeCard(name, what, body.length > 0 || contract ? headline : "",
    contract ? make("p.way", contract) : "", ...body);
}

/**
 * Draws the failure for the page's current width. A click on a step calls `choose`.
 * @param {Scene} scene
 * @param {Evidence} found The cause, the failure and the steps that led to it.
 * @param {(step: Step) => void} choose
 */
export function showCause(scene, found, choose) {
  /* A rule that only a check can see broken has the facts of that check. */
  const evidence = found.cause?.facts.length === 0
    ? { ...found, cause: { ...found.cause, facts: found.failure.facts } }
    : found;
  const rows = rowsOf(scene, evidence);
  const failed = rows.find(({ tags }) => tags.some((name) => name !== "cause")) ?? rows[0];
  const cards = get("cards");
  const width = cards.clientWidth - PADDING;
  const { cause } = evidence;
  const isUntraced = scene.diagnosis?.rule !== undefined && !scene.diagnosis.led_there;
  const source = cause === null && !isUntraced ? statementOf(scene.diagnosis) : "";
  cards.replaceChildren(
    cause === null ? source && make("section.card.cause", source) : causeCard(scene, cause, width),
    failureCard(scene, evidence, failed, width), threadsOf(scene.diagnosis), printedOf(scene.diagnosis),
  );
  new Sequence(get("sequence"), scene, rows).build(choose);
}
