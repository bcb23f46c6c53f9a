/**
 * The types of a failure's evidence, which is the steps that led to it and the values that show
 * it, and queries on them. sim/explain/evidence_json.h and sim/check/evidence.h say what each
 * field means.
 */

/**
 * @typedef {Object} State A node's state. `log` and `disk` are numbers of last entries.
 * @property {number} node
 * @property {string} role  The Raft role, or "down".
 * @property {number} term
 * @property {number} vote
 * @property {number} commit
 * @property {number} applied
 * @property {number} snapshot
 * @property {number} log
 * @property {number} disk
 */

/**
 * @typedef {Object} Message
 * @property {number} from
 * @property {number} to
 * @property {string} kind
 * @property {number} term
 * @property {boolean} granted
 * @property {number} match
 * @property {number} entries
 * @property {number} commit
 * @property {number} log_index
 * @property {number} log_term
 * @property {number} log  The last entry of the sender's log.
 * @property {number} made_us
 * @property {number} [arrived_us]
 * @property {boolean} lost
 */

/**
 * A client's operation on a key. A null value means that the key has no value.
 * @typedef {Object} Operation
 * @property {number} client
 * @property {"read" | "write" | "append" | "compare_and_set"} kind
 * @property {string} key
 * @property {string | null} value
 * @property {string | null} expected
 * @property {string | null} [seen]
 * @property {boolean} [succeeded]
 * @property {number} called_us
 * @property {number} [answered_us]
 * @property {number} [node]
 * @property {string} [way] How a read was served, such as "lease".
 */

/**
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
 * @typedef {Object} Step A step of the run that the explanation mentions.
 * @property {number} step
 * @property {number} time_us
 * @property {number} node  0 for a fault or a client's operation.
 * @property {boolean} violates Whether the step breaks a rule of Raft.
 * @property {string} text
 * @property {string[]} about The kinds of fact that it shows, such as "role" or "log".
 * @property {State | null} [before]
 * @property {State | null} [after]
 * @property {string} [input]
 * @property {number} [entry]
 * @property {number} [applies]
 * @property {number} [applies_from]
 * @property {number} [writes_snapshot]
 * @property {number} [restores]
 * @property {boolean} [lease]
 * @property {number} [client]
 * @property {Message} [received]
 * @property {Message} [sent]
 * @property {Message[]} [votes]
 * @property {Message[]} [made]
 * @property {Operation} [operation]
 * @property {string} [caption] The text of a fault or other event.
 * @property {number[][]} [cuts] The cut links, as [sender, receiver]; 0 is the clients.
 * @property {number} [until_us]
 */

/** @typedef {{headline: string, facts: Fact[], nodes: (State | null)[]}} Finding A cause or failure. */

/**
 * @typedef {Object} Evidence
 * @property {Step[]} steps
 * @property {(Finding & {step: Step, line?: number}) | null} cause
 * @property {Finding & {from_us?: number, until_us?: number}} failure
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
