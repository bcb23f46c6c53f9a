/** The state that all parts of the page share: the run, the visible part, and the lanes. */

import { Labels } from "view/labels";
import { roleSpansOf, faultsOf, writesOf } from "view/spans";
import { readTheme } from "view/theme";

/**
 * @typedef {Object} Lane One node's horizontal strip in the timeline, in pixels.
 * @property {number} node
 * @property {number} top
 * @property {number} height
 * @property {number} bar    The y of the middle of the bar that shows the node's role.
 * @property {boolean} wide  whether there is room for text and logs
 */

/**
 * A numbered step of the failure's explanation, as the timeline marks it.
 * @typedef {Object} Mark
 * @property {number} number  in the narrative, from 1
 * @property {number} record
 * @property {number} time_us
 * @property {number} node    0 for a fault or another event of the whole cluster
 * @property {boolean} violates
 * @property {string} text    the line of the explanation
 */

/** Heights in pixels: the role's bar, and the smallest lane with and without text. */
export const BAR = 15;
export const WIDE_LANE = 90;
const NARROW_LANE = 24;

/** The height from which a lane has room for two lines of text. */
export const HIGH_LANE = 104;

export class Scene {
  /**
   * @param {Recording} recording
   * @param {import("view/axis").Window} window
   * @param {Mark[]} marks
   * @param {RunData} data
   */
  constructor(recording, window, marks, { explanation, evidence, diagnosis }) {
    this.recording = recording;
    this.window = window;
    this.marks = marks;
    this.explanation = explanation;
    this.evidence = evidence;
    this.diagnosis = diagnosis;
    /** The boxes that the diagram's labels occupy. */
    this.labels = new Labels(0);
    this.theme = readTheme();
    /** The chosen record. */
    this.record = 0;
    /**
     * Nodes that are not shown.
     * @type {Set<number>}
     */
    this.hiddenNodes = new Set();
    /**
     * Kinds of messages that are not shown.
     * @type {Set<string>}
     */
    this.hiddenKinds = new Set();
    /** @type {Lane[]} */
    this.lanes = [];
    /**
     * The lane of each node.
     * @type {(Lane | undefined)[]}
     */
    this.laneOf = [];

    const nodes = recording.nodeIds;
    this.roleSpans = [[], ...nodes.map((node) => roleSpansOf(recording, node))];
    this.faults = [[], ...nodes.map((node) => faultsOf(recording, node))];
    this.writes = [null, ...nodes.map((node) => writesOf(recording, node))];
    /** The record of the violation; -1: there is none. */
    this.failed = explanation.violation
      ? recording.stepRecords[explanation.violation.step] ?? -1
      : -1;
    /** The records of the steps that the explanation mentions. */
    this.explained = new Set(marks.map((mark) => mark.record));
  }

  /**
   * Gives the nodes that are shown their lanes.
   * @param {number} top
   * @param {number} height
   */
  layOut(top, height) {
    const shown = this.recording.nodeIds.filter((node) => !this.hiddenNodes.has(node));
    const even = height / Math.max(shown.length, 1);
    /* Where room is scarce, nodes that the explanation does not mention get
     * little. */
    const chosen = shown.filter((node) =>
      even >= WIDE_LANE || this.marks.some((mark) => mark.node === node));
    const rest = height - (shown.length - chosen.length) * NARROW_LANE;
    const most = Math.min(Math.max(rest / Math.max(chosen.length, 1), WIDE_LANE), 180);
    const least = chosen.length === 0 ? Math.max(even, NARROW_LANE) : NARROW_LANE;
    let next = top;
    this.lanes = shown.map((node) => {
      const wide = chosen.includes(node);
      const room = wide ? most : least;
      const bar = next + (wide ? 28 + (room - WIDE_LANE) / 2.5 : room / 2);
      next += room;
      return { node, top: next - room, height: room, bar, wide };
    });
    this.laneOf = [];
    for (const lane of this.lanes) {
      this.laneOf[lane.node] = lane;
    }
  }
}
