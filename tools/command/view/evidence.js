/**
 * A failure and what led to it, as plain data. sim/explain/evidence_json.h and
 * sim/check/evidence.h say what each field means.
 */

/**
 * @typedef {Object} State
 * @property {number} node
 * @property {string} role  or "down"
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
 * @property {number} log  of its sender
 * @property {number} made_us
 * @property {number} [arrived_us]
 * @property {boolean} lost
 */

/**
 * A value is null where the key has none.
 *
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
 * @property {string} [way]
 */

/**
 * @typedef {{label: string} & (
 *   {kind: "entry" | "no_entry", index: number, term: number} |
 *   {kind: "term" | "number" | "duration", number: number} |
 *   {kind: "words", words: string} |
 *   {kind: "hard_state", term: number, vote: number} |
 *   ({kind: "nodes" | "members" | "tally", nodes: number[],
 *     shares: Share[]} & Members) |
 *   {kind: "operation", operation: Operation})} Fact
 */

/**
 * @typedef {Object} Step
 * @property {number} step
 * @property {number} time_us
 * @property {number} node  0: the world, or a client
 * @property {boolean} violates
 * @property {string} text
 * @property {string[]} about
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
 * @property {string} [caption] of an event
 * @property {number[][]} [cuts] pairs of a sender and a receiver; 0: the clients
 * @property {number} [until_us]
 */

/** @typedef {{headline: string, facts: Fact[], nodes: (State | null)[]}} Finding */

/**
 * @typedef {Object} Evidence
 * @property {Step[]} steps
 * @property {(Finding & {step: Step, line?: number}) | null} cause
 * @property {Finding & {from_us?: number, until_us?: number}} failure
 */

/**
 * Returns the indexes that facts name, that of what is wrong first.
 *
 * @param {Fact[]} facts
 */
export function indexesOf(facts) {
  return facts.flatMap((fact) => ("index" in fact ? [fact.index] : []));
}

/** @param {Fact[]} facts */
export function operationsOf(facts) {
  return facts.flatMap((fact) => ("operation" in fact ? [fact.operation] : []));
}

/**
 * Returns the members by which facts count, if they do.
 *
 * @param {Fact[]} facts
 * @returns {Members | undefined}
 */
export function countedBy(facts) {
  return facts.flatMap((fact) => (fact.kind === "tally" ? [fact] : []))[0];
}

/**
 * Returns the votes of older terms among those that a new leader got.
 *
 * @param {Step} step
 */
export function lateVotesOf({ votes = [], after }) {
  return votes.filter((vote) => vote.kind === "vote_response" && vote.term < (after?.term ?? 0));
}

/**
 * Returns the message that a step got, unless that says nothing about what the step did:
 * the last of the pre-votes, or an answer about earlier entries.
 *
 * @param {Step} step
 */
export function inputOf({ received, about, after, violates }) {
  const isEarlier = received?.kind === "append_response" && about.includes("commit") &&
    received.match < (after?.commit ?? 0);
  return isEarlier || (received?.kind === "pre_vote_response" && !violates) ? undefined : received;
}
