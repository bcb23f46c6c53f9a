/** The scenarios that the playground offers first. */

/**
 * @typedef {Object} Preset
 * @property {string} name   of a shipped scenario; "" is the cluster of your own
 * @property {string} title
 * @property {string} hint
 * @property {number} speed  one of the menu
 * @property {number} from_us where it begins to be shown: shortly before its first fault
 */

/** @type {Preset[]} */
export const PRESETS = [
  { name: "", title: "Your own cluster", hint: "five servers, no faults yet", speed: 0.05, from_us: 0 },
  { name: "leader-crash", title: "The leader crashes", hint: "a timer runs out, and wins",
    speed: 0.05, from_us: 1.9e6 },
  { name: "minority-leader", title: "The network splits", hint: "only the majority goes on",
    speed: 0.2, from_us: 1.8e6 },
  { name: "add-server", title: "A server joins", hint: "first a learner, then a voter", speed: 0.05,
    from_us: 1.9e6 },
  { name: "figure-8", title: "Figure 8", hint: "stored, but not committed", speed: 0.01, from_us: 0 },
  { name: "lease-beyond-drift", title: "A stale read", hint: "a slow clock breaks a lease",
    speed: 0.2, from_us: 0.8e6 },
];

/** A cluster in which nothing goes wrong by itself, with messages slow enough to see. */
export const OWN_CLUSTER = {
  description: "A cluster of your own.",
  nodes: 5,
  duration: "10m",
  network: { delay: { uniform: ["12ms", "20ms"] } },
  workload: { clients: 2, rate: "8/s", keys: 2 },
};
