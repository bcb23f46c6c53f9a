/**
 * The state that all parts of the page share: the run, the visible part, and the lanes. A record
 * is a row number in the run's table of steps, crashes and faults.
 */

import { Labels } from "view/labels";
import { roleSpansOf, faultsOf, writesOf } from "view/spans";
import { readTheme } from "view/theme";

/**
 * @typedef {Object} Lane One node's horizontal strip in the timeline, in pixels.
 * @property {number} node The node's id.
 * @property {number} top The y of its upper edge.
 * @property {number} height
 * @property {number} bar    The y of the middle of the bar that shows the node's role.
 * @property {boolean} wide Whether it is tall enough for text and logs.
 */

/**
 * A line of the failure's explanation, as the timeline marks it: with its `number`, from 1, and
 * the `record` of its step. `node` is 0 for a fault or another event of the whole cluster.
 * @typedef {import("view/records").NarrativeLine & {number: number, record: number,
 *   node: number}} Mark
 */

/** Heights in pixels. */
export const BAR = 15; /* the bar that shows a node's role, at its thickest */
export const WIDE_LANE = 90; /* the smallest lane with text and logs */
const NARROW_LANE = 24; /* the smallest lane without them */

/** The height from which a lane has room for two lines of text. */
export const HIGH_LANE = 104;

/** A run, and the user's current view of it. */
export class Scene {
  /**
   * @param {Recording} recording The run, with its indexes.
   * @param {import("view/axis").Window} window The visible span of time.
   * @param {Mark[]} marks The steps that led to the failure; none if the run did not fail.
   * @param {RunData} data
   */
  constructor(recording, window, marks, { explanation, evidence, diagnosis }) {
    this.recording = recording;
    this.window = window;
    this.marks = marks;
    this.explanation = explanation; /* How the run ended. */
    this.evidence = evidence; /* The steps and values that show a failure, if any. */
    this.diagnosis = diagnosis; /* The source lines to blame, if known. */
    /** The boxes that the diagram's labels occupy. */
    this.labels = new Labels(0);
    this.theme = readTheme(); /* The page's colours. */
    /** The record that the user has selected. */
    this.record = 0;
    /** @type {Set<number>} Nodes that are not shown. */
    this.hiddenNodes = new Set();
    /** @type {Set<string>} Kinds of messages that are not shown. */
    this.hiddenKinds = new Set();
    /** @type {Lane[]} The shown lanes, from the top down. */
    this.lanes = [];
    /** @type {(Lane | undefined)[]} By node id; undefined if the node is hidden. */
    this.laneOf = [];

    const nodes = recording.nodeIds;
    /** By node id: the time spans of its roles, its faults, and its unfinished disk writes. */
    this.roleSpans = [[], ...nodes.map((node) => roleSpansOf(recording, node))];
    this.faults = [[], ...nodes.map((node) => faultsOf(recording, node))];
    this.writes = [{ from: [], to: [] }, ...nodes.map((node) => writesOf(recording, node))];
    /** The record of the step that violated a property, or -1. */
    this.failed = explanation.violation
      ? recording.stepRecords[explanation.violation.step] ?? -1
      : -1;
    /** The records of the steps that the explanation mentions. */
    this.explained = new Set(marks.map((mark) => mark.record));
  }

  /**
   * Divides `height` pixels, from the y `top` down, into lanes for the shown nodes.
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
