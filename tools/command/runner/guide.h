/* Guided runs of a scenario learn from each other.
 *
 * A seed draws two things: before the run, what the scenario leaves to chance
 * (the cluster, its settings, which nemeses there are), and then what happens.
 * How soon a defect shows depends on the first far more than on the second, and
 * it helps to reach many coverage points (sim/coverage/situations.h), rare ones
 * above all, in few steps. So the first runs are as without a guide. After
 * them, most runs take what is drawn before the run from two of the best runs
 * so far, a part of it drawn anew, and what happens from their own seed.
 *
 * Seeds come in rounds of GUIDE_SEEDS. Within one, runs are compared after each
 * 25 seeds, and at its end all is forgotten: a run depends only on the
 * scenario, the node and the seeds of its round.
 *
 * This module alone acts on `guided` in a request; the report of a sweep
 * records it. The functions serve every request, so that their callers have one
 * path.
 */
#ifndef TOOLS_GUIDE_H
#define TOOLS_GUIDE_H

#include "sim/scenario/scenario.h"
#include "tools/command/runner/batches.h"
#include "tools/command/runner/request.h"

/* A round is long enough to learn, and short enough for many workers. */
#define GUIDE_SEEDS 250u

/* Returns why the request cannot be guided as it asks, or NULL. */
const char *guide_conflict(const struct run_request *request);

/* --- where the seeds are divided ------------------------------------------ */

/* Returns how many seeds a batch has. A round is not divided. Without a guide,
 * a batch is a single seed if `is_slow` says that a run takes seconds. */
uint32_t guide_batch_size(const struct run_request *request, bool is_slow);

/* Returns the first seed that has to be run in order to run `seed`. */
uint64_t guide_first(const struct run_request *request, uint64_t seed);

/* Returns the least seed from `seed` on that needs no others before it. */
uint64_t guide_next_start(const struct run_request *request, uint64_t seed);

/* Stops guiding the rest of the request's seeds after a run has ended its
 * process, because a worker that learnt from that run would end too. */
void guide_leave(struct run_request *request);

/* --- where they are run --------------------------------------------------- */

struct guide;

/* Returns a guide for one scenario, to be freed, or NULL for an unguided
 * request. The functions below accept NULL. */
struct guide *guide_new(const struct run_request *request);

/* Returns the scenario for this seed, or NULL if it is not valid. Seeds have to
 * come in order. It sets the request's draws, and with `json` prints them,
 * because a worker may not survive the run. */
struct sim_scenario *guide_scenario(struct guide *guide,
                                    struct sim_scenario_text *text,
                                    uint64_t seed, struct run_request *request);

/* Takes the result of that run, and learns from it if it is as expected. */
void guide_learn(struct guide *guide, const struct sim_result *result);

#endif
