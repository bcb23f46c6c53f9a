/**
 * Indexes the records of a run to look up a node's state, its log and the faults at any time. A
 * record is a node's start, crash, step or finished disk write, or an event such as a fault.
 * Records, messages and log entries are named by their row numbers in the run's tables, and a
 * log by the row of its last entry; 0 is the empty log.
 */

/**
 * Returns the last position in a sorted list whose value is at most `value`, or -1.
 * @param {ArrayLike<number>} list
 * @param {number} value
 */
export function lastUpTo(list, value) {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (list[middle] <= value) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low - 1;
}

/**
 * The records of one node.
 * @typedef {Object} NodeRecords
 * @property {number[]} records All its records, ascending.
 * @property {number[]} changes Those that change its log, its commit index or whether it is up.
 */

/** A run, with indexes for looking things up in it. */
export class Recording {
  /** @param {Run} run */
  constructor(run) {
    this.run = run;
    this.nodeIds = Array.from({ length: run.nodes }, (_, i) => i + 1);
    const { records, names } = run;
    /** The values of `run.records.kind`. DURABLE is a finished disk write. */
    this.START = names.record.indexOf("life");
    this.CRASH = names.record.indexOf("crash");
    this.STEP = names.record.indexOf("step");
    this.DURABLE = names.record.indexOf("durable");
    this.EVENT = names.record.indexOf("event");
    /** The values of `run.records.role` for these two Raft roles. */
    this.LEADER = names.role.indexOf("leader");
    this.FOLLOWER = names.role.indexOf("follower");
    /** The values of `run.entries.kind` for a membership change and a client's command. */
    this.CONFIGURATION = names.entry.indexOf("configuration");
    this.COMMAND = names.entry.indexOf("command");

    /** By record: the same node's preceding record, or -1. */
    this.previous = new Int32Array(records.count).fill(-1);
    /** By record: 1 if its node is running afterwards, else 0. */
    this.up = new Uint8Array(records.count);
    /** By step number: the step's record, or -1. */
    this.stepRecords = new Int32Array(
      records.count > 0 ? records.step[records.count - 1] + 1 : 1,
    ).fill(-1);
    /** @type {Map<number, string>} The text of each event, by record. */
    this.events = new Map();
    /** @type {Map<number, string>} The text of each client command, by entry. */
    this.commands = new Map();
    /** @type {NodeRecords[]} The records of each node, by node id. */
    this.nodes = Array.from({ length: run.nodes + 1 }, () => ({ records: [], changes: [] }));
    this.#sort();
    /** By step number: the message that the step received, or -1. */
    this.received = new Int32Array(this.stepRecords.length).fill(-1);
    for (let i = 0; i < run.messages.count; i++) {
      if (run.messages.arrived[i] > 0) {
        this.received[run.messages.arrived[i]] = i;
      }
    }
    for (let i = 0; i < run.repeats.count; i++) {
      this.received[run.repeats.step[i]] = run.repeats.message[i];
    }
    const commands = run.commands[Symbol.iterator]();
    /** By log: its latest configuration entry, or 0. */
    this.memberships = new Int32Array(run.entries.count);
    /**
     * @type {Map<number, Members>} The voters and learners that each configuration entry holds, by
     *   entry.
     */
    this.members = new Map(run.members.map((known) => [known.entry, known]));
    for (let i = 1; i < run.entries.count; i++) {
      this.memberships[i] =
        run.entries.kind[i] === this.CONFIGURATION ? i : this.memberships[run.entries.parent[i]];
      if (run.entries.kind[i] === this.COMMAND) {
        this.commands.set(i, commands.next().value ?? "");
      }
    }
    /** @type {number[]} The entry that was first committed at each index, by any node. */
    this.committed = [0];
    /** @type {number[]} The record in which each index was first committed. */
    this.committedIn = [-1];
    this.#findCommitted();
  }

