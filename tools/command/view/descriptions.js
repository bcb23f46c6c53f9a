/**
 * Describes a simulated run in short texts. A record is a start, a crash, a step, a finished
 * disk write or an event (such as a fault). The parameters `record` and `message` are row
 * numbers in the run's tables; `previous` is the same node's preceding record.
 */

/** The weights of a node's state changes. If room is scarce, heavier ones are shown first. */
export const MAJOR = 3; /* The highest weight: an election, a crash or a truncated log. */
export const USEFUL = 2; /* The middle weight: an append, or a leader's commit. */
const ROUTINE = 1; /* The lowest weight: a follower learns of a commit. */

/**
 * Formats a range of log indexes: "3", or "3 to 5".
 * @param {number} first
 * @param {number} last
 */
function describeRange(first, last) {
  return first === last ? `${first}` : `${first} to ${last}`;
}

/**
 * Describes a configuration, such as "members 1, 3; learners 4".
 * @param {Members} members
 */
function describeMembers({ voters, old_voters: old, learners }) {
  const parts = [`members ${voters.join(", ")}`];
  if (old.length > 0) {
    parts.push(`before: ${old.join(", ")}`);
  }
  if (learners.length > 0) {
    parts.push(`learners ${learners.join(", ")}`);
  }
  return parts.join("; ");
}

/**
 * Returns a text like " with 1 vote of 3" if the record elects a leader without a quorum; else "".
 * @param {Recording} recording
 * @param {number} record
 */
function describeVotes(recording, record) {
  const { records, elections } = recording.run;
  const election = elections.find(({ step }) => step === records.step[record]);
  const few = election?.shares.find(({ count, needed }) => count < needed);
  return few ? ` with ${few.count} vote${few.count === 1 ? "" : "s"} of ${few.voters.length}` : "";
}

/**
 * Describes how a record changed its node's role, term and vote.
 * @param {Recording} recording
 * @param {number} record
 * @param {number} previous
 * @returns {{text: string, weight: number}[]}
 */
function changesOfRole(recording, record, previous) {
  const { role, term, vote, node } = recording.run.records;
  const changes = [];
  const name = recording.run.names.role[role[record]];
  if (role[record] !== role[previous] || term[record] !== term[previous]) {
    if (name === "leader") {
      const lacks = recording.missingRange(record);
      const missing = lacks === null ? "" : ` without committed ${describeRange(...lacks)}`;
      const votes = describeVotes(recording, record);
      changes.push({ text: `leads term ${term[record]}${votes}${missing}`, weight: MAJOR });
    } else if (name === "candidate") {
      changes.push({ text: `campaigns in term ${term[record]}`, weight: MAJOR });
    } else if (name === "pre-candidate" && role[record] !== role[previous]) {
      changes.push({ text: "asks for pre-votes", weight: USEFUL });
    } else if (role[previous] === recording.LEADER) {
      changes.push({ text: "steps down", weight: MAJOR });
    }
  }
  const isNew = vote[record] !== vote[previous] || term[record] !== term[previous];
  if (isNew && vote[record] > 0 && vote[record] !== node[record]) {
    changes.push({ text: `votes for ${vote[record]}`, weight: MAJOR });
  }
  return changes;
}

/**
 * Describes how a record changed its node's log, snapshot and commit index.
 * @param {Recording} recording
 * @param {number} record
 * @param {number} previous
 * @returns {{text: string, weight: number}[]}
 */
function changesOfLog(recording, record, previous) {
  const { log, commit, role, snapshot } = recording.run.records;
  const { index } = recording.run.entries;
  const changes = [];
  const last = index[log[record]];
  const lastBefore = index[log[previous]];
  if (log[record] !== log[previous]) {
    const grown = recording.contains(log[record], log[previous]);
    const verb = role[record] === recording.LEADER ? "appends" : "stores";
    if (grown) {
      const members = recording.membersOf(log[record]);
      const isChange = members !== recording.membersOf(log[previous]) && log[previous] > 0;
      const change = isChange ? `: ${describeMembers(members)}` : "";
      const weight = isChange && role[record] === recording.LEADER ? MAJOR : USEFUL;
      changes.push({ text: `${verb} ${describeRange(lastBefore + 1, last)}${change}`, weight });
    } else {
      const first = recording.commonLength(log[record], log[previous]) + 1;
      changes.push({ text: `replaces ${describeRange(first, lastBefore)}`, weight: MAJOR });
    }
  }
  if (snapshot[record] > snapshot[previous]) {
    changes.push({ text: `has a snapshot up to ${snapshot[record]}`, weight: USEFUL });
  }
  if (commit[record] > commit[previous]) {
    const range = describeRange(commit[previous] + 1, commit[record]);
    const entry = recording.entryAt(log[record], commit[record]);
    const isOld = recording.run.entries.term[entry] < recording.run.records.term[record];
    if (role[record] !== recording.LEADER) {
      changes.push({ text: `learns: ${range} committed`, weight: ROUTINE });
    } else if (isOld) {
      /* Counting copies does not commit it (paper, 5.4.2). */
      const term = recording.run.entries.term[entry];
      changes.push({ text: `commits ${range} of old term ${term}`, weight: MAJOR });
    } else {
      changes.push({ text: `commits ${range}`, weight: USEFUL });
    }
  }
  return changes;
}

