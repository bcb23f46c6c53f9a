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
  return { from: Float64Array.from(from), to: Float64Array.from(to) };
}

/**
 * Describes a node's blocked links, such as "cut off from 3, 4"; "" if there are none.
 * @param {[number, number][]} blocked All blocked links, as [sender, receiver].
 * @param {number} node
 */
function describeCuts(blocked, node) {
  const to = new Set(blocked.filter(([from]) => from === node).map(([, other]) => other));
  const from = new Set(
    blocked.filter(([, other]) => other === node).map(([other]) => other),
  );
  const both = [...to].filter((other) => from.has(other));
  const parts = [];
  if (both.length > 0) {
    parts.push(`cut off from ${both.join(", ")}`);
  }
  const deaf = [...from].filter((other) => !to.has(other));
  if (deaf.length > 0) {
    parts.push(`does not hear ${deaf.join(", ")}`);
  }
  const mute = [...to].filter((other) => !from.has(other));
  if (mute.length > 0) {
    parts.push(`not heard by ${mute.join(", ")}`);
  }
  return parts.join("; ");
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
  /** @type {{kind: Fault["kind"], text: string, severe: boolean}[]} */
  const faults = [];
  if (conditions.paused.includes(node)) {
    faults.push({ kind: "paused", text: "paused", severe: true });
  }
  const cuts = describeCuts(conditions.blocked, node);
  if (cuts !== "") {
    const lost = new Set(conditions.blocked.filter((link) => link.includes(node)).flat());
    faults.push({ kind: "cut", text: cuts, severe: 2 * (lost.size - 1) >= nodes });
  }
  if (conditions.hung.includes(node)) {
    faults.push({ kind: "disk", text: "disk hangs", severe: true });
  } else if (conditions.disks.includes(node)) {
    faults.push({ kind: "disk", text: "disk slow or failing", severe: false });
  }
  if (conditions.clocks.includes(node)) {
    faults.push({ kind: "clock", text: "clock runs wrong", severe: false });
  }
  if (conditions.no_clients.includes(node)) {
    faults.push({ kind: "clients", text: "no clients", severe: false });
  }
  return faults;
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
  /** @type {Fault[]} */
  const faults = [];
  /** @type {Map<string, Fault>} */
  let open = new Map();
  for (const next of conditions) {
    /** @type {Map<string, Fault>} */
    const now = new Map();
    for (const found of faultsIn(next, node, recording.run.nodes)) {
      const key = `${found.kind} ${found.text}`;
      const known = open.get(key);
      const fault = known ?? { from_us: next.time_us, to_us: end_us, ...found };
      if (known === undefined) {
        faults.push(fault);
      }
      now.set(key, fault);
    }
    for (const [key, fault] of open) {
      if (!now.has(key)) {
        fault.to_us = next.time_us;
      }
    }
    open = now;
  }
  return faults.filter((fault) => fault.to_us > fault.from_us);
}
