/**
 * The types of the recorded run that the page draws, and their decoding. A table has an array
 * for each column, and `count` rows. Steps are numbered across all nodes. Nodes count from 1.
 * Each `_us` is a virtual time since the run began.
 */

/**
 * @typedef {Object} Records Each start, crash, step, finished write and event (such as a
 *   fault), in order. The columns from `role` on are the node's state afterwards.
 * @property {number} count
 * @property {Int32Array} kind      An index into names.record.
 * @property {Int32Array} node      The node, or 0 for an event of the whole cluster.
 * @property {Float64Array} step The number of the latest step by then.
 * @property {Float64Array} time_us
 * @property {Int32Array} input What a step handled: an index into names.input.
 * @property {Int32Array} client 1 + the number (as in Operations.client) of the client whose
 *   request, such as a command or a read, the step handled; 0 if it handled none.
 * @property {Int32Array} role      An index into names.role.
 * @property {Float64Array} term
 * @property {Int32Array} vote The node that it voted for, or 0.
 * @property {Float64Array} commit Its commit index.
 * @property {Float64Array} applied The index of its last applied entry.
 * @property {Float64Array} snapshot The last index that its snapshot covers, or 0.
 * @property {Int32Array} log Its last entry in memory, as a row of Entries.
 * @property {Int32Array} disk Its last entry on disk, as a row of Entries.
 * @property {Float64Array} disk_term The term on its disk.
 * @property {Int32Array} disk_vote The vote on its disk.
 */

/**
 * @typedef {Object} Messages The table of the messages between nodes.
 * @property {number} count
 * @property {Int32Array} from
 * @property {Int32Array} to
 * @property {Float64Array} made     The step that made the message.
 * @property {Float64Array} left_us When it left its sender.
 * @property {Float64Array} arrived  The step in which it arrived, or 0.
 * @property {Float64Array} end_us   The time of its arrival or loss, or 0.
 * @property {Int32Array} outcome Whether it arrived, or why not: an index into names.outcome.
 * @property {Int32Array} kind       An index into names.message.
 * @property {Float64Array} term
 * @property {Int32Array} granted 1 if a response grants the vote or acknowledges the request.
 * @property {Float64Array} match The index up to which a response acknowledges, or 0.
 * @property {Float64Array} entries How many entries an append request carries.
 * @property {Float64Array} commit The sender's commit index, in an append request.
 * @property {Float64Array} log_term The term that goes with `log_index`.
 * @property {Float64Array} log_index Raft's prevLogIndex or lastLogIndex, or a snapshot's index.
 */

/**
 * @typedef {Object} Entries The entries of all logs of the run, as a tree. Row 0 is the empty log.
 * @property {number} count
 * @property {Int32Array} parent The row of the preceding entry in the log.
 * @property {Float64Array} index The entry's log index.
 * @property {Float64Array} term
 * @property {Int32Array} kind       An index into names.entry.
 */

/**
 * @typedef {Object} Operations The clients' requests.
 * @property {number} count
 * @property {Int32Array} client The client's number, counted from 0.
 * @property {Float64Array} called_us When the client began the request.
 * @property {Float64Array} answered_us  The time of the response, or 0.
 * @property {Int32Array} node The node that responded, or 0.
 */

/**
 * @typedef {Object} Members A configuration. It has old voters only while it is joint.
 * @property {number[]} voters
 * @property {number[]} old_voters
 * @property {number[]} learners
 * @property {number[]} witnesses The voters that store no commands.
 */

/**
 * A tally: `count` of these `voters` did something, such as vote or store an entry, and `needed`
 * are a majority. A list has one Share, or two in a joint configuration: new voters, then old.
 * @typedef {{voters: number[], count: number, needed: number}} Share
 */

/**
 * @typedef {Object} Conditions The faults that hold from a time on, as lists of nodes.
 * @property {number} time_us
 * @property {number[]} down The crashed nodes.
 * @property {number[]} paused The nodes whose process is suspended.
 * @property {number[]} hung The nodes whose disk does not respond.
 * @property {number[]} disks The nodes whose disk is slow or failing.
 * @property {number[]} clocks The nodes whose clock is wrong.
 * @property {number[]} no_clients The nodes that clients cannot reach.
 * @property {[number, number][]} blocked The cut links, as [sender, receiver].
 */

/**
 * @typedef {Object} Run A recorded run, or the part of it that fits into the page.
 * @property {{record: string[], outcome: string[], entry: string[], input: string[],
 *   role: string[], message: string[]}} names The names of the codes in the tables' columns.
 * @property {number} nodes The number of nodes.
 * @property {boolean} hidesState Whether the nodes hide their roles, terms, logs and messages.
 * @property {number} from_us   The time of the first record.
 * @property {number} end_us    The time at which the records end.
 * @property {number} whole_us  When the run ended; later than `end_us` if its end is left out.
 * @property {Records} records
 * @property {string[]} events The text of each event among the records, in order.
 * @property {Messages} messages
 * @property {{count: number, step: Float64Array, message: Int32Array}} repeats
 *   Duplicate deliveries: each `step` that received a `message` (a row of Messages) again.
 * @property {{step: number, shares: Share[]}[]} elections Steps that made a leader, and its votes.
 * @property {Entries} entries
 * @property {string[]} commands The text of each client command among the entries, in order.
 * @property {(Members & {entry: number})[]} members Each configuration, and its row of Entries.
 * @property {Conditions[]} conditions The faults over time; each item holds until the next.
 * @property {Operations} operations
 */

