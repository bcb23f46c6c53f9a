/**
 * The types of the recorded run that the page draws, and their decoding. A table has an array
 * for each column. sim/explain/columns.h and sim/run/records.h explain the fields.
 */

/**
 * @typedef {Object} Records Each start, crash, step, finished write and event, in order.
 * @property {number} count
 * @property {Int32Array} kind      An index into names.record.
 * @property {Int32Array} node      The node, or 0 for an event of the whole cluster.
 * @property {Float64Array} step
 * @property {Float64Array} time_us
 * @property {Int32Array} input     An index into names.input.
 * @property {Int32Array} client    The asking client plus one, or 0 for none.
 * @property {Int32Array} role      An index into names.role.
 * @property {Float64Array} term
 * @property {Int32Array} vote
 * @property {Float64Array} commit
 * @property {Float64Array} applied
 * @property {Float64Array} snapshot
 * @property {Int32Array} log       The last entry in memory.
 * @property {Int32Array} disk      The last entry on disk.
 * @property {Float64Array} disk_term
 * @property {Int32Array} disk_vote
 */

/**
 * @typedef {Object} Messages
 * @property {number} count
 * @property {Int32Array} from
 * @property {Int32Array} to
 * @property {Float64Array} made     The step that made the message.
 * @property {Float64Array} left_us
 * @property {Float64Array} arrived  The step in which it arrived, or 0.
 * @property {Float64Array} end_us   The time of its arrival or loss, or 0.
 * @property {Int32Array} outcome       An index into names.outcome.
 * @property {Int32Array} kind       An index into names.message.
 * @property {Float64Array} term
 * @property {Int32Array} granted
 * @property {Float64Array} match
 * @property {Float64Array} entries
 * @property {Float64Array} commit
 * @property {Float64Array} log_term
 * @property {Float64Array} log_index The previous entry in an append, or the last one in a vote request.
 */

/**
 * @typedef {Object} Entries All log entries as a tree; `parent` is the entry before.
 * @property {number} count
 * @property {Int32Array} parent
 * @property {Float64Array} index
 * @property {Float64Array} term
 * @property {Int32Array} kind       An index into names.entry.
 */

/**
 * @typedef {Object} Operations The clients' requests.
 * @property {number} count
 * @property {Int32Array} client
 * @property {Float64Array} called_us
 * @property {Float64Array} answered_us  The time of the response, or 0.
 * @property {Int32Array} node
 */

/**
 * @typedef {Object} Members A configuration. It has old voters only while it is joint.
 * @property {number[]} voters
 * @property {number[]} old_voters
 * @property {number[]} learners
 * @property {number[]} witnesses
 */

/** @typedef {{voters: number[], count: number, needed: number}} Share A count against one quorum. */

/**
 * @typedef {Object} Conditions The faults that hold from a time on, as lists of nodes.
 * @property {number} time_us
 * @property {number[]} down
 * @property {number[]} paused
 * @property {number[]} hung
 * @property {number[]} disks
 * @property {number[]} clocks
 * @property {number[]} no_clients
 * @property {[number, number][]} blocked
 */

/**
 * @typedef {Object} Run
 * @property {{record: string[], outcome: string[], entry: string[], input: string[],
 *   role: string[], message: string[]}} names
 * @property {number} nodes
 * @property {boolean} hidesRoles     Whether the nodes hide their roles and terms.
 * @property {boolean} hidesLogs      Whether they hide their logs and commit indexes.
 * @property {boolean} hidesMessages  Whether their messages are opaque.
 * @property {number} from_us   The time of the first record.
 * @property {number} end_us    The time at which the records end.
 * @property {number} whole_us  The length of the whole run.
 * @property {Records} records
 * @property {string[]} events
 * @property {Messages} messages
 * @property {{count: number, step: Float64Array, message: Int32Array}} repeats
 * @property {{step: number, shares: Share[]}[]} elections
 * @property {Entries} entries
 * @property {string[]} commands
 * @property {(Members & {entry: number})[]} members Each with the entry that holds it.
 * @property {Conditions[]} conditions
 * @property {Operations} operations
 */

/**
 * @typedef {Object} NarrativeLine A step in the explanation of a failure.
 * @property {number} step
 * @property {number} time_us
 * @property {number | null} node
 * @property {boolean} breach Whether the step violates a rule.
 * @property {string} text
 */

/**
 * 'raftsim explain --json' prints this; `raftsim help explain` describes it.
 * @typedef {Object} Explanation
 * @property {string} file
 * @property {string} seed
 * @property {string} verdict
 * @property {number} run_steps
 * @property {number} run_time_us
 * @property {{property: string, step: number, time_us: number, nodes: number[],
 *   text: string, headline: string} | null} [violation]
 * @property {string | null} [property]
 * @property {{pointer: string, text: string, in_the_way?: string}[]} [unmet]
 * @property {string} [contract]
 * @property {string} [headline]
 * @property {string} [in_the_way]
 * @property {NarrativeLine[]} [steps]
 * @property {string | null} [rule]
 * @property {{always_us: number, tries: number,
 *   moments: {time_us: number, failed: number}[]}} [decided]
 * @property {string | null} repeat
 */

/**
 * @typedef {Object} RunData All data that is embedded in the page.
 * @property {string} description
 * @property {string} [implementation] The name of the Raft, except in the playground.
 * @property {string} [note] Lines of remarks on the implementation.
 * @property {Explanation} explanation
 * @property {Evidence} [evidence] The evidence of a failure.
 * @property {import("view/source").Diagnosis} [diagnosis]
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
    const values = new Values(differences.length);
    let value = 0;
    for (let i = 0; i < differences.length; i++) {
      value += differences[i];
      values[i] = value;
    }
    table[name] = values;
    table.count = values.length;
  }
  return table;
}

/** The page says this in place of logs that are hidden. */
export const WHY_HIDDEN = "A black box does not show its roles, terms and logs.";

/**
 * Decodes the tables of a run.
 * @param {any} data The object that the simulator wrote.
 * @returns {Run}
 */
export function readRun(data) {
  const isOpaque = data.black_box === true;
  return {
    ...data,
    hidesRoles: isOpaque,
    hidesLogs: isOpaque,
    hidesMessages: isOpaque,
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