/**
 * Returns a text and a weight for each change that a record made to its node's state.
 * @param {Recording} recording
 * @param {number} record
 * @returns {{text: string, weight: number}[]}
 */
export function changesOf(recording, record) {
  const { kind } = recording.run.records;
  const previous = recording.previous[record];
  if (kind[record] === recording.CRASH) {
    return [{ text: "crashes", weight: MAJOR }];
  }
  if (kind[record] === recording.START) {
    return previous < 0 ? [] : [{ text: "starts again", weight: MAJOR }];
  }
  if (kind[record] !== recording.STEP || previous < 0) {
    return [];
  }
  return [
    ...changesOfRole(recording, record, previous),
    ...changesOfLog(recording, record, previous),
  ];
}

/**
 * Describes a message, such as "append_request of term 3, with 4 to 5, committed 3".
 * @param {Recording} recording
 * @param {number} message
 */
function describeMessage(recording, message) {
  const { messages, names } = recording.run;
  const kind = names.message[messages.kind[message]];
  if (recording.run.hidesState) {
    return "a message";
  }
  const parts = [`${kind} of term ${messages.term[message]}`];
  const after = messages.log_index[message];
  if (kind === "append_request") {
    const count = messages.entries[message];
    parts.push(count === 0 ? "without entries" : `with ${describeRange(after + 1, after + count)}`);
    parts.push(`committed ${messages.commit[message]}`);
  } else if (kind.endsWith("vote_request")) {
    parts.push(`the log ends with ${after} of term ${messages.log_term[message]}`);
  } else if (kind.endsWith("response")) {
    parts.push(messages.granted[message] ? "yes" : "no");
    if (messages.match[message] > 0) {
      parts.push(`stored up to ${messages.match[message]}`);
    }
  }
  return parts.join(", ");
}

/** @type {Record<string, string>} The text for each way in which a message is not delivered. */
const OUTCOME_TEXTS = {
  lost: "lost",
  cut: "lost: the link is cut",
  found_down: "lost: the receiver is down",
  absorbed: "brought nothing new: it was overtaken, or the connection was closed",
  never_left: "never left: the sender crashed first",
  under_way: "under way when the run ended",
};

/**
 * Describes a message and, if it did not arrive, the reason.
 * @param {Recording} recording
 * @param {number} message
 */
export function describeDelivery(recording, message) {
  const { messages, names, records } = recording.run;
  const outcome = names.outcome[messages.outcome[message]];
  const made = recording.stepRecords[messages.made[message]];
  const waits = outcome === "never_left" && !recording.nodes[messages.from[message]].changes.some(
    (record) => record > made && records.kind[record] === recording.CRASH,
  );
  const text = waits ? "waited for the disk when the run ended" : OUTCOME_TEXTS[outcome];
  return describeMessage(recording, message) + (text ? ` (${text})` : "");
}

/**
 * Describes the input of a step, or the event or finished write of a record; else "".
 * @param {Recording} recording
 * @param {number} record
 */
export function describeInput(recording, record) {
  const { records, messages, names } = recording.run;
  const message = recording.received[records.step[record]];
  if (records.kind[record] === recording.EVENT) {
    return recording.events.get(record) ?? "";
  }
  if (records.kind[record] === recording.DURABLE) {
    return "its disk finishes a write";
  }
  if (records.kind[record] !== recording.STEP) {
    return "";
  }
  const input = names.input[records.input[record]];
  const asks = records.client[record] > 0 ? `client ${records.client[record] - 1}` : "a client";
  const texts = {
    message: message >= 0
      ? `receives from ${messages.from[message]}: ${describeMessage(recording, message)}`
      : "receives a message",
    timer: "its timer fires",
    written: "learns that a write is durable",
    failed: "a write failed",
    proposal: `receives a command of ${asks}`,
    read: `receives a read of ${asks}`,
    start: "starts",
  };
  return texts[/** @type {keyof texts} */ (input)] ?? `receives a request: ${input}`;
}
