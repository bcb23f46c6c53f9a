/**
 * The entry point of the playground, a page that simulates a cluster interactively. It plays
 * back a run that is simulated a little ahead. Each click adds a fault or a write to the scenario
 * (the JSON that defines the run) at the current instant, and the run is repeated from its start.
 */

import { Cluster, timeoutOf } from "play/cluster";
import { PRESETS, OWN_CLUSTER } from "play/presets";
import { add, toggle } from "play/script";
import { Simulator } from "play/simulator";
import { Axis } from "view/axis";
import { GUTTER } from "view/diagram";
import { get, make } from "view/dom";
import { Page } from "view/main";
import { showLogs, showStep } from "view/panels";
import { unpack } from "view/records";
import { showHeadline } from "view/summary";

/** @typedef {import("play/script").Scenario} Scenario */

/** The run is simulated this far ahead of the time that is shown. */
const AHEAD_US = 3e6;

/** The timeline shows this much virtual time before the current instant. */
const VISIBLE_US = 1e6;

/** A message is visible for at least this much wall-clock time, at speeds up to 0.05. */
const MIN_FLIGHT_US = 3e5;

/** The timeline is drawn again at this interval, and the ring of servers in every frame. */
const REDRAW_INTERVAL_MS = 200;

/** The headline that is shown until the run ends. `look` is a CSS class. */
const HINT = { text: "Click a server to crash it, or a link to cut it", look: "" };

/** The controller of the page. Its times in `_us` are virtual, from the start of the run. */
class Playground {
  /**
   * @param {Simulator} simulator
   * @param {Record<string, string>} shipped The JSON text of each built-in scenario, by name.
   */
  constructor(simulator, shipped) {
    this.simulator = simulator;
    this.shipped = shipped;
    /** @type {Scenario} The scenario that is played, with the user's clicks. */
    this.scenario = OWN_CLUSTER;
    this.now_us = 0; /* The instant that is shown. */
    this.horizon_us = 0; /* The instant up to which the run is simulated. */
    this.isOver = false; /* Whether the run ends at `horizon_us`. */
    this.isPlaying = false;
    this.lastFrame = 0; /* When the last frame was drawn, in wall-clock ms. */
    this.lastTimeline = 0; /* When the timeline was last drawn, in wall-clock ms. */
    /** When the nodes' timers are due, and the longest timeout; the ring draws both as arcs. */
    this.timers = { deadlines: new Float64Array(), timeout_us: 1 };
    /** The headline that says how the run ended. */
    this.verdict = HINT;
    /** @type {Page | null} The timeline and panels of the current run. */
    this.page = null;
    this.cluster = new Cluster( /* The picture of the servers, as a ring. */
      get("cluster"),
      (node) => this.act((now) => toggle(this.scenario, now, { crash: node })),
      (a, b) => this.act((now) =>
        toggle(this.scenario, now, { cut: { from: a, to: b, both_ways: true } })),
    );
  }

  /** Fills the menus, installs the listeners, and plays the default scenario. */
  start() {
    get("beside").append(get("logs"));
    get("chosen").append(...PRESETS.map(({ name, title, hint }) => {
      const button = make("button", make("b", title), make("small", hint));
      button.addEventListener("click", () => this.open(name));
      return button;
    }));
    const menu = /** @type {HTMLSelectElement} */ (get("scenarios"));
    const names = Object.keys(this.shipped);
    menu.append(new Option(`All ${names.length} scenarios`, ""),
      ...names.map((name) => new Option(name)));
    menu.addEventListener("change", () => this.open(menu.value));
    addEventListener("resize", () => this.show());
    const editor = /** @type {HTMLTextAreaElement} */ (get("text"));
    editor.addEventListener("input", () => this.read(editor.value));
    get("play").addEventListener("click", () => this.play(!this.isPlaying));
    get("edit").addEventListener("click", () => {
      get("editor").hidden = !get("editor").hidden;
    });
    get("write").addEventListener("click", () =>
      this.act((now) => add(this.scenario, now, { propose: { to: "leader", key: "k" } })));
    get("save").addEventListener("click", () => this.save());
    this.open("");
  }

