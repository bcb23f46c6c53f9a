/**
 * Turns the user's clicks in the playground (an interactive page) into timed steps of the
 * scenario (the JSON that defines a run), so that a saved scenario reproduces the run.
 */

/** The value of "comment" that marks a step as made by a click. */
const BY_HAND = "by hand";

/**
 * @typedef {Object} Step An item of the scenario's "faults": one timed action.
 * @property {string} [at] Its start, from the start of the run, such as "5ms".
 * @property {string} [for] Its duration. If absent, it lasts to the end of the run.
 * @property {string} [comment] Free text; BY_HAND for a clicked step.
 * @property {unknown} [crash] The node to crash.
 * @property {{from: unknown, to: unknown, both_ways?: boolean}} [cut] The link to cut, by its
 *   nodes.
 */

/**
 * @typedef {{faults?: Step[], duration?: string} & Record<string, unknown>} Scenario A run's parsed
 *   JSON.
 */

/** @param {number} time_us Whole microseconds, to write like "1.5ms". */
const formatDuration = (time_us) => `${time_us / 1000}ms`;

/** @param {string} duration A text like "1.5ms", to convert to microseconds. */
const parseDuration = (duration) => Math.round(Number.parseFloat(duration) * 1000);

/**
 * Returns the start of a clicked step in microseconds, or -1 for any other step.
 * @param {Step} step
 */
function startOf(step) {
  return step.comment === BY_HAND ? parseDuration(step.at ?? "0ms") : -1;
}

/**
 * Returns the end of a clicked step in microseconds, or Infinity if it has none.
 * @param {Step} step
 */
function endOf(step) {
  return step.for === undefined ? Infinity : startOf(step) + parseDuration(step.for);
}

/**
 * Returns the scenario without the clicks after `now_us`, including those that end a fault.
 * @param {Scenario} scenario
 * @param {number} now_us
 * @returns {Scenario}
 */
function withoutLaterClicks(scenario, now_us) {
  const faults = (scenario.faults ?? [])
    .filter((step) => startOf(step) <= now_us)
    .map((step) => {
      const { for: _, ...open } = step;
      return step.comment === BY_HAND && endOf(step) > now_us ? open : step;
    });
  return { ...scenario, faults };
}

/**
 * Returns the scenario with `action` begun now, or ended now if an earlier click began it.
 * @param {Scenario} scenario
 * @param {number} now_us
 * @param {Step} action The fault, such as {crash: 2}, without times.
 * @returns {Scenario}
 */
export function toggle(scenario, now_us, action) {
  const { faults = [], ...rest } = withoutLaterClicks(scenario, now_us);
  const same = JSON.stringify(action);
  const open = faults.findIndex((step) => {
    const { at: _at, comment, ...what } = step;
    return comment === BY_HAND && JSON.stringify(what) === same;
  });
  if (open < 0) {
    return add(scenario, now_us, action);
  }
  const ended = faults.map((step, i) => {
    const { comment, ...begun } = step;
    const lasts_us = Math.max(now_us - startOf(step), 1);
    return i === open ? { ...begun, for: formatDuration(lasts_us), comment } : step;
  });
  return { ...rest, faults: ended };
}

/**
 * Returns the scenario with `action` added at `now_us`, without an end.
 * @param {Scenario} scenario
 * @param {number} now_us
 * @param {Record<string, unknown>} action
 * @returns {Scenario}
 */
export function add(scenario, now_us, action) {
  const { faults = [], ...rest } = withoutLaterClicks(scenario, now_us);
  const step = { at: formatDuration(now_us), ...action, comment: BY_HAND };
  return { ...rest, faults: [...faults, step] };
}
