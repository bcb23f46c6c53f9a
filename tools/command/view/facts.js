/**
 * Draws the facts of a failure, which are the labelled values that a failed check is about:
 * entries, terms, client operations, and tallies (which nodes count toward a quorum).
 */

import { durationOf } from "view/axis";
import { describeOperation } from "view/captions";
import { nodeChip, termChip, tint } from "view/chips";
import { make } from "view/dom";

/** @type {Record<string, string>} The end of a read's caption, by how the read was served. */
const READ_PATH_TEXTS = { lease: ", by lease", follower: ", a follower", read_index: ", by ReadIndex" };

/**
 * Returns a row of node labels, with a column for each node of `all` so that rows align.
 * @param {number[]} all The ids of the nodes that any fact mentions, ascending.
 * @param {(node: number) => string | undefined} lookOf A CSS class, or undefined for a gap.
 */
function nodeRow(all, lookOf) {
  return make("span.nodes", ...all.map((node) => {
    const look = lookOf(node);
    return look === undefined ? make("span.node.absent") : nodeChip(node, look);
  }));
}

/**
 * Returns a table of the nodes that count toward each quorum, and whether they suffice.
 * @param {Members & {nodes: number[], shares: Share[]}} tally `shares`: a count per set of voters.
 * @param {number[]} all The nodes that get a column.
 */
function tallyOf(tally, all) {
  const { nodes, shares, witnesses, learners } = tally;
  /** @param {number[]} group */
  const marks = (group) => nodeRow(all, (node) =>
    !group.includes(node) ? undefined : `${nodes.includes(node) ? "yes" : "no"}${witnesses.includes(node) ? ".witness" : ""}`);
  const rows = shares.flatMap(({ voters, count, needed }, i) => {
    const name = shares.length === 1 ? "voters" : ["new voters", "old voters"][i];
    const verdict = count >= needed
      ? make("span.enough", `\u2713 ${count} of ${voters.length}`)
      : make("span.few", `\u2715 ${count} of ${voters.length}, needs ${needed}`);
    return [make("small", name), make("span.counted", marks(voters), verdict)];
  });
  const voters = [...tally.voters, ...tally.old_voters];
  const others = nodes.filter((node) => !voters.includes(node));
  if (others.length > 0) {
    const name = others.every((node) => learners.includes(node)) ? "learners" : "non-voters";
    rows.push(make("small", name), make("span.counted", marks(others), make("small", "do not count")));
  }
  const note = witnesses.length > 0 ? [make("span"), make("small", "a square is a witness")] : [];
  return make("div.groups", ...rows, ...note);
}

/**
 * Returns a table of a configuration, with a row for each kind of member.
 * @param {Members} members
 * @param {number[]} all The nodes that get a column.
 * @param {Members} [other] A configuration from which differences are marked.
 */
function membersOf(members, all, other) {
  /** @type {[keyof Members, string][]} */
  const groups = [
    ["voters", "voters"], ["old_voters", "old voters"], ["learners", "learners"],
    ["witnesses", "witnesses"],
  ];
  return make("div.groups", ...groups.flatMap(([key, name]) => {
    const [own, others] = [members[key], (other ?? members)[key]];
    /* Leaving or entering a joint configuration is not a difference by
     * itself. */
    const base = key !== "old_voters" || own.length * others.length > 0 ? others
      : own.length > 0 ? other?.voters ?? own : own;
    const row = nodeRow(all, (node) => own.includes(node)
      ? base.includes(node) ? "plain" : "added"
      : base.includes(node) ? "removed" : undefined);
    return own.length + base.length > 0 ? [make("small", name), row] : [];
  }));
}

/**
 * Returns the elements that show a fact's value.
 * @param {Fact} fact
 * @param {Fact[]} facts All facts that are shown together with it.
 * @returns {Part[]}
 */
