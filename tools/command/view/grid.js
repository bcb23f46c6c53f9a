/**
 * Draws the logs of several nodes as an HTML grid, as in the Raft paper: a row for each log, a
 * column for each index, and a box with the term for each entry.
 */

import { nodeChip, tint } from "view/chips";
import { make } from "view/dom";

/**
 * @typedef {Object} LogRow One row of the grid.
 * @property {State} state The node's role, term, commit index and log.
 * @property {string} [name]  A heading that replaces the node and its role.
 * @property {number} [first] The first log index to show.
 * @property {string} [note]  A line of text below the row.
 * @property {boolean} [blamed] Whether this node is blamed for the failure.
 */

const NAME_WIDTH = 128; /* of a row's heading, in pixels */
const END_WIDTH = 60; /* of the text after a row's entries, such as "ends at 9", in pixels */

/**
 * Returns a node's membership, such as "old voter" or "learner"; "" for an ordinary voter.
 * @param {Members} members
 * @param {number} node
 */
export function membershipOf({ voters, old_voters: old, learners, witnesses }, node) {
  const [isNew, isOld] = [voters.includes(node), old.includes(node)];
  if (!isNew && !isOld) {
    return learners.includes(node) ? "learner" : "non-member";
  }
  const joint = old.length === 0 ? "" : !isNew ? "old voter" : isOld ? "old + new voter" : "new voter";
  return witnesses.includes(node) ? `${joint.replace(" voter", "")} witness`.trim() : joint;
}

/**
 * Returns up to `count` log indexes to show, ascending: `wanted` and their neighbours.
 * @param {number[]} wanted the most important first
 * @param {number} last index of the longest log
 * @param {number} count
 */
function columnsOf(wanted, last, count) {
  const chosen = new Set();
  for (let away = 0; away < count; away++) {
    for (const index of wanted.flatMap((middle) => [middle - away, middle + away])) {
      if (index >= 1 && (index <= last || away === 0) && chosen.size < count) {
        chosen.add(index);
      }
    }
  }
  return [...chosen].sort((a, b) => a - b);
}

/**
 * Returns the box of one log entry.
 * @param {Recording} recording
 * @param {LogRow} row
 * @param {number} entry A row number in the run's table of entries, not a log index.
 * @param {Set<string>} used Collects the box's CSS classes, for the legend.
 */
function boxOf(recording, { state }, entry, used) {
  const { index, term, kind } = recording.run.entries;
  const box = tint(make("span.entry", `${term[entry]}`), term[entry]);
  const looks = [
    index[entry] <= state.commit ? "committed" : "open",
    ...(recording.contains(state.disk, entry) ? [] : ["volatile"]),
    ...(kind[entry] === recording.CONFIGURATION ? ["members"] : []),
  ];
  looks.forEach((look) => used.add(look));
  box.classList.add(...looks);
  box.title = recording.commands.get(entry) ?? recording.run.names.entry[kind[entry]];
  return box;
}

/** @param {Set<string>} used The CSS classes of the drawn boxes; only they are explained. */
function legendOf(used) {
  const signs = Object.entries({
    committed: "committed", open: "not committed", volatile: "not on disk", members: "new members",
  }).filter(([look]) => used.has(look));
  return make(
    "div.legend",
    make("span", "the number is the term"),
    ...signs.map(([look, text]) => make("span", make(`i.entry.${look}`), text)),
  );
}

/**
 * Returns the row's first cell: its `name`, or else its node, role, term and membership.
 * @param {LogRow} row
 * @param {Members} members
 */
function rowHeading({ state, name, blamed }, members) {
  if (name !== undefined) {
    return make("div.name.extra", name);
  }
  const role = state.role === "down"
    ? "down" : `${state.role.replace("pre-candidate", "pre-vote")} t${state.term}`;
  return make(
    "div.name",
    nodeChip(state.node, blamed ? "blamed" : "plain"),
    make("span", make(state.role === "leader" ? "b" : "span", role),
      make("small", membershipOf(members, state.node))),
  );
}

/**
 * Returns the grid with its legend.
 * @param {Recording} recording
 * @param {LogRow[]} rows
 * @param {Members} members The configuration that gives each node's membership.
 * @param {number[]} marked The log indexes to highlight, the offending one first.
 * @param {number} width in pixels
 */
export function logGrid(recording, rows, members, marked, width) {
  const { index } = recording.run.entries;
  const last = Math.max(0, ...rows.map(({ state }) => index[state.log]));
  const cell = Math.max(width > 500 ? 31 : 27, 7.5 * `${Math.max(last, ...marked)}`.length);
  const named = marked.filter((at) => at > 0);
  const own = rows.flatMap(({ state, blamed }) => (blamed ? [index[state.log]] : []));
  const committed = Math.max(0, ...rows.map(({ state }) => state.commit)) || last;
  const wanted = [...new Set(named.length > 0
    ? [...named, ...own] : [last, Math.min(committed, last)])];
  const room = width - NAME_WIDTH - END_WIDTH - 6 * `${last}`.length - 14 * (wanted.length - 1);
  const columns = columnsOf(wanted, last, Math.min(Math.max(Math.floor(room / cell), 3), 13));
  /** 0 stands for indexes that are left out. */
  const slots = columns.flatMap((at, i) => (i > 0 && at > columns[i - 1] + 1 ? [0, at] : [at]));
  /** @param {number} at @param {...(string | Node)} children */
  const cellOf = (at, ...children) =>
    make(`div.cell${at === 0 ? ".gap" : at === marked[0] ? ".first" : marked.includes(at) ? ".marked" : ""}`, ...children);
  /** @type {Set<string>} */
  const used = new Set();
  const grid = make(
    "div.grid",
    make("div.name.extra", slots.length > 0 ? "index" : ""),
    ...slots.map((at) => cellOf(at, make("small", `${at || "\u2026"}`))),
    make("div"),
  );
  for (const row of rows) {
    const end = index[row.state.log];
    const isSeen = columns.includes(end) && (columns.includes(end + 1) || end === last);
    const cells = slots.map((at) => {
      const entry = at >= (row.first ?? 1) ? recording.entryAt(row.state.log, at) : 0;
      return cellOf(at, entry > 0 ? boxOf(recording, row, entry, used) : "");
    });
    const text = end === 0 ? "empty" : isSeen && end >= (marked[0] ?? 0) ? "" : `ends at ${end}`;
    grid.append(rowHeading(row, members), ...cells, make("div.end", text));
    grid.append(row.note === undefined ? "" : make("div.below", row.note));
  }
  const sizes = slots.map((at) => `${at === 0 ? 14 : cell}px`);
  grid.style.gridTemplateColumns = `${NAME_WIDTH}px ${sizes.join(" ")} 1fr`;
  grid.style.setProperty("--entry", `${Math.min(cell, 31) - 5}px`);
  return make("div.logs", grid, used.size > 0 ? legendOf(used) : "");
}
