/** Computes the time spans of a node's roles, pending writes and faults from a recorded run. */

/**
 * @typedef {Object} RoleSpan A span of virtual time in which a node has one role and term.
 * @property {number} from_us
 * @property {number} to_us
 * @property {string} role  The Raft role, or "down".
 * @property {number} term
 */

/**
 * @typedef {Object} Fault A span of virtual time in which one injected fault affects a node.
 * @property {number} from_us
 * @property {number} to_us
 * @property {"down" | "paused" | "cut" | "disk" | "clock" | "clients"} kind Crashed, suspended,
 *   with blocked links, with a bad disk, with a wrong clock, or unreachable for clients.
 * @property {string} text Its label, such as "disk hangs".
 * @property {boolean} severe  Whether the fault keeps the node from most of its work.
 */

/**
 * Returns the spans in which a node kept the same role and term, in order.
 * @param {Recording} recording
 * @param {number} node
 * @returns {RoleSpan[]}
 */
export function roleSpansOf(recording, node) {
  const { records, names, end_us } = recording.run;
  /** @type {RoleSpan[]} */
  const roleSpans = [];
  for (const record of recording.nodes[node].records) {
    const role = recording.up[record] ? names.role[records.role[record]] : "down";
    const term = records.term[record];
    const last = roleSpans[roleSpans.length - 1];
    if (last === undefined || last.role !== role || last.term !== term) {
      const from_us = records.time_us[record];
      if (last !== undefined) {
        last.to_us = from_us;
      }
      roleSpans.push({ from_us, to_us: end_us, role, term });
    }
  }
  return roleSpans;
}

/**
 * Returns the spans in which a node's state was not all on disk: from[i] to to[i], in microseconds.
 * @param {Recording} recording
 * @param {number} node
 */
export function writesOf(recording, node) {
  const { log, disk, term, disk_term, vote, disk_vote, time_us } = recording.run.records;
  /** @type {number[]} */
  const from = [];
  /** @type {number[]} */
  const to = [];
  for (const record of recording.nodes[node].records) {
    const isOpen = from.length > to.length;
    const waits =
      recording.up[record] === 1 &&
      (log[record] !== disk[record] ||
        term[record] !== disk_term[record] ||
        vote[record] !== disk_vote[record]);
    if (waits && !isOpen) {
      from.push(time_us[record]);
    } else if (!waits && isOpen) {
      to.push(time_us[record]);
    }
  }
  if (from.length > to.length) {
    to.push(recording.run.end_us);
  }
  return { from, to };
}

/**
 * Describes a node's blocked links, such as "cut off from 3, 4"; "" if there are none.
 * @param {[number, number][]} blocked All blocked links, as [sender, receiver].
 * @param {number} node
 */
function describeCuts(blocked, node) {
  const to = new Set(blocked.filter(([from]) => from === node).map(([, other]) => other));
  const from = new Set(blocked.filter(([, other]) => other === node).map(([other]) => other));
  return Object.entries({
    "cut off from": [...to].filter((other) => from.has(other)),
    "does not hear": [...from].filter((other) => !to.has(other)),
    "not heard by": [...to].filter((other) => !from.has(other)),
  }).flatMap(([text, others]) => (others.length > 0 ? `${text} ${others.join(", ")}` : [])).join("; ");
}

/**
 * Returns the faults that affect a node, among the cluster's faults at one time.
 * @param {import("view/records").Conditions} conditions
 * @param {number} node
 * @param {number} nodes The size of the cluster.
 * @returns {{kind: Fault["kind"], text: string, severe: boolean}[]}
 */
function faultsIn(conditions, node, nodes) {
  if (conditions.down.includes(node)) {
    return [{ kind: "down", text: "down", severe: true }];
  }
  const { paused, blocked, hung, disks, clocks, no_clients } = conditions;
  const lost = [...new Set(blocked.filter((link) => link.includes(node)).flat())];
  /** @type {(Omit<Fault, "from_us" | "to_us"> & {at: number[]})[]} Each holds `at` some nodes. */
  const faults = [
    { at: paused, kind: "paused", text: "paused", severe: true },
    { at: lost, kind: "cut", text: describeCuts(blocked, node), severe: 2 * (lost.length - 1) >= nodes },
    hung.includes(node)
      ? { at: hung, kind: "disk", text: "disk hangs", severe: true }
      : { at: disks, kind: "disk", text: "disk slow or failing", severe: false },
    { at: clocks, kind: "clock", text: "clock runs wrong", severe: false },
    { at: no_clients, kind: "clients", text: "no clients", severe: false },
  ];
  return faults.filter(({ at }) => at.includes(node));
}

/**
 * Returns the labels of the faults that affect a node at a time; none if it is down.
 * @param {Recording} recording
 * @param {number} time_us
 * @param {number} node
 */
export function faultNotes(recording, time_us, node) {
  const conditions = recording.conditionsAt(time_us);
  const faults = conditions === null ? [] : faultsIn(conditions, node, recording.run.nodes);
  return faults.flatMap(({ kind, text }) => (kind === "down" ? [] : [text]));
}

/**
 * Returns the time span of each fault that affected a node.
 * @param {Recording} recording
 * @param {number} node
 * @returns {Fault[]}
 */
export function faultsOf(recording, node) {
  const { conditions, end_us } = recording.run;
  /** @type {Set<Fault>} */
  const faults = new Set();
  /** @type {Fault[]} The faults of the latest conditions, which the next ones may prolong. */
  let open = [];
  conditions.forEach((next, i) => {
    const to_us = conditions[i + 1]?.time_us ?? end_us;
    const earlier = open;
    open = faultsIn(next, node, recording.run.nodes).map((found) => {
      const known = earlier.find(({ text }) => text === found.text);
      return Object.assign(known ?? { from_us: next.time_us, ...found }, { to_us });
    });
    open.forEach((fault) => faults.add(fault));
  });
  return [...faults].filter((fault) => fault.to_us > fault.from_us);
}
