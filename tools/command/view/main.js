/**
 * The entry point of the page that 'raftsim view' writes. It decodes the embedded run, shows
 * its timeline or the cause of its failure, and carries out the user's commands. A record is a
 * numbered row of the run: a step, start, crash, write or fault. The narrative is the list of
 * steps that led to the failure, and a mark is one of them.
 */

import { Axis, Window } from "view/axis";
import { showCause } from "view/cause";
import { Diagram } from "view/diagram";
import { get, make } from "view/dom";
import { findText } from "view/find";
import { buildHelp, listen } from "view/keys";
import { buildNarrative, markRepeated, markNarrative, showLogs, showStep } from "view/panels";
import { follow } from "view/pointer";
import { Recording } from "view/recording";
import { readRunData } from "view/records";
import { Scene } from "view/scene";
import { axisOf, marksOf, omissionOf, recordOf, headlineOf, showHeadline, frameNarrative } from "view/summary";
import { chooseColours } from "view/theme";

/** The frequent kinds of message that the user can hide or show with one key. */
const ROUTINE_MESSAGES = ["append_response", "pre_vote_response", "read_response", "install_response"];

/** The commands that work in the view of a failure. Any other switches to the timeline. */
const CAUSE_VIEW_COMMANDS = ["view", "cause", "side", "help"];

/** The controller of the page for one run. */
export class Page {
  /** @param {RunData} data */
  constructor(data) {
    this.data = data; /* The embedded run, with its explanation. */
    chooseColours(data.run);
    const recording = new Recording(data.run);
    const marks = marksOf(recording, data.explanation);
    this.recording = recording; /* The run's records, indexed for look-ups. */
    this.window = new Window(axisOf(recording, marks), 800); /* The visible span of time. */
    this.scene = new Scene(recording, this.window, marks, data); /* Shared by all views. */
    const canvas = /** @type {HTMLCanvasElement} */ (get("diagram"));
    this.diagram = new Diagram(canvas, this.scene); /* The timeline's canvas. */
    this.listeners = new AbortController(); /* Removes the event listeners, for another Page. */
    const { good, text } = headlineOf(data.explanation, data.evidence);
    this.headline = { text, look: good ? "good" : "wrong" }; /* How the run ended; `look` is a CSS class. */
    /** Whether the timeline has been zoomed to its initial span of time. */
    this.isFramed = false;
    /** @type {(record: number) => void} Is called when the user selects a record. */
    this.onChoice = () => {};
  }

  /**
   * Fills the page, installs its listeners, and shows the first view.
   * @param {boolean} [showsEnd] If false, the view of the failure stays hidden.
   */
  start(showsEnd = true) {
    const { scene, diagram, recording } = this;
    const { explanation, description, implementation, note = "" } = this.data;
    const title = `${explanation.file}, seed ${explanation.seed}`;
    document.title = showsEnd ? title : document.title;
    const whose = implementation ? ` (${implementation})` : "";
    get("note").textContent = note.trimEnd();
    get("note").hidden = note === "";
    get("about").textContent = `${title}${whose}. ${omissionOf(recording.run)}${description}`;
    get("about").title = get("about").textContent ?? "";
    get("view").hidden = scene.evidence === undefined || !showsEnd;
    get("fold").hidden = scene.marks.length === 0;
    get("to-narrative").hidden = scene.marks.length === 0;
    buildHelp();
    buildNarrative(scene, (record) => this.choose(record));
    this.buildFilter();
    scene.record = this.recordOfAddress() ?? this.firstRecord();
    this.showView(!get("view").hidden && this.recordOfAddress() === null ? "cause" : "timeline");
    const { signal } = this.listeners;
    const resized = new ResizeObserver(() => this.layOut());
    resized.observe(get("picture"));
    resized.observe(get("width"));
    signal.addEventListener("abort", () => resized.disconnect());
    matchMedia("(prefers-color-scheme: dark)").addEventListener(
      "change", () => diagram.resize(), { signal },
    );
    addEventListener(
      "hashchange", () => this.choose(this.recordOfAddress() ?? scene.record), { signal },
    );
    follow(diagram, (record) => this.choose(record), signal);
    listen((name) => this.act(name), (node) => this.toggleNode(node), signal);
    const find = /** @type {HTMLInputElement} */ (get("find"));
    find.addEventListener("keydown", (event) => {
      if (event.key === "Enter") {
        const found = findText(recording, find.value, scene.record, event.shiftKey ? -1 : 1);
        find.setCustomValidity(found < 0 ? "Nothing in this run says that" : "");
        find.reportValidity();
        this.choose(found < 0 ? scene.record : found);
      } else if (event.key === "Escape") {
        find.blur();
      }
    }, { signal });
  }

