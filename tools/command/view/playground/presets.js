/** The scenarios that have a button in the playground, the interactive simulator page. */

/**
 * @typedef {Object} Preset A button that plays a scenario, which is the definition of a run.
 * @property {string} name   A built-in scenario, or "" for OWN_CLUSTER.
 * @property {string} title The label of the button.
 * @property {string} hint   The subtitle of the button.
 * @property {number} speed  Virtual seconds per real second; a value of the speed menu.
 * @property {number} from_us The virtual time at which playback starts.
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

/** The default scenario. It has no faults, and its messages are slow enough to see. */
export const OWN_CLUSTER = {
  description: "A cluster of your own.",
  nodes: 5,
  duration: "10m",
  network: { delay: { uniform: ["12ms", "20ms"] } },
  workload: { clients: 2, rate: "8/s", keys: 2 },
};
