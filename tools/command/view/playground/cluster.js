/**
 * Draws the playground's cluster at one instant, as a ring of servers in SVG. The user clicks a
 * server to crash or start it, and a link to cut or restore it.
 */

import { draw } from "view/dom";
import { membershipOf } from "view/grid";
import { colourOf } from "view/theme";

const MAX_RADIUS = 54; /* of a server's circle, in pixels */
const MIN_TEXT_RADIUS = 35; /* A smaller circle does not show its role and term. */

/** The gap between a server and the arc around it that shows its timer, in pixels. */
const TIMER_GAP = 7;

/** The most messages in flight that a frame draws. */
const MAX_MESSAGES = 200;

/**
 * @typedef {Object} Frame The input for drawing one frame of the animation.
 * @property {Recording} recording The run, as numbered records of the nodes' states.
 * @property {import("view/messages").MessageIndex} index Finds the messages in flight.
 * @property {Float64Array} deadlines By record: the virtual time at which its node's timer is due.
 * @property {number} timeout_us The duration that a timer's full arc stands for.
 * @property {number} flight_us The shortest virtual duration for which a message is shown.
 * @property {number} record The number of the last record up to `now_us`.
 * @property {number} now_us The virtual time that is shown.
 */

/**
 * Makes an element work with the mouse and with keys.
 * @param {Element} element
 * @param {string} label Its tooltip and accessible name.
 * @param {() => void} act Is called on a click, Enter or Space.
 */
function makeButton(element, label, act) {
  element.setAttribute("role", "button");
  element.setAttribute("tabindex", "0");
  element.setAttribute("aria-label", label);
  element.append(draw("title", {}, label));
  element.addEventListener("click", act);
  element.addEventListener("keydown", (event) => {
    const { key } = /** @type {KeyboardEvent} */ (event);
    if (key === "Enter" || key === " ") {
      event.preventDefault();
      act();
    }
  });
}

/**
 * Returns the longest duration for which any follower set its timer, in microseconds.
 * @param {Recording} recording
 * @param {Float64Array} deadlines As in Frame.
 */
export function timeoutOf({ run: { records }, FOLLOWER }, deadlines) {
  return deadlines.reduce((longest, deadline, i) =>
    (records.role[i] === FOLLOWER ? Math.max(longest, deadline - records.time_us[i]) : longest), 1);
}

/** The SVG picture of the servers, their links and the messages in flight. */
export class Cluster {
  /**
   * @param {Element} container The element that the picture fills.
   * @param {(node: number) => void} clickServer Is called when a server is clicked.
   * @param {(a: number, b: number) => void} clickLink Is called with a clicked link's two nodes.
   */
  constructor(container, clickServer, clickLink) {
    this.container = container;
    this.clickServer = clickServer;
    this.clickLink = clickLink;
    this.nodes = 0; /* How many servers the picture has. */
    this.radius = MAX_RADIUS; /* of each server */
    this.size = { width: 0, height: 0 }; /* of the container, when the picture was built */
    this.picture = draw("svg", { role: "group", "aria-label": "The cluster" }); /* The root SVG element. */
    this.messages = draw("g", { "pointer-events": "none" }); /* The group of the messages' dots. */
    /** @type {Element[]} The clickable line between each pair of servers. */
    this.links = [];
    /** @type {Element[]} The clickable circle of each server, from node 1 on. */
    this.servers = [];
    container.replaceChildren(this.picture);
  }