  get showsCause() {
    return document.body.dataset.view === "cause";
  }

  /** Draws what is shown, for the size that it has now. */
  layOut() {
    const { scene } = this;
    showHeadline(this.headline.text, this.headline.look);
    if (this.showsCause && scene.evidence !== undefined) {
      showCause(scene, scene.evidence, (step) => this.choose(recordOf(this.recording, step)));
      markRepeated();
    } else {
      this.diagram.resize();
    }
  }

  /** @param {"cause" | "timeline"} view The view to switch to. */
  showView(view) {
    document.body.dataset.view = view;
    get("to-cause").ariaPressed = `${view === "cause"}`;
    get("to-timeline").ariaPressed = `${view === "timeline"}`;
    this.layOut();
    if (view === "cause") {
      get("narrative").scrollTop = 0;
      history.replaceState(null, "", location.href.split("#")[0]);
      return;
    }
    if (!this.isFramed) {
      this.isFramed = true;
      frameNarrative(this.window, this.scene.marks);
    }
    this.showRecord(this.scene.record);
  }

  /**
   * Returns the record at which the timeline opens: at a broken rule, or else at the failure or the
   * first leader.
   */
  firstRecord() {
    const { marks, failed, evidence } = this.scene;
    const { records } = this.recording.run;
    if (evidence?.cause) {
      return recordOf(this.recording, evidence.cause.step);
    }
    if (failed >= 0) {
      return failed;
    }
    if (marks.length > 0) {
      return marks[marks.length - 1].record;
    }
    const { from_us } = this.recording.run;
    const led = records.role.findIndex(
      (role, record) => role === this.recording.LEADER && records.time_us[record] >= from_us,
    );
    return Math.max(led, 0);
  }

  /** Returns the record that the page's address names, or null. */
  recordOfAddress() {
    const match = /^#step=(\d+)$/.exec(location.hash);
    const record = match === null ? -1 : this.recording.stepRecords[Number(match[1])] ?? -1;
    return record < 0 ? null : record;
  }

  /** @param {number} record Is shown in the timeline as the user's choice; calls onChoice. */
  choose(record) {
    if (this.showsCause) {
      this.showView("timeline");
    }
    this.showRecord(record);
    this.onChoice(record);
  }

  /** @param {number} record Becomes the selected one, in the diagram, panels and URL. */
  showRecord(record) {
    const { scene, window } = this;
    const { step, time_us } = this.recording.run.records;
    scene.record = record;
    const x = window.x(time_us[record]);
    if (x < 0 || x > window.width) {
      window.move(x - window.width / 2);
    }
    showStep(scene);
    showLogs(scene);
    markNarrative(scene);
    this.diagram.refresh();
    history.replaceState(null, "", `#step=${step[record]}`);
  }

  /**
   * Selects the next or the previous step, if there is one.
   * @param {number} by 1 for the next step, -1 for the previous one.
   * @param {number} node Only this node's steps count; 0 for any node.
   */
  step(by, node) {
    const { records } = this.recording.run;
    const { hiddenNodes } = this.scene;
    for (let at = this.scene.record + by; at >= 0 && at < records.count; at += by) {
      const isWanted = !hiddenNodes.has(records.node[at]) && (node === 0 || records.node[at] === node);
      if (records.kind[at] === this.recording.STEP && isWanted) {
        this.choose(at);
        return;
      }
    }
  }

  /** @param {number} by 1 selects the narrative's next step, and -1 its previous one. */
  stepInNarrative(by) {
    const { marks, record } = this.scene;
    const next = by > 0
      ? marks.find((mark) => mark.record > record)
      : [...marks].reverse().find((mark) => mark.record < record);
    if (next !== undefined) {
      this.choose(next.record);
    }
  }

  /** @param {number} by Moves the selection down by this many nodes; up if negative. */
  changeNode(by) {
    const { lanes, record } = this.scene;
    const here = lanes.findIndex(({ node }) => node === this.recording.run.records.node[record]);
    const lane = lanes[here + by];
    const state = lane === undefined ? -1 : this.recording.stateAt(lane.node, record);
    if (state >= 0) {
      this.choose(state);
    }
  }

