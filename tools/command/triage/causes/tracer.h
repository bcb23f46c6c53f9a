/* Repeats the runs of findings, to save them and to find their guilty
 * functions. Workers do that side by side, because the node may die or hang
 * again. */
#ifndef TOOLS_CAUSES_TRACER_H
#define TOOLS_CAUSES_TRACER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tools/command/cli/scratch.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/workers/jobs/plan.h"

/* Derive from it to add context. */
struct tracer {
    const struct plan *workers;
    const struct run_request *request; /* The command's options. */
    const struct sim_node_type *type;
    struct scratch *scratch;
    /* Returns the item that runs an example's scenario, without seeds. Its path
     * is to be freed. */
    struct plan_item (*item_of)(const struct tracer *self,
                                const struct finding_example *example);
    /* Called several times a second. It may be NULL. */
    void (*on_tick)(const struct tracer *self, const char *activity);
    /* Unless this is 0, a longer run is saved without being repeated, and so
     * without a recording and a line. The first of a list is repeated
     * unless it is very long and was examined. */
    uint64_t max_steps;
    /* Returns the runs of all shards, and more if the command has them: at
     * least `least_runs`. The list and its paths are to be freed. */
    struct plan_items (*wider_search)(const struct tracer *self,
                                      uint64_t least_runs);
};

/* Returns a quiet plan with the tracer's workers and limits, but without items
 * or callbacks. */
struct plan tracer_plan(const struct tracer *tracer);

/* Returns the example's scenario, to be freed, with all options and with all
 * that its seed has drawn. Returns NULL after printing why not. */
char *tracer_scenario_of(const struct tracer *tracer,
                         const struct finding_example *example,
                         struct sim_continuation continuation);

/* Returns the item that runs a file with such a text, without seeds. */
struct plan_item tracer_item_of_file(const struct tracer *tracer,
                                     const char *path);

/* Returns the item that runs such a text. Its path is borrowed, and is NULL
 * after an error was printed. */
struct plan_item tracer_item_of_text(const struct tracer *tracer,
                                     const char *text, struct seeds seeds);

/* Does the same with the example's scenario. That keeps the cluster and the
 * faults which its seed has drawn, because they are known to suit its cause. */
struct plan_item tracer_item_of_example(const struct tracer *tracer,
                                        const struct finding_example *example,
                                        struct seeds seeds);

/* Returns the seeds per batch for a search that may stop after any batch. */
uint32_t tracer_batch_size(const struct sim_node_type *type);

/* Saves the examples in `folder`, and traces those that are not yet. Returns
 * false, after printing why, if a file cannot be written. */
bool tracer_save(const struct tracer *tracer, struct finding *const *findings,
                 size_t count, const char *folder);

/* Does that for each finding that needs it and is not saved yet, and groups the
 * findings anew. */
bool tracer_save_failing(const struct tracer *tracer, struct findings *findings,
                         const char *folder);

#endif
