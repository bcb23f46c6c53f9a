/**
 * Writes the captions of the steps (inputs to nodes, faults, client operations) that led to a
 * failure. A `Part` is a text or DOM element, and `before` and `after` are the node's states.
 */

import { range, termChip } from "view/chips";

/**
 * The name of each kind of Raft message. A response has two: [if refused, if granted].
 * @type {Record<string, string[]>}
 */
const MESSAGE_NAMES = {
  pre_vote_request: ["pre-vote request"],
  pre_vote_response: ["refusal of a pre-vote", "pre-vote"],
  vote_request: ["vote request"],
  vote_response: ["refusal of a vote", "vote"],
  append_response: ["rejection", "acknowledgement"],
  install_request: ["snapshot"],
  install_response: ["request for more of a snapshot", "acknowledgement"],
  timeout_now: ["order to campaign"],
  read_request: ["forwarded read"],
  read_response: ["refusal of a read", "confirmation of a read"],
};

/** @type {Record<string, string>} The caption for each input that is not a message. */
const INPUT_PHRASES = {
  timer: "its timer fires",
  written: "finishes a write",
  proposal: "gets a command",
  session: "is asked for a session",
  change: "is asked to change the members",
  transfer: "is asked to transfer its leadership",
  start: "starts",
};

/**
 * Returns a message's name for captions, such as "heartbeat".
 * @param {Pick<Message, "kind" | "granted" | "entries">} message
 */
export function nameOf({ kind, granted, entries }) {
  if (kind === "append_request") {
    return entries > 0 ? "entries" : "heartbeat";
  }
  const names = MESSAGE_NAMES[kind] ?? ["message"];
  return names[granted ? names.length - 1 : 0];
}

/**
 * Returns a message's name with its log indexes, such as "acknowledgement up to 5".
 * @param {Message} message
 */
export function contentOf(message) {
  const { kind, entries, log_index: index, granted, match } = message;
  if (kind === "append_request" && entries > 0) {
    return `${entries > 1 ? "entries" : "entry"} ${range(index + 1, index + entries)}`;
  }
  const end = kind === "install_request" ? index : granted ? match : 0;
  return end > 0 ? `${nameOf(message)} up to ${end}` : nameOf(message);
}

/**
 * Returns a stored value as text.
 * @param {string | null | undefined} value
 */
const describeValue = (value) => value ?? "no value";

/**
 * Describes a client's operation and its result, such as "read v2".
 * @param {Operation} operation
 */
export function describeOperation({ kind, value, expected, seen, succeeded, answered_us }) {
  const change = `${describeValue(expected)} \u2192 ${describeValue(value)}`;
  if (kind === "write" && (value ?? null) === null) {
    return answered_us === undefined ? "tries to delete" : "deleted";
  }
  if (answered_us === undefined) {
    return kind === "compare_and_set" ? `tries ${change}` : `tries to ${kind} ${value ?? ""}`;
  }
  if (kind !== "compare_and_set") {
    const verb = { read: "read", write: "wrote", append: "appended" }[kind];
    return `${verb} ${describeValue(kind === "read" ? seen : value)}`;
  }
  const saw = seen === undefined ? "" : `, saw ${describeValue(seen)}`;
  return succeeded ? `changed ${change}` : `failed ${change}${saw}`;
}

/**
 * Describes a change of role or term, such as "campaigns in term 3".
 * @param {State} before
 * @param {State} after
 * @returns {Part[]}
 */
function describeRoleChange(before, after) {
  const text = {
    leader: "becomes leader of ",
    candidate: "campaigns in ",
    "pre-candidate": "asks for pre-votes, in ",
  }[after.role];
  return [text ?? (before.role === "leader" ? "steps down, in " : "adopts "), termChip(after.term)];
}

/**
 * Describes a configuration entry, such as " (voters 1 2)".
 * @param {Recording} recording
 * @param {number} entry Its index in `recording.run.entries`.
 */
function describeConfiguration(recording, entry) {
  const { voters, old_voters: old, learners } = recording.membersOf(entry);
  const former = recording.membersOf(recording.run.entries.parent[entry]);
  const text = old.length > 0 ? `joint: ${old.join(" ")} \u2192 ${voters.join(" ")}`
    : former.old_voters.length === 0 && `${former.voters}` === `${voters}`
      ? `learners ${learners.join(" ") || "none"}`
      : `voters ${voters.join(" ")}`;
  return ` (${text.length < 30 ? text.replaceAll(" ", "\u00a0") : text})`;
}

/**
 * Describes how a step changed the node's log, or its input if the log is unchanged.
 * @param {Recording} recording
 * @param {Step} step
 * @param {State} before
 * @param {State} after
 * @returns {Part[]}
 */
function describeLogChange(recording, step, before, after) {
  const { index, term, kind } = recording.run.entries;
  const shared = recording.commonLength(before.log, after.log);
  const [had, has] = [index[before.log], index[after.log]];
  if (has === shared) {
    return had > shared ? [`deletes ${range(shared + 1, had)}`] : describeInput(step);
  }
  const entry = step.entry || after.log;
  const leads = after.role === "leader" || before.role === "leader" && before.term === after.term;
  const adds = leads ? "appends" : "stores";
  const verb = had > shared ? `replaces ${range(shared + 1, had)}, ${adds}` : adds;
  const first = step.entry && !step.violates ? index[entry] : shared + 1;
  const change = kind[entry] === recording.CONFIGURATION && leads ? describeConfiguration(recording, entry) : "";
  return [`${verb} ${range(first, index[entry])} of `, termChip(term[entry]), change];
}

