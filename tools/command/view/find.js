/**
 * The timeline's text search, over the descriptions of a run's records (steps, crashes, faults).
 */

import { changesOf, describeInput } from "view/descriptions";

/**
 * Returns the number of the nearest record whose description has `text`, in any case; or -1.
 * @param {Recording} recording
 * @param {string} text
 * @param {number} from The number of the record beside which the search starts.
 * @param {number} by 1 searches forward and -1 backward. Both wrap around.
 */
export function findText(recording, text, from, by) {
  const { count } = recording.run.records;
  const wanted = text.trim().toLowerCase();
  if (wanted === "") {
    return -1;
  }
  for (let i = 1; i <= count; i++) {
    const record = (((from + by * i) % count) + count) % count;
    if (searchTextOf(recording, record).toLowerCase().includes(wanted)) {
      return record;
    }
  }
  return -1;
}

/**
 * Returns the description of a record, and the last command of its node's log if that changed.
 * @param {Recording} recording
 * @param {number} record
 */
function searchTextOf(recording, record) {
  const { log, node } = recording.run.records;
  const parts = [describeInput(recording, record), ...changesOf(recording, record).map(({ text }) => text)];
  const before = record === 0 ? -1 : recording.stateAt(node[record], record - 1);
  if (node[record] > 0 && before >= 0 && log[before] !== log[record]) {
    parts.push(recording.commands.get(log[record]) ?? "");
  }
  return parts.join("; ");
}