  /** Sorts the records by node. */
  #sort() {
    const { records, events } = this.run;
    const texts = events[Symbol.iterator]();
    for (let i = 0; i < records.count; i++) {
      const kind = records.kind[i];
      if (kind === this.EVENT) {
        this.events.set(i, texts.next().value ?? "");
        continue;
      }
      const own = this.nodes[records.node[i]];
      const before = own.records.at(-1) ?? -1;
      this.previous[i] = before;
      this.up[i] =
        kind === this.CRASH ? 0 : kind === this.DURABLE ? this.up[before] ?? 0 : 1;
      if (kind === this.STEP) {
        this.stepRecords[records.step[i]] = i;
      }
      if (
        before < 0 ||
        records.log[i] !== records.log[before] ||
        records.commit[i] !== records.commit[before] ||
        this.up[i] !== this.up[before]
      ) {
        own.changes.push(i);
      }
      own.records.push(i);
    }
  }

  #findCommitted() {
    const { records, entries } = this.run;
    for (let i = 0; i < records.count; i++) {
      if (records.kind[i] !== this.STEP || records.commit[i] < this.committed.length) {
        continue;
      }
      let entry = this.entryAt(records.log[i], records.commit[i]);
      const from = this.committed.length;
      for (let index = records.commit[i]; index >= from && entry > 0; index--) {
        this.committed[index] = entry;
        this.committedIn[index] = i;
        entry = entries.parent[entry];
      }
    }
  }

  /**
   * Returns the last record of a node up to `record`, itself included, or -1.
   * @param {number} node
   * @param {number} record
   */
  stateAt(node, record) {
    const list = this.nodes[node].records;
    return list[lastUpTo(list, record)] ?? -1;
  }

  /**
   * Returns the last record that is not after this time, or -1.
   * @param {number} time_us
   */
  recordAt(time_us) {
    return lastUpTo(this.run.records.time_us, time_us);
  }

  /**
   * Returns the entry of a log at an index, or 0 if the log ends before it.
   * @param {number} log its last entry
   * @param {number} index
   */
  entryAt(log, index) {
    const { entries } = this.run;
    let entry = log;
    while (entry > 0 && entries.index[entry] > index) {
      entry = entries.parent[entry];
    }
    return entry > 0 && entries.index[entry] === index ? entry : 0;
  }

  /**
   * Returns the last entries of a log, the oldest first.
   * @param {number} log
   * @param {number} count
   */
  tail(log, count) {
    const { entries } = this.run;
    /** @type {number[]} */
    const tail = [];
    for (let entry = log; entry > 0 && tail.length < count; entry = entries.parent[entry]) {
      tail.unshift(entry);
    }
    return tail;
  }

  /**
   * Returns whether the log holds `entry`. Every log holds entry 0.
   * @param {number} log
   * @param {number} entry
   */
  contains(log, entry) {
    return entry === 0 || this.entryAt(log, this.run.entries.index[entry]) === entry;
  }

  /**
   * Returns up to which index two logs are the same.
   * @param {number} one
   * @param {number} other
   */
  commonLength(one, other) {
    const { index, parent } = this.run.entries;
    while (one !== other) {
      [one, other] = index[one] < index[other] ? [one, parent[other]] : [parent[one], other];
    }
    return index[one];
  }

  /**
   * Returns the state of a node after one of its records.
   * @param {number} record
   * @returns {State}
   */
  state(record) {
    const { node, role, term, vote, commit, applied, snapshot, log, disk } = this.run.records;
    return {
      node: node[record], role: this.up[record] ? this.run.names.role[role[record]] : "down",
      term: term[record], vote: vote[record], commit: commit[record], applied: applied[record],
      snapshot: snapshot[record], log: log[record], disk: disk[record],
    };
  }

  /**
   * Returns the first and the last index at which a leader's log differs from what was
   * committed in terms before its own, or null if Leader Completeness holds.
   * @param {number} record of the leader
   * @returns {[number, number] | null}
   */
  missingRange(record) {
    const { entries, records } = this.run;
    const log = records.log[record];
    let last = lastUpTo(this.committedIn, record);
    while (last > 0 && records.term[this.committedIn[last]] >= records.term[record]) {
      last--;
    }
    const end = log > 0 ? entries.index[log] : 0;
    let entry = this.entryAt(log, Math.min(last, end));
    let first = last > end ? end + 1 : 0;
    for (let index = Math.min(last, end); index > 0; index--) {
      if (entry === this.committed[index]) {
        break; /* and so are all before it */
      }
      first = index;
      entry = entries.parent[entry];
    }
    return first === 0 ? null : [first, last];
  }

  /**
   * Returns the latest configuration in a log, or else the initial one.
   * @param {number} log
   */
  membersOf(log) {
    return this.members.get(this.memberships[log]) ?? this.run.members[0];
  }

  /**
   * Returns the faults in effect at a time, or null if none were recorded by then.
   * @param {number} time_us
   */
  conditionsAt(time_us) {
    const { conditions } = this.run;
    return conditions.filter((next) => next.time_us <= time_us).at(-1) ?? null;
  }
}
