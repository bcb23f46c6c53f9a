/* Counters of unusual events in one run, such as unreadable replies. A worker
 * process writes them into the run's JSON line; `raftsim test` adds them up. */
#ifndef TOOLS_RUN_COUNTS_H
#define TOOLS_RUN_COUNTS_H

#include "sim/engine/run/simulation.h"
#include "tools/command/cli/json_tree.h"

enum {
#define RUN_COUNT(constant, key, label, value) constant,
#include "tools/command/report/run_counts.def"
#undef RUN_COUNT
    RUN_COUNTS /* The number of counters. */
};

/* Each count's key in JSON, and its label in the table of `raftsim test`. */
extern const struct run_count {
    const char *key, *label;
} run_counts[RUN_COUNTS];

/* Writes a run's counts into a worker's line. */
void run_counts_put(struct sim_json_writer *json,
                    const struct sim_run_result *result);

/* Returns the counter `index`, a RUN_COUNT_..., from a run or report, or 0. */
uint64_t run_counts_read(const cJSON *object, size_t index);

#endif