  /** @param {number} node The server whose centre is returned, in pixels. */
  #positionOf(node) {
    const { nodes, size: { width, height } } = this;
    const margin = this.radius + TIMER_GAP + 5;
    const angle = (2 * Math.PI * (node - 1)) / nodes;
    /* An odd ring has no server at the bottom. */
    const below = nodes % 2 === 0 ? 1 : Math.cos(Math.PI / nodes);
    const tall = nodes === 1 ? 0 : (height - 2 * margin) / (1 + below);
    const wide = Math.min(width / 2 - margin, tall * 1.15);
    return {
      x: width / 2 + wide * Math.sin(angle),
      y: nodes === 1 ? height / 2 : margin + tall * (1 - Math.cos(angle)),
    };
  }

  /** @param {number} node */
  #makeServer(node) {
    const { radius } = this;
    const { x, y } = this.#positionOf(node);
    const hasText = radius >= MIN_TEXT_RADIUS;
    const server = draw("g", { class: "server", "data-server": node,
      transform: `translate(${x} ${y})` });
    const small = { class: "state", "font-size": radius * 0.26, display: hasText ? "" : "none" };
    server.append(
      draw("circle", { class: "track", r: radius + TIMER_GAP }),
      draw("circle", { class: "timer", r: radius + TIMER_GAP, pathLength: 1, transform: "rotate(-90)" }),
      draw("circle", { class: "body", r: radius }),
      draw("text", { class: "number", y: radius * (hasText ? -0.2 : 0.3),
        "font-size": radius * (hasText ? 0.5 : 0.85) }, `${node}`),
      draw("text", { ...small, y: radius * 0.22 }),
      draw("text", { ...small, y: radius * 0.58 }),
    );
    makeButton(server, `crash or start server ${node}`, () => this.clickServer(node));
    return server;
  }

  /** Creates the elements of the links and servers, for the current `nodes` and `size`. */
  #build() {
    const { nodes, size } = this;
    const side = Math.min(size.width, size.height);
    const apart = Math.sin(Math.PI / Math.max(nodes, 3));
    const touching = ((side / 2) * apart) / (1 + apart);
    this.radius = Math.max(Math.min(MAX_RADIUS, side / 8.5, touching - TIMER_GAP - 8), 4);
    this.links = [];
    for (let a = 1; a <= nodes; a++) {
      for (let b = a + 1; b <= nodes; b++) {
        const [from, to] = [this.#positionOf(a), this.#positionOf(b)];
        const ends = { x1: from.x, y1: from.y, x2: to.x, y2: to.y };
        const link = draw("g", { class: "link", "data-link": `${a}-${b}` });
        link.append(draw("line", { ...ends, class: "reach" }), draw("line", ends));
        makeButton(link, `cut or mend the link of ${a} and ${b}`, () => this.clickLink(a, b));
        this.links.push(link);
      }
    }
    this.servers = Array.from({ length: nodes }, (_, i) => this.#makeServer(i + 1));
    this.picture.replaceChildren(...this.links, this.messages, ...this.servers);
  }

  /** @param {Frame} frame The instant to draw. */
  show(frame) {
    const { recording, now_us } = frame;
    const { clientWidth: width, clientHeight: height } = this.container;
    if (recording.run.nodes !== this.nodes || width !== this.size.width || height !== this.size.height) {
      this.nodes = recording.run.nodes;
      this.size = { width, height };
      this.#build();
    }
    const blocked = new Set(
      (recording.conditionsAt(now_us)?.blocked ?? []).map(([a, b]) => `${Math.min(a, b)}-${Math.max(a, b)}`),
    );
    for (const link of this.links) {
      link.classList.toggle("cut", blocked.has(link.getAttribute("data-link") ?? ""));
    }
    this.servers.forEach((server, i) => this.#showServer(server, i + 1, frame));
    this.#showMessages(frame);
  }

  /**
   * @param {Element} server
   * @param {number} node
   * @param {Frame} frame
   */
  #showServer(server, node, { recording, record, deadlines, timeout_us, now_us }) {
    const at = recording.stateAt(node, record);
    const { role, term, log } = at < 0 ? { role: "down", term: 0, log: 0 } : recording.state(at);
    const waits = role !== "down" && role !== "leader";
    const left = waits ? Math.min(Math.max((deadlines[at] - now_us) / timeout_us, 0), 1) : 0;
    const [, timer, body, ...texts] = server.children;
    const [fill, ink] = role === "down" ? ["", "currentColor"] : colourOf(term);
    const membership = membershipOf(recording.membersOf(log), node);
    const isAside = role === "follower" && (membership === "learner" || membership === "non-member");
    timer.setAttribute("stroke-dasharray", `${left} 1`);
    body.setAttribute("fill", fill);
    server.setAttribute("fill", ink);
    server.classList.toggle("leads", role === "leader");
    server.classList.toggle("down", role === "down");
    texts[1].textContent = isAside ? membership : role.replace("pre-candidate", "pre-vote");
    texts[2].textContent = `term ${term}`;
  }

  /**
   * Draws each request as a dot in the colour of its term, larger with entries, and each
   * answer as a ring.
   * @param {Frame} frame
   */
  #showMessages({ recording, index, now_us, flight_us }) {
    const { messages, names, end_us } = recording.run;
    /** @type {Element[]} */
    const dots = [];
    index.each(now_us - flight_us, now_us, (i) => {
      const isLost = messages.arrived[i] === 0;
      const span = Math.max((messages.end_us[i] || end_us) - messages.left_us[i], flight_us);
      const share = (now_us - messages.left_us[i]) / span;
      if (share > 1 || dots.length >= MAX_MESSAGES || names.outcome[messages.outcome[i]] === "never_left") {
        return;
      }
      const [from, to] = [this.#positionOf(messages.from[i]), this.#positionOf(messages.to[i])];
      const edge = this.radius / Math.hypot(to.x - from.x, to.y - from.y);
      const way = edge + share * (1 - 2 * edge) * (isLost ? 0.5 : 1);
      const [fill] = colourOf(messages.term[i]);
      const isResponse = names.message[messages.kind[i]].endsWith("response");
      dots.push(draw("circle", {
        class: "message", cx: from.x + way * (to.x - from.x), cy: from.y + way * (to.y - from.y),
        r: messages.entries[i] > 0 ? 9 : 5.5, stroke: fill, fill: isResponse ? "var(--paper)" : fill,
        opacity: isLost ? 1 - share : 1,
      }));
    });
    this.messages.replaceChildren(...dots);
  }
}
