/** Makes the table of the messages that crossed each link while a run made no progress. */

import { nameOf } from "view/captions";
import { make } from "view/dom";

/**
 * The number of messages from one node to another: in all (`count`), and by caption (`kinds`).
 * @typedef {{from: number, to: number, count: number, kinds: Map<string, number>}} Link
 */

/** The most links that the table lists. */
const MAX_LINKS = 8;

/**
 * Returns the message counts of each link in a time span, with duplicates and lost messages.
 * @param {Recording} recording
 * @param {number} from_us
 * @param {number} until_us
 */
function linksOf({ run: { messages, names, records }, received, stepRecords }, from_us, until_us) {
  /** @type {Map<string, Link>} */
  const links = new Map();
  /** @param {number} i @param {number} time_us @param {string} outcome */
  const count = (i, time_us, outcome) => {
    if (time_us >= from_us && time_us < until_us) {
      const [from, to, kind] = [messages.from[i], messages.to[i], names.message[messages.kind[i]]];
      const name = nameOf({ kind, granted: messages.granted[i] > 0, entries: messages.entries[i] }) + outcome;
      const link = links.get(`${from} ${to}`) ?? { from, to, count: 0, kinds: new Map() };
      link.kinds.set(name, (link.kinds.get(name) ?? 0) + 1);
      link.count++;
      links.set(`${from} ${to}`, link);
    }
  };
  received.forEach((i, step) => i >= 0 && count(i, records.time_us[stepRecords[step]], ""));
  for (let i = 0; i < messages.count; i++) {
    if (messages.arrived[i] === 0 && messages.end_us[i] > 0) {
      count(i, messages.left_us[i], ", lost");
    }
  }
  return [...links.values()];
}

/**
 * Returns the table's element. It prefers links between nodes that `facts` name, then the busiest.
 * @param {Recording} recording the run that the page shows
 * @param {Fact[]} facts the evidence for the failure
 * @param {number} from_us the start of the time span, in simulated time
 * @param {number} until_us its end, exclusive
 */
export function trafficOf(recording, facts, from_us, until_us) {
  const named = facts.flatMap((fact) => (fact.kind === "nodes" ? fact.nodes : []));
  /** @param {Link} link */
  const nearness = ({ from, to }) => Number(named.includes(from) && named.includes(to));
  /** @param {Link} a @param {Link} b */
  const byPair = (a, b) => Math.min(a.from, a.to) - Math.min(b.from, b.to) ||
    Math.max(a.from, a.to) - Math.max(b.from, b.to) || a.from - b.from;
  const links = linksOf(recording, from_us, until_us)
    .sort((a, b) => nearness(b) - nearness(a) || b.count - a.count);
  const rows = links.slice(0, MAX_LINKS).sort(byPair).flatMap(({ from, to, kinds }) => [
    make("span.link", `${from} \u2192 ${to}`),
    make("span.kinds", ...[...kinds].sort(([, a], [, b]) => b - a).map(
      ([name, count]) => make("span", `${count.toLocaleString("en")} \u00d7 ${name}`),
    )),
  ]);
  const isCut = recording.run.from_us > from_us || recording.run.end_us < until_us;
  const notes = [
    rows.length > 0 && recording.run.repeats.count > 0 ? "a duplicated message counts each time it arrives" : "",
    links.length > MAX_LINKS ? `${MAX_LINKS} of ${links.length} links` : "",
    isCut ? "counted in the part of the run that this page has" : rows.length > 0 ? "" : "no messages",
  ].filter((note) => note !== "");
  return make("div.traffic", ...rows, notes.length > 0 ? make("small", notes.join("; ")) : "");
}
