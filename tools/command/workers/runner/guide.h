/* Coverage-guided search (--guided): later runs reuse the best configurations.
 *
 * A seed decides a run's configuration (its "draws": the cluster, its settings,
 * which random faults are on), and then its events. How soon a defect shows
 * depends mostly on the configuration, and it helps to reach many rare coverage
 * points in few steps. The first runs are unguided. Most later runs mix the
 * draws of two of the best runs so far, with a few drawn anew, and take their
 * events from their own seed.
 *
 * Seeds come in rounds of GUIDE_SEEDS. The runs of a round are ranked after
 * every 25 seeds, and forgotten at its end, so a run depends only on the
 * scenario, the node and the seeds of its round.
 *
 * The functions also accept unguided requests. */
#ifndef TOOLS_GUIDE_H
#define TOOLS_GUIDE_H

#include "tools/command/workers/runner/batches.h"
#include "tools/command/workers/runner/request.h"

/* Seeds in a round: enough to learn from, yet few enough for many workers. */
#define GUIDE_SEEDS 250u

/* Returns an error message if --guided conflicts with an option, or NULL. */
const char *guide_conflict(const struct run_request *request);

/* --- where the seeds are divided ------------------------------------------ */

/* Returns how many seeds a worker gets at once: a whole round if guided, or
 * else one seed if `is_slow` (a run takes seconds), or else BATCH_SEEDS. */
uint32_t guide_batch_size(const struct run_request *request, bool is_slow);

/* Returns the first seed of the round of `seed`, or if unguided, `seed`. */
uint64_t guide_first(const struct run_request *request, uint64_t seed);

/* Returns `seed` if unguided or if it starts a round, else the next start. */
uint64_t guide_next_start(const struct run_request *request, uint64_t seed);

/* Turns guiding off in `request` after a run has killed its worker, because a
 * worker that repeated that run to learn from it would die too. */
void guide_leave(struct run_request *request);

/* --- where they are run --------------------------------------------------- */

struct guide;

/* Returns a guide for one scenario, to be freed, or NULL for an unguided
 * request. The functions below accept NULL. */
struct guide *guide_new(const struct run_request *request);

/* Returns the scenario for this seed, or NULL if it is not valid. Seeds have to
 * come in order. It sets the request's draws, and prints them for --json,
 * because a worker may not survive the run. */
struct sim_scenario *guide_scenario(struct guide *guide,
                                    struct sim_scenario_text *text,
                                    uint64_t seed, struct run_request *request);

/* Learns from the run of guide_scenario()'s last scenario, unless it failed. */
void guide_learn(struct guide *guide, const struct sim_run_result *result);

#endif