/**
 * @typedef {Object} NarrativeLine One line in the explanation of a failure.
 * @property {number} step The number of the latest step by then.
 * @property {number} time_us
 * @property {number | null} node Null for an event outside the nodes.
 * @property {boolean} breach Whether the step breaks a rule of Raft.
 * @property {string} text What happened, as a sentence.
 */

/**
 * How a run ended and why, as 'raftsim explain --json' prints it.
 * @typedef {Object} Explanation
 * @property {string} file The file of the scenario, which defines the run.
 * @property {string} seed The seed of the run's random choices.
 * @property {string} verdict How the run ended, such as "as_expected" or "interrupted".
 * @property {number} run_steps The number of steps in the run.
 * @property {number} run_time_us The duration of the run.
 * @property {{property: string, step: number, time_us: number, nodes: number[],
 *   text: string, headline: string} | null} [violation] The violated property, if any.
 * @property {string | null} [property] A sentence that states the violated property.
 * @property {{pointer: string, text: string, in_the_way?: string}[]} [unmet] The scenario's missed
 *   expectations: each one's JSON `pointer` in the scenario, what was missed, and what was seen.
 * @property {string} [contract] A text on how a node broke the rules of its interface to the
 *   simulator.
 * @property {string} [headline] A one-line summary of `contract`.
 * @property {string} [in_the_way] What was seen while the cluster made no progress.
 * @property {NarrativeLine[]} [steps] The explanation's lines in order of time: only those steps
 *   and events, such as faults, that led to the failure.
 * @property {string | null} [rule] The rule of Raft that a step broke.
 * @property {NarrativeLine | null} [first_breach] That step.
 * @property {{always_us: number, tries: number,
 *   moments: {time_us: number, failed: number}[]}} [decided] When the failure became inevitable.
 *   For each item of `moments`, the run was repeated `tries` times, with the same faults but new
 *   random choices after `time_us`; `failed` counts the repeats that failed in the same way.
 *   `always_us` is the earliest `time_us` from which on all repeats failed.
 * @property {string | null} repeat The shell command that repeats the run.
 */

/**
 * @typedef {Object} RunData All data that is embedded in the page.
 * @property {string} description The scenario's description.
 * @property {string} [implementation] The name of the tested Raft implementation.
 * @property {string} [note] Text about the implementation, for the top of the page.
 * @property {Explanation} explanation
 * @property {Evidence} [evidence] The steps and values that show a failure (type in evidence.js).
 * @property {import("view/source").Diagnosis} [diagnosis] The source lines to blame for it.
 * @property {Run} run
 */

/** The columns that may need more than 32 bits. */
const WIDE_COLUMNS = new Set([
  "step", "time_us", "term", "commit", "applied", "snapshot", "disk_term", "made",
  "left_us", "arrived", "end_us", "match", "entries", "log_term", "log_index",
  "index", "called_us", "answered_us", "deadline_us",
]);

/**
 * Decodes a table whose columns hold differences to the row above, and adds its `count`.
 * @param {Record<string, number[]>} columns
 * @returns {any}
 */
export function decodeDeltas(columns) {
  /** @type {Record<string, any>} */
  const table = { count: 0 };
  for (const [name, differences] of Object.entries(columns)) {
    const Values = WIDE_COLUMNS.has(name) ? Float64Array : Int32Array;
    let value = 0;
    table[name] = new Values(differences).map((difference) => (value += difference));
    table.count = differences.length;
  }
  return table;
}

/** The page shows this in place of the logs if the tested nodes do not report their state. */
export const WHY_HIDDEN = "A black box does not show its roles, terms and logs.";

/**
 * Decodes the tables of a run.
 * @param {any} data The object that the simulator wrote.
 * @returns {Run}
 */
export function readRun(data) {
  return {
    ...data,
    hidesState: data.black_box === true,
    records: decodeDeltas(data.records),
    messages: decodeDeltas(data.messages),
    repeats: decodeDeltas(data.repeats),
    entries: decodeDeltas(data.entries),
    operations: decodeDeltas(data.operations),
  };
}

/**
 * Decodes and decompresses data that is embedded in the page.
 * @param {string} text Data from zlib, in base64.
 * @returns {Promise<ArrayBuffer>}
 */
export async function unpack(text) {
  const bytes = Uint8Array.from(atob(text.trim()), (digit) => digit.charCodeAt(0));
  const { DecompressionStream } = /** @type {any} */ (globalThis);
  const stream = new Blob([bytes]).stream();
  return new Response(stream.pipeThrough(new DecompressionStream("deflate"))).arrayBuffer();
}

/**
 * Decodes all data that is embedded in the page.
 * @param {string} text The packed run that the command put into the page.
 * @returns {Promise<RunData>}
 */
export async function readRunData(text) {
  const data = JSON.parse(new TextDecoder().decode(await unpack(text)));
  return { ...data, run: readRun(data.run) };
}
