/** Makes chips: the page's small coloured labels for terms, nodes and notable steps. */

import { make } from "view/dom";
import { colourOf } from "view/theme";

/** @typedef {string | Node} Part A piece of a caption: text, or a DOM node such as a chip. */

/**
 * Gives an element the colours of a Raft term, as CSS variables, and returns the element.
 * @param {HTMLElement} element
 * @param {number} term
 */
export function tint(element, term) {
  const [fill, ink] = colourOf(term);
  element.style.setProperty("--fill", fill);
  element.style.setProperty("--on-fill", ink);
  element.style.setProperty("--pale", `${fill}26`);
  return element;
}

/** @param {number} term The Raft term that the chip names and takes its colour from. */
export function termChip(term) {
  return tint(make("span.term", `term ${term}`), term);
}

/**
 * Returns a chip with a node's number.
 * @param {number} node
 * @param {string} [look] A CSS class.
 */
export function nodeChip(node, look = "plain") {
  return make(`span.node.${look}`, `${node}`);
}

/**
 * Returns the chip that marks a step as the cause or as the point of failure.
 * @param {"cause" | "violation" | "failure"} name
 */
export function tag(name) {
  return make(`span.tag.${name}`, name === "cause" ? "guilty step" : name);
}

/**
 * Formats a range of log indexes: "3", or "3\u20135".
 * @param {number} first
 * @param {number} last
 */
export function range(first, last) {
  return first >= last ? `${last}` : `${first}\u2013${last}`;
}
