/**
 * Fills the panels beside the timeline: the selected step, the nodes' logs at that step, and
 * the narrative, which is the explanation of the failure with its numbered steps. A record is
 * a row of the run, and a fact is a labelled value.
 */

import { secondsOf } from "view/axis";
import { changesOf, describeDelivery, describeInput } from "view/descriptions";
import { get, make } from "view/dom";
import { countedBy, indexesOf } from "view/evidence";
import { logGrid } from "view/grid";
import { messagesOf } from "view/messages";
import { WHY_HIDDEN } from "view/records";
import { faultNotes } from "view/spans";
import { unmetOf } from "view/summary";

/**
 * Shows the selected step's input, state changes and sent messages.
 * @param {Scene} scene
 */
export function showStep(scene) {
  const { recording, record } = scene;
  const { records, messages } = recording.run;
  const node = records.node[record];
  const where = node === 0 ? "the world" : `node ${node}`;
  const step = recording.received[records.step[record]];
  const items = changesOf(recording, record).map(({ text }) => make("li", text));
  /* A message that is sent to several nodes is listed once. */
  /** @type {Map<string, number[]>} */
  const sent = new Map();
  for (const message of messagesOf(scene, record)) {
    if (message !== step) {
      const text = describeDelivery(recording, message);
      sent.set(text, [...(sent.get(text) ?? []), messages.to[message]]);
    }
  }
  for (const [text, nodes] of sent) {
    items.push(make("li.muted", `sends to ${nodes.join(", ")}: ${text}`));
  }
  get("step").replaceChildren(
    make("h2", `Step ${records.step[record]}, ${secondsOf(records.time_us[record])}, ${where}`),
    make("p", describeInput(recording, record)),
    make("ul", ...items),
  );
}

/**
 * Returns the facts that show what is wrong at the selected step, if it is the failure or cause.
 * @param {Scene} scene
 */
function factsNow({ evidence, recording, record, failed }) {
  const isCause = evidence?.cause?.step.step === recording.run.records.step[record];
  return [
    ...(isCause ? evidence?.cause?.facts ?? [] : []),
    ...(record === failed ? evidence?.failure.facts ?? [] : []),
  ];
}

/**
 * Shows the logs of all nodes at the selected step.
 * @param {Scene} scene
 */
export function showLogs(scene) {
  const { recording, record } = scene;
  if (recording.run.hidesState) {
    get("logs").replaceChildren(make("p", WHY_HIDDEN));
    return;
  }
  const time_us = recording.run.records.time_us[record];
  const states = recording.nodeIds.map((node) => recording.stateAt(node, record))
    .flatMap((at) => (at < 0 ? [] : [recording.state(at)]));
  const rows = states.map((state) => {
    const parts = [
      ...faultNotes(recording, time_us, state.node),
      state.vote > 0 ? `vote ${state.vote}` : "no vote",
      `committed ${state.commit}`,
      `applied ${state.applied}`,
    ];
    return { state, note: parts.join(" \u00b7 ") };
  });
  const [leader] = states.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term);
  const facts = factsNow(scene);
  const members = countedBy(facts) ?? recording.membersOf(leader?.log ?? 0);
  const width = (get("logs").clientWidth || 380) - 28;
  get("logs").replaceChildren(
    make("h2", "Logs at this moment"), logGrid(recording, rows, members, indexesOf(facts), width),
  );
}

/**
 * Fills the narrative's panel. A click on a step calls `choose` with the step's record number.
 * @param {Scene} scene
 * @param {(record: number) => void} choose
 */
export function buildNarrative(scene, choose) {
  const { explanation, marks } = scene;
  const { violation, property, rule, contract, decided, repeat } = explanation;
  /** @type {(string | Node)[]} */
  const parts = [];
  /** @param {string} title @param {string | null} [text] Without it, there is no section. */
  const add = (title, text) => text && parts.push(make("h2", title), make("p", text));
  const guilty = scene.evidence?.cause?.step;
  const untraced = scene.evidence?.cause === null ? explanation.first_breach : null;
  add("The rule", untraced ? null : rule);
  if (guilty) {
    add(`The guilty step, ${guilty.step}`, `Node ${guilty.node} ${guilty.text}.`);
  }
  add("What was violated", violation?.text);
  const report = scene.evidence?.failure.report ?? [];
  add("The property says", report.some((part) => part.name === "events") ? null : property);
  for (const item of unmetOf(explanation)) {
    add(`Expected: ${item.pointer}`, `${item.text}.`);
    if (report.length === 0 && item.in_the_way) {
      parts.push(make("pre.table", item.in_the_way));
    }
  }
  for (const { title, text } of report) {
    parts.push(make("h2", title), make("pre.table", text.trimEnd()));
  }
  add(guilty || explanation.headline ? "What went wrong" : "The node broke its contract", contract);
  if (marks.length > 0) {
    const items = marks.map((mark) => {
      const who = mark.node === 0 ? "" : `node ${mark.node} `;
      const button = make(
        "button",
        make("span.number", `${mark.number}`),
        make("span", make("time", `${secondsOf(mark.time_us)} `), make("b", who), mark.text),
      );
      button.classList.toggle("violation", mark.breach);
      button.dataset.record = `${mark.record}`;
      button.addEventListener("click", () => choose(mark.record));
      return make("li", button);
    });
    parts.push(make("h2", "How it came to that"), make("ol", ...items));
  }
  if (untraced) {
    const { node, step, text } = untraced;
    add("Another observation", `${rule} Node ${node} breaks it in step ${step}: it ${text}.`);
  }
  if (decided) {
    const always = decided.moments[0].failed === decided.tries;
    add("When it was decided", always
      ? "These faults cause the failure with every seed that was tried."
      : `From ${secondsOf(decided.always_us)} on, the run fails with every seed that was tried. ` +
        "The red curve below shows how often it fails if the seed changes at a given moment.");
  }
  if (repeat) {
    parts.push(make("h2", "To run it again"), make("code", repeat));
  }
  get("narrative").replaceChildren(...parts);
}

/** Gives the CSS class "repeated" to each narrative paragraph whose text is also in #cards. */
export function markRepeated() {
  const shown = [...get("cards").querySelectorAll("p, pre")].map((one) => one.textContent);
  for (const paragraph of get("narrative").querySelectorAll("h2 + p, h2 + pre")) {
    for (const part of [paragraph, paragraph.previousElementSibling]) {
      part?.classList.toggle("repeated", shown.includes(paragraph.textContent));
    }
  }
}

/**
 * Highlights the selected step in the narrative, and scrolls to it.
 * @param {Scene} scene
 */
export function markNarrative(scene) {
  const panel = get("narrative");
  for (const button of panel.querySelectorAll("button")) {
    const isHere = button.dataset.record === `${scene.record}`;
    button.setAttribute("aria-current", `${isHere}`);
    if (isHere) {
      /* Only the panel scrolls, not the page. */
      const top = button.offsetTop - panel.offsetTop;
      const low = top + button.offsetHeight - panel.clientHeight;
      panel.scrollTop = Math.min(Math.max(panel.scrollTop, low + 8), top);
    }
  }
}