function valueOf(fact, facts) {
  const sets = facts.flatMap((one) => (one.kind === "members" || one.kind === "tally" ? [one] : []));
  const all = [...new Set(sets.flatMap((one) =>
    [...one.nodes, ...one.voters, ...one.old_voters, ...one.learners]))].sort((a, b) => a - b);
  switch (fact.kind) {
  case "entry":
    return fact.index === 0 ? [make("b", "no entry")]
      : [make("b", `entry ${fact.index}`),
        ...(fact.term > 0 ? [" of ", termChip(fact.term)] : [])];
  case "no_entry":
    return [make("b", `no entry ${fact.index}`)];
  case "term":
    return [termChip(fact.number)];
  case "number":
    return [make("b", fact.number.toLocaleString("en"))];
  case "duration": {
    const longest = Math.max(1, ...facts.map((one) => (one.kind === "duration" ? one.number : 0)));
    const bar = make("span.span");
    bar.style.width = `${(60 * fact.number) / longest}%`;
    return [bar, make("b", durationOf(fact.number))];
  }
  case "words":
    return [make("b", fact.words)];
  case "hard_state":
    return [termChip(fact.term),
      make("b", fact.vote > 0 ? ` vote for ${fact.vote}` : " no vote")];
  case "nodes":
    return [make("span.nodes", ...fact.nodes.map((node) => nodeChip(node)))];
  case "members":
    return [membersOf(fact, all, fact === sets[0] ? sets[1] : undefined)];
  case "tally":
    return [tallyOf(fact, all)];
  case "operation":
    return [];
  }
}

/**
 * Returns a <dl> with the label and value of each fact, except client operations.
 * @param {Fact[]} facts
 */
export function factList(facts) {
  return make("dl.facts", ...facts.flatMap((fact, i) => {
    const look = `${fact.kind}-row${i === 0 ? ".first" : ""}`;
    return fact.kind === "operation"
      ? []
      : [make(`dt.${look}`, fact.label), make(`dd.${look}`, ...valueOf(fact, facts))];
  }));
}

/**
 * Returns where each operation's bar begins and ends, as fractions of the width. Only the order
 * counts, so time is not to scale. An answer comes before a call of the same microsecond.
 * @param {Operation[]} operations
 * @returns {{from: number, to: number}[]}
 */
function positionsOf(operations) {
  const ends = operations.flatMap(({ called_us, answered_us = Infinity }, i) => [
    { i, time: called_us, opens: 1 }, { i, time: Math.max(answered_us, called_us + 0.5), opens: -1 },
  ]).sort((a, b) => (a.time === b.time ? a.opens - b.opens : a.time - b.time));
  const positions = operations.map(() => ({ from: 0, to: 0 }));
  let [at, open] = [0, 0];
  ends.forEach(({ i, opens }, k) => {
    at += k === 0 ? 0 : open === 0 ? 0.3 : 1;
    open += opens;
    positions[i][opens > 0 ? "from" : "to"] = at;
  });
  return positions.map(({ from, to }) => ({ from: from / at, to: to / at }));
}

/**
 * Returns the operations that contradict each other, as bars from call to answer. Those
 * that show the same value have the same colour.
 * @param {Operation[]} operations The offending operation is first.
 * @param {string} verdict What is wrong with that operation.
 * @param {number} width in pixels
 */
export function barsOf(operations, verdict, width) {
  const sorted = [...operations].sort((a, b) => a.called_us - b.called_us);
  const positions = positionsOf(sorted);
  /** @param {Operation} operation */
  const shown = ({ kind, succeeded, seen, value }) =>
    (kind === "read" || (succeeded === false && seen) ? seen : value) ?? "";
  const values = [...new Set(sorted.map(shown))];
  const rows = sorted.map((operation, i) => {
    const { from, to } = positions[i];
    const { client, node, way = "", kind, called_us, answered_us } = operation;
    const action = describeOperation(operation);
    const fitsIn = (/** @type {string} */ text) => text.length * 8.5 + 8 < (to - from) * width;
    const fits = fitsIn(action);
    const value = shown(operation);
    const bar = make("div.bar", [action, value].find(fitsIn) ?? "");
    tint(bar, value === "" ? 0 : values.indexOf(value) + 1);
    bar.style.marginLeft = `${100 * from}%`;
    bar.style.width = `${100 * (to - from)}%`;
    bar.title = `${called_us / 1e6} s to ${answered_us === undefined ? "the end" : `${answered_us / 1e6} s`}`;
    const where = node ? ` at node ${node}${kind === "read" ? READ_PATH_TEXTS[way] ?? "" : ""}` : ", never answered";
    const isWrong = operation === operations[0];
    const caption = make(
      "div.who", isWrong ? make("b.wrong", `\u2715 ${verdict}: `) : "",
      `client ${client}`, fits ? "" : make("b", ` ${action}`), where,
    );
    return make(isWrong ? "div.operation.first" : "div.operation",
      make("div.line", make("i"), caption), bar);
  });
  rows.forEach((row, i) => row.style.setProperty("--from", `${100 * positions[i].from}%`));
  return make("div.operations", ...rows,
    make("div.arrow", `key ${operations[0].key}, in the order of time \u2192`));
}