  /** @param {string} name The built-in scenario to play, or "" for the default, OWN_CLUSTER. */
  open(name) {
    const choice = PRESETS.find((one) => one.name === name);
    [...get("chosen").children].forEach((button, i) =>
      button.setAttribute("aria-pressed", `${PRESETS[i] === choice}`));
    /** @type {HTMLSelectElement} */ (get("scenarios")).value = choice === undefined ? name : "";
    /** @type {HTMLSelectElement} */ (get("speed")).value = `${choice?.speed ?? 0.2}`;
    this.now_us = choice?.from_us ?? 0;
    this.edit(this.shipped[name] ?? this.simulator.pretty(OWN_CLUSTER));
    this.play(true);
    scrollTo(0, 0);
  }

  /** The playback speed, in virtual seconds per real second. */
  get speed() {
    return Number(/** @type {HTMLSelectElement} */ (get("speed")).value);
  }

  get isAtEnd() {
    return this.isOver && this.now_us >= this.horizon_us;
  }

  /** @param {string} text A scenario to put into the editor and simulate. */
  edit(text) {
    /** @type {HTMLTextAreaElement} */ (get("text")).value = text;
    this.read(text);
  }

  /** @param {string} text A scenario to simulate. If it is invalid, its errors are listed. */
  read(text) {
    const problems = this.simulator.open(text);
    get("problems").replaceChildren(...problems.map(({ line, column, pointer, message }) => {
      const button = make("button", `Line ${line}, column ${column}: ${pointer} ${message}`);
      button.addEventListener("click", () => this.goTo(line));
      return make("li", button);
    }));
    if (problems.length === 0) {
      // Clicks edit the scenario, so it needs the standard spelling, which pretty() gives it.
      const typed = JSON.parse(text.replace(/^\uFEFF/, ""));
      this.scenario = JSON.parse(this.simulator.pretty(typed));
      this.simulate();
    }
  }

  /** @param {number} line The editor's line to select, from 1. */
  goTo(line) {
    const editor = /** @type {HTMLTextAreaElement} */ (get("text"));
    const lines = editor.value.split("\n");
    const from = lines.slice(0, line - 1).reduce((size, text) => size + text.length + 1, 0);
    editor.focus();
    editor.setSelectionRange(from, from + (lines[line - 1] ?? "").length);
  }

  /** Simulates up to a little after now, and shows that run. */
  simulate() {
    this.horizon_us = this.now_us + AHEAD_US;
    this.simulator.run(this.horizon_us);
    const data = this.simulator.runData();
    this.isOver = data.explanation.verdict !== "interrupted";
    this.now_us = Math.min(this.now_us, data.run.end_us);
    this.horizon_us = data.run.end_us;
    get("hash").textContent = this.isOver ? `hash ${data.hash}` : "";
    this.page?.listeners.abort();
    this.page = new Page(data);
    this.verdict = this.page.headline;
    this.page.headline = HINT;
    this.timers = { deadlines: data.deadlines, timeout_us: timeoutOf(this.page.recording, data.deadlines) };
    this.page.start(false);
    this.page.window.axis = Axis.even(data.run.end_us);
    this.page.onChoice = (record) => {
      this.play(false);
      this.now_us = data.run.records.time_us[record];
      this.show();
    };
    this.follow();
  }

  /** Scrolls the timeline to `now_us`, and redraws. */
  follow() {
    const { window } = /** @type {Page} */ (this.page);
    const from = Math.max(this.now_us - VISIBLE_US, 0);
    window.show(from, from + VISIBLE_US * 1.25);
    this.show();
  }

