/** Finds text in what happened. */

import { changesOf, describeInput } from "view/descriptions";

/**
 * Returns the next record after `from` whose description contains the text, or -1.
 *
 * @param {import("view/recording").Past} past
 * @param {string} text
 * @param {number} from
 * @param {number} by 1: onwards; -1: back
 */
export function findText(past, text, from, by) {
  const { count } = past.run.records;
  const wanted = text.trim().toLowerCase();
  if (wanted === "") {
    return -1;
  }
  for (let i = 1; i <= count; i++) {
    const record = (((from + by * i) % count) + count) % count;
    if (searchTextOf(past, record).toLowerCase().includes(wanted)) {
      return record;
    }
  }
  return -1;
}

/**
 * Returns all text about a record, with the commands that it appended.
 *
 * @param {import("view/recording").Past} past
 * @param {number} record
 */
function searchTextOf(past, record) {
  const { log, node } = past.run.records;
  const parts = [describeInput(past, record), ...changesOf(past, record).map(({ text }) => text)];
  const before = record === 0 ? -1 : past.stateAt(node[record], record - 1);
  if (node[record] > 0 && before >= 0 && log[before] !== log[record]) {
    parts.push(past.commands.get(log[record]) ?? "");
  }
  return parts.join("; ");
}
