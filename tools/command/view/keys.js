/** The page's keyboard commands and buttons, and the help dialog that lists them. */

import { get, make } from "view/dom";

/**
 * @typedef {Object} Command An action that the user starts by a key or a button.
 * @property {string} name  The value of the data-do attribute of its button.
 * @property {string[]} keys Values of KeyboardEvent.key.
 * @property {string} help Its description in the help dialog.
 */

/** @type {Command[]} */
export const COMMANDS = [
  { name: "view", keys: ["v"], help: "what led to a failure, or the timeline of the run" },
  { name: "side", keys: ["s"], help: "hide or show the text at the side" },
  { name: "previous", keys: ["ArrowLeft"], help: "a step back" },
  { name: "next", keys: ["ArrowRight"], help: "the next step" },
  { name: "previous-own", keys: ["Shift+ArrowLeft"], help: "a step back of the same node" },
  { name: "next-own", keys: ["Shift+ArrowRight"], help: "the next step of the same node" },
  { name: "up", keys: ["ArrowUp"], help: "the node above, at this time" },
  { name: "down", keys: ["ArrowDown"], help: "the node below, at this time" },
  { name: "narrative-back", keys: ["p"], help: "the step before in the story" },
  { name: "narrative-on", keys: ["n"], help: "the next step of the story" },
  { name: "nearer", keys: ["+", "="], help: "zoom in; so does the wheel" },
  { name: "further", keys: ["-"], help: "zoom out" },
  { name: "left", keys: ["a"], help: "move to earlier times; or drag the picture" },
  { name: "right", keys: ["d"], help: "move to later times" },
  { name: "whole", keys: ["0"], help: "the whole run" },
  { name: "failure", keys: ["f"], help: "the story of the failure, in the timeline" },
  { name: "fold", keys: ["t"], help: "even time, or room for each step of the story" },
  { name: "routine", keys: ["m"], help: "hide or show heartbeats and answers" },
  { name: "find", keys: ["/"], help: "find text; Enter finds the next, Shift+Enter the one before" },
  { name: "help", keys: ["?"], help: "this list" },
];

const ARROW_SYMBOLS = { ArrowLeft: "\u2190", ArrowRight: "\u2192", ArrowUp: "\u2191", ArrowDown: "\u2193" };

/** @param {string} key A key's name, which is returned with arrows as symbols. */
function keyLabel(key) {
  return Object.entries(ARROW_SYMBOLS).reduce((text, [name, sign]) => text.replace(name, sign), key);
}

/** Fills the help dialog with the keys and the timeline's legend. */
export function buildHelp() {
  const lines = COMMANDS.flatMap(({ keys, help }) => [
    make("dt", keys.map(keyLabel).join(" or ")),
    make("dd", help),
  ]);
  const legend = [
    ["thick bar", "a leader; striped: a candidate; thin: a follower. The colour is the term"],
    ["line under a bar", "a write that is not on disk yet"],
    ["boxes", "the end of the log: the term in the box, the index above it. Filled: the node " +
      "knows that it is committed. Dashed: not on disk yet. A frame: a leader lacks an entry " +
      "that was committed"],
    ["lines", "messages; thin ones are heartbeats and answers. With a cross: lost. Dashed: " +
      "overtaken by a later one. Dotted: arrived once more"],
    ["dense hatching", "the node is down. Behind the clients: no request is answered"],
    ["wide hatching", "the node is paused, is cut off from a majority, or its disk hangs"],
    ["hatched strip", "a lesser fault of the node, such as a cut link, a slow disk or a wrong clock"],
    ["pale stripes", "messages that are too many to draw; zoom in to see each"],
    ["numbers", "the steps of the story"],
    ["1 to 9", "hide or show that node"],
  ].flatMap(([term, text]) => [make("dt", term), make("dd", text)]);
  const close = make("button", "Close");
  const dialog = /** @type {HTMLDialogElement} */ (get("help"));
  close.addEventListener("click", () => dialog.close());
  dialog.replaceChildren(
    make("h2", "Keys"), make("dl", ...lines), make("h2", "The timeline"), make("dl", ...legend), close,
  );
}

/**
 * Calls `act` with a command's name when its key or button is pressed, and `node` with the
 * number when a key from 1 to 9 is pressed.
 * @param {(name: string) => void} act
 * @param {(node: number) => void} node
 * @param {AbortSignal} signal Removes the listeners.
 */
export function listen(act, node, signal) {
  document.addEventListener("keydown", (event) => {
    const isTyping = event.target instanceof Element && event.target.matches("input, textarea, select");
    if (isTyping || event.ctrlKey || event.metaKey || event.altKey) {
      return;
    }
    const key = event.shiftKey && event.key.startsWith("Arrow") ? `Shift+${event.key}` : event.key;
    const command = COMMANDS.find(({ keys }) => keys.includes(key));
    if (command !== undefined) {
      event.preventDefault();
      act(command.name);
    } else if (/^[1-9]$/.test(key)) {
      node(Number(key));
    }
  }, { signal });
  for (const button of document.querySelectorAll("[data-do]")) {
    const name = /** @type {HTMLElement} */ (button).dataset.do ?? "";
    button.addEventListener("click", () => act(name), { signal });
  }
}