  /** Draws the current instant, and covers the part that is simulated ahead. */
  show() {
    const page = /** @type {Page} */ (this.page);
    const { recording, scene, diagram, window } = page;
    const { isAtEnd } = this;
    scene.record = Math.max(recording.recordAt(this.now_us), 0);
    get("step").hidden = this.isPlaying;
    get("narrative").hidden = !isAtEnd;
    get("future").hidden = isAtEnd;
    get("view").hidden = !isAtEnd || scene.evidence === undefined;
    const headline = isAtEnd ? this.verdict : HINT;
    if (headline !== page.headline) {
      page.headline = headline;
      showHeadline(headline.text, headline.look);
    }
    if (!this.isPlaying) {
      showStep(scene);
    }
    showLogs(scene);
    diagram.refresh();
    this.showRing();
    get("future").style.left = `${Math.max(GUTTER + window.x(this.now_us), GUTTER) + 1}px`;
  }

  showRing() {
    const { recording, diagram } = /** @type {Page} */ (this.page);
    const { now_us } = this;
    const flight_us = MIN_FLIGHT_US * Math.min(this.speed, 0.05);
    const record = Math.max(recording.recordAt(now_us), 0);
    this.cluster.show({ recording, index: diagram.index, record, now_us, flight_us, ...this.timers });
    get("now").textContent = `${(now_us / 1e6).toFixed(3)} s`;
  }

  /** @param {boolean} isPlaying True starts or resumes the playback, and false pauses it. */
  play(isPlaying) {
    get("play").textContent = isPlaying ? "Pause" : "Play";
    if (isPlaying && !this.isPlaying) {
      if (this.isAtEnd) {
        this.now_us = 0;
        this.page?.showView("timeline");
      }
      this.lastFrame = performance.now();
      requestAnimationFrame((time) => this.tick(time));
    }
    const changes = this.isPlaying !== isPlaying;
    this.isPlaying = isPlaying;
    if (changes) {
      this.show();
    }
  }

  /** @param {number} time The wall-clock ms of this animation frame, to which playback advances. */
  tick(time) {
    if (!this.isPlaying) {
      return;
    }
    /* A page that was out of sight does not catch up. */
    const passed = Math.min(Math.max(time - this.lastFrame, 0), 100) * 1000 * this.speed;
    this.lastFrame = time;
    this.now_us = Math.min(this.now_us + passed, this.horizon_us);
    if (this.now_us >= this.horizon_us) {
      if (this.isOver) {
        this.follow();
        this.play(false);
        this.page?.act("view");
        return;
      }
      this.simulate();
    }
    if (time - this.lastTimeline >= REDRAW_INTERVAL_MS) {
      this.lastTimeline = time;
      this.follow();
    } else {
      this.showRing();
    }
    requestAnimationFrame((next) => this.tick(next));
  }

  /**
   * Applies a user's action to the scenario at the current instant, and plays on.
   * @param {(now_us: number) => Scenario} change
   */
  act(change) {
    this.now_us = Math.floor(this.now_us);
    this.edit(this.simulator.pretty(change(this.now_us)));
    this.play(true);
  }

  /** Downloads the scenario as a file, cut off at `now_us` unless the run has ended. */
  save() {
    const duration = `${Math.max(Math.floor(this.now_us), 1)}us`;
    const text = this.simulator.pretty(this.isAtEnd ? this.scenario : { ...this.scenario, duration });
    const link = /** @type {HTMLAnchorElement} */ (make("a"));
    link.href = `data:application/json;charset=utf-8,${encodeURIComponent(text)}`;
    link.download = "mine.json";
    link.click();
  }
}

async function loadPlayground() {
  const simulator = await Simulator.load(await unpack(get("module").textContent ?? ""));
  const shipped = new TextDecoder().decode(await unpack(get("shipped").textContent ?? ""));
  new Playground(simulator, JSON.parse(shipped)).start();
}

loadPlayground().catch((error) => {
  get("sentence").textContent = `This browser cannot run the simulator: ${error}`;
});
