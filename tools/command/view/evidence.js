/**
 * The types of a failure's evidence, which is the steps that led to it and the values that show
 * it, and queries on them. An entry id numbers a log entry among all entries of the run; 0 is
 * none. Nodes count from 1, and each `_us` is a virtual time since the run began.
 */

/**
 * @typedef {Object} State A node's state at one instant.
 * @property {number} node
 * @property {string} role  The Raft role, or "down".
 * @property {number} term
 * @property {number} vote The node that it voted for, or 0.
 * @property {number} commit Its commit index.
 * @property {number} applied The index of its last applied entry.
 * @property {number} snapshot The last index that its snapshot covers, or 0.
 * @property {number} log The entry id of its last entry in memory.
 * @property {number} disk The entry id of its last entry on disk.
 */

/**
 * @typedef {Object} Message A Raft message between two nodes.
 * @property {number} from
 * @property {number} to
 * @property {string} kind Such as "append_request".
 * @property {number} term
 * @property {boolean} granted Whether a response grants the vote or acknowledges the request.
 * @property {number} match The index up to which a response acknowledges, or 0.
 * @property {number} entries How many entries an append request carries.
 * @property {number} commit The sender's commit index, in an append request.
 * @property {number} log_index The prevLogIndex, lastLogIndex, conflict index or snapshot index.
 * @property {number} log_term The term that goes with `log_index`.
 * @property {number} log The entry id of the last entry in the sender's log.
 * @property {number} made_us When the sender created it.
 * @property {number} [arrived_us] Absent if it did not arrive.
 * @property {boolean} lost Whether it was dropped on its way.
 */

/**
 * A client's operation on a key. A null value means that the key has no value.
 * @typedef {Object} Operation
 * @property {number} client The client's number.
 * @property {"read" | "write" | "append" | "compare_and_set"} kind
 * @property {string} key
 * @property {string | null} value The value to write, append or set.
 * @property {string | null} expected The value that a compare_and_set requires.
 * @property {string | null} [seen] The value that the answer reported.
 * @property {boolean} [succeeded] Whether a compare_and_set found `expected`.
 * @property {number} called_us When the client began it.
 * @property {number} [answered_us] Absent if there was no answer.
 * @property {number} [node] The node that answered; 0 if unknown.
 * @property {string} [way] How a read was served, such as "lease".
 */

/**
 * A "duration" is in microseconds. A "tally" counts the `nodes` that did something, such as vote,
 * against a configuration; `shares` has that count for each of its one or two sets of voters.
 * @typedef {{label: string} & (
 *   {kind: "entry" | "no_entry", index: number, term: number} |
 *   {kind: "term" | "number" | "duration", number: number} |
 *   {kind: "words", words: string} |
 *   {kind: "hard_state", term: number, vote: number} |
 *   ({kind: "nodes" | "members" | "tally", nodes: number[],
 *     shares: Share[]} & Members) |
 *   {kind: "operation", operation: Operation})} Fact A labelled value that a failed check is about.
 */

/**
 * @typedef {Object} Step A line of the explanation: a node handles an input, or an event occurs.
 * @property {number} step How many inputs all nodes had handled by then, this one included.
 * @property {number} time_us
 * @property {number} node  0 for a fault or a client's operation.
 * @property {boolean} violates Whether the step breaks a rule of Raft.
 * @property {boolean} [named] Whether it shows a node, entry or fault that the violation names.
 * @property {string} text What happened, in the words of the explanation.
 * @property {string[]} about The kinds of fact that it shows, such as "role" or "log".
 * @property {State | null} [before] The node's state before the step.
 * @property {State | null} [after] The node's state after the step.
 * @property {string} [input] The kind of input that the node handled, such as "timer".
 * @property {number} [entry] The entry id of the entry that the line is about.
 * @property {number} [applies] How many entries the node applied.
 * @property {number} [applies_from] The index of the first entry that it applied.
 * @property {number} [writes_snapshot] The last index of a snapshot that it wrote, or 0.
 * @property {number} [restores] The last index of a snapshot that it restored, or 0.
 * @property {boolean} [lease] Whether the input was a read that the node may serve by lease.
 * @property {number} [client] The number of the client whose read the node received or allowed.
 * @property {Message} [received] The message that was its input.
 * @property {Message} [sent] The outgoing message that the line is about.
 * @property {Message[]} [votes] The granted votes that a new leader had received.
 * @property {Message[]} [made] The messages of a step that broke a rule but changed no state.
 * @property {Operation} [operation] The client's operation that the line is about.
 * @property {string} [caption] The text of a fault or other event.
 * @property {number[][]} [cuts] The cut links, as [sender, receiver]; 0 is the clients.
 * @property {number} [until_us] When the fault ended; absent if it did not.
 */

/**
 * A cause or failure: a one-line `headline`, its `facts`, and the state of all `nodes` at its time.
 * @typedef {{headline: string, facts: Fact[], nodes: (State | null)[]}} Finding
 */

/**
 * @typedef {Object} Evidence
 * @property {Step[]} steps The steps that led to the failure, by time.
 * @property {(Finding & {step: Step, line?: number}) | null} cause The step that is blamed for
 *   breaking a rule of Raft, if any. `line` is its position in `steps`.
 * @property {Finding & {from_us?: number, until_us?: number,
 *   report?: {name: string, title: string, text: string}[]}} failure What the run failed with.
 *   A stall (a span without progress) has its start and end. The report has the failure's tables.
 */

/**
 * Returns the log indexes that the facts name. The offending one is first.
 * @param {Fact[]} facts
 */
export function indexesOf(facts) {
  return facts.flatMap((fact) => ("index" in fact ? [fact.index] : []));
}

/**
 * Returns the client operations among the facts.
 * @param {Fact[]} facts
 */
export function operationsOf(facts) {
  return facts.flatMap((fact) => ("operation" in fact ? [fact.operation] : []));
}

/**
 * Returns the configuration against which the first tally counts its quorum, if any.
 * @param {Fact[]} facts
 * @returns {Members | undefined}
 */
export function countedBy(facts) {
  return facts.flatMap((fact) => (fact.kind === "tally" ? [fact] : []))[0];
}

/**
 * Returns the votes of older terms among those that a new leader got.
 * @param {Step} step
 */
export function lateVotesOf({ votes = [], after }) {
  return votes.filter((vote) => vote.kind === "vote_response" && vote.term < (after?.term ?? 0));
}

/**
 * Returns the message that a step received, or undefined if it does not explain the step: a
 * pre-vote response, or an acknowledgement below the new commit index.
 * @param {Step} step
 */
export function inputOf({ received, about, after, violates }) {
  const isEarlier = received?.kind === "append_response" && about.includes("commit") &&
    received.match < (after?.commit ?? 0);
  return isEarlier || (received?.kind === "pre_vote_response" && !violates) ? undefined : received;
}