/**
 * Describes a change of the commit index.
 * @param {Recording} recording
 * @param {State} before
 * @param {State} after
 * @returns {Part[]}
 */
function describeCommit(recording, before, after) {
  if (after.commit < before.commit) {
    return [`lowers its commit index to ${after.commit}`];
  }
  const entry = recording.entryAt(after.log, after.commit);
  const verb = after.role === "leader" || before.role === "leader" ? "commits" : "marks committed";
  const term = entry > 0 ? [" of ", termChip(recording.run.entries.term[entry])] : [];
  return [`${verb} ${after.commit}`, ...term];
}

/**
 * Describes the message or other input that the node got.
 * @param {Step} step
 * @returns {Part[]}
 */
function describeInput({ received, input = "" }) {
  return received === undefined
    ? [INPUT_PHRASES[input] ?? `gets a request: ${input}`]
    : [`gets ${contentOf(received)} of `, termChip(received.term)];
}

/**
 * Describes the snapshot that a step writes or restores.
 * @param {Step} step
 */
function describeSnapshot({ writes_snapshot: writes, restores, received }) {
  const verb = received === undefined ? "takes" : "writes";
  return writes ? `${verb} a snapshot up to ${writes}` : `restores the state after ${restores}`;
}

/**
 * Returns a function for each kind of fact in `step.about`, which words that fact.
 * @param {Recording} recording
 * @param {Step} step
 * @param {State} after
 * @returns {Record<string, () => Part[]>}
 */
function phrasesOf(recording, step, after) {
  const before = step.before ?? after;
  const { sent, client, applies = 0, applies_from: from = 0 } = step;
  const last = recording.run.entries.index[after.log];
  const read = `${step.lease ? "lease " : ""}read`;
  return {
    start: () => [step.before ? "restarts in " : "starts in ", termChip(after.term),
      ` with its log up to ${last}`],
    crash: () => ["crashes"],
    role: () => describeRoleChange(before, after),
    vote: () => after.vote > 0
      ? [`votes for ${after.vote} in `, termChip(after.term)]
      : ["has no vote in ", termChip(after.term)],
    log: () => describeLogChange(recording, step, before, after),
    commit: () => describeCommit(recording, before, after),
    apply: () => applies > 0
      ? [`applies ${range(from, from + applies - 1)}`]
      : [`restores the state after ${step.restores}`],
    snapshot: () => [describeSnapshot(step)],
    question: () => [`gets a ${read} of client ${client}`],
    answer: () => [`answers client ${client}'s ${read} as ${after.role}`],
    violation: () => describeInput(step),
    message: () => (sent ? [`sends ${sent.to}: ${contentOf(sent)}, `, termChip(sent.term)] : []),
    state: () => [`${after.role} in `, termChip(after.term),
      `, log ${last}, committed ${after.commit}`],
  };
}

/**
 * Returns "network split: 1 3 | 2 4, until 0.121 s", if the step cuts links between nodes.
 * @param {Recording} recording
 * @param {Step} step
 */
function describeCuts(recording, { cuts = [], until_us }) {
  const end = until_us === undefined ? "" : `, until ${(until_us / 1e6).toFixed(3)} s`;
  const cut = new Set(cuts.map((link) => `${link}`));
  const nodes = recording.nodeIds;
  const reached = nodes.map((from) => nodes.filter((to) => !cut.has(`${from},${to}`)));
  const sides = [...new Set(reached.map((side) => side.join(" ")))];
  if (sides.join(" ").split(" ").length === nodes.length) {
    return sides.length === 1 ? undefined : `network split: ${sides.join(" | ")}${end}`;
  }
  const links = nodes.flatMap((from) => nodes.filter((to) => cut.has(`${from},${to}`)).flatMap((to) =>
    !cut.has(`${to},${from}`) ? [`${from}\u2192${to}`] : from < to ? [`${from}\u2194${to}`] : []));
  return `links cut: ${links.length > 8 ? `${links.length} in all` : links.join(", ")}${end}`;
}

/**
 * Returns the caption of a step, as texts and elements.
 * @param {Recording} recording
 * @param {Step} step
 * @returns {Part[]}
 */
export function captionOf(recording, step) {
  const { operation, after, about } = step;
  if (operation !== undefined) {
    return [`client ${operation.client} ${describeOperation(operation)}`];
  }
  if (!after || recording.run.hidesState) {
    return [describeCuts(recording, step) ?? step.caption ?? step.text];
  }
  if (about.length === 0) {
    /* For a stall, only the elections that failed are shown. */
    const lost = after.role.endsWith("candidate") ? ", and loses" : "";
    return [...describeRoleChange(step.before ?? after, after), lost];
  }
  const phrases = phrasesOf(recording, step, after);
  const sides = about.filter((side) =>
    about.length === 1 || (side !== "violation" && side !== "apply"));
  /* A leader that commits and appends in one step commits first. */
  const commitsFirst = sides.includes("commit") && step.received?.granted;
  const order = commitsFirst ? ["commit", ...sides.filter((side) => side !== "commit")] : sides;
  return order.flatMap((side, i) => [i > 0 ? "; " : "", ...(phrases[side]?.() ?? [])]);
}