  /** Switches the axis between linear time and "folded" time, which gives each mark equal room. */
  fold() {
    const { window, scene } = this;
    const from = window.from_us;
    const to = window.to_us;
    const isFolded = window.axis.folded;
    window.axis = isFolded ? Axis.even(this.recording.run.end_us, this.recording.run.from_us) : axisOf(this.recording, scene.marks);
    window.show(window.axis.positionOf(from), window.axis.positionOf(to));
    get("fold").textContent = isFolded ? "Story time" : "Even time";
  }

  /** @param {string} name The user's command to carry out: a key of `commands` below. */
  act(name) {
    if (this.showsCause && !CAUSE_VIEW_COMMANDS.includes(name)) {
      this.showView("timeline");
    }
    const { window, scene } = this;
    const x = window.x(this.recording.run.records.time_us[scene.record]);
    const middle = x > 0 && x < window.width ? x : window.width / 2;
    const node = this.recording.run.records.node[scene.record];
    /** @type {Record<string, () => void>} */
    const commands = {
      view: () => this.showView(this.showsCause || get("view").hidden ? "timeline" : "cause"),
      cause: () => this.showView("cause"),
      timeline: () => this.showView("timeline"),
      side: () => document.querySelector("aside")?.toggleAttribute("hidden"),
      previous: () => this.step(-1, 0),
      next: () => this.step(1, 0),
      "previous-own": () => this.step(-1, node),
      "next-own": () => this.step(1, node),
      up: () => this.changeNode(-1),
      down: () => this.changeNode(1),
      "narrative-back": () => this.stepInNarrative(-1),
      "narrative-on": () => this.stepInNarrative(1),
      nearer: () => window.zoom(0.6, middle),
      further: () => window.zoom(1 / 0.6, middle),
      left: () => window.move(-window.width / 4),
      right: () => window.move(window.width / 4),
      whole: () => window.show(0, window.axis.end),
      failure: () => {
        frameNarrative(window, scene.marks);
        this.choose(this.firstRecord());
      },
      fold: () => this.fold(),
      routine: () => this.toggleKinds(ROUTINE_MESSAGES),
      find: () => get("find").focus(),
      help: () => /** @type {HTMLDialogElement} */ (get("help")).showModal(),
    };
    commands[name]?.();
    this.diagram.refresh();
  }

  /** @param {number} node Is hidden if it is shown, and shown if it is hidden. */
  toggleNode(node) {
    const { hiddenNodes } = this.scene;
    if (node <= this.recording.run.nodes && !hiddenNodes.delete(node)) {
      hiddenNodes.add(node);
    }
    this.buildFilter();
    this.diagram.resize();
  }

  /** @param {string[]} kinds Kinds of message to hide, or to show if all are hidden. */
  toggleKinds(kinds) {
    const { hiddenKinds } = this.scene;
    const isHidden = kinds.every((kind) => hiddenKinds.has(kind));
    kinds.forEach((kind) => (isHidden ? hiddenKinds.delete(kind) : hiddenKinds.add(kind)));
    this.buildFilter();
    this.diagram.refresh();
  }

  /** Fills the menu of checkboxes that hide nodes and kinds of message. */
  buildFilter() {
    const { scene } = this;
    /** @param {string} text @param {boolean} on @param {() => void} change */
    const choice = (text, on, change) => {
      const box = /** @type {HTMLInputElement} */ (make("input"));
      box.type = "checkbox";
      box.checked = on;
      box.addEventListener("change", change);
      return make("label", box, ` ${text}`);
    };
    const kinds = this.recording.run.names.message;
    get("choices").replaceChildren(
      make("h2", "Nodes"),
      ...this.recording.nodeIds.map((node) =>
        choice(`${node}`, !scene.hiddenNodes.has(node), () => this.toggleNode(node))),
      make("h2", "Messages"),
      ...kinds.map((kind) =>
        choice(kind, !scene.hiddenKinds.has(kind), () => this.toggleKinds([kind]))),
    );
  }
}

/** The element with the embedded run; null in the interactive page, which simulates its own. */
const runElement = document.getElementById("run");
if (runElement !== null) {
  readRunData(runElement.textContent ?? "").then(
    (data) => new Page(data).start(),
    (error) => {
      get("sentence").textContent =
        `The page is damaged, or this browser is too old for it: ${error}`;
    },
  );
}
