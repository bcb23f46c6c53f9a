/** Finds text in what happened. */

import { changesOf, wordsOfInput } from "view/descriptions";

/**
 * Returns the next record after `from` whose words hold the text, or -1.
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
    if (wordsOf(past, record).toLowerCase().includes(wanted)) {
      return record;
    }
  }
  return -1;
}

/**
 * Returns all words about a record, with the commands that it appended.
 *
 * @param {import("view/recording").Past} past
 * @param {number} record
 */
function wordsOf(past, record) {
  const { log, node } = past.run.records;
  const words = [wordsOfInput(past, record), ...changesOf(past, record).map(({ text }) => text)];
  const before = record === 0 ? -1 : past.stateAt(node[record], record - 1);
  if (node[record] > 0 && before >= 0 && log[before] !== log[record]) {
    words.push(past.commands.get(log[record]) ?? "");
  }
  return words.join("; ");
}
