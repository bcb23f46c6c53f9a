/* Repeats the runs of findings, to save them and to find their guilty
 * functions. Workers do that side by side, because the node may die or hang
 * again. */
#ifndef TOOLS_CAUSES_TRACER_H
#define TOOLS_CAUSES_TRACER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tools/command/causes/findings.h"
#include "tools/command/jobs/plan.h"

/* Derive from it to add context. */
struct tracer {
    const struct plan *workers;
    const char *node; /* The value of --node, and its type. */
    const struct sim_node_type *type;
    /* Returns the item that runs an example's scenario, without seeds. Its path
     * is to be freed. */
    struct plan_item (*item_of)(const struct tracer *self,
                                const struct finding_example *example);
    /* Called several times a second. It may be NULL. */
    void (*on_tick)(const struct tracer *self);
    /* Unless this is 0, a longer run is saved without being repeated, and so
     * without a recording and a line. The first of a list is always repeated.
     */
    uint64_t max_steps;
};

/* Completes the identities of the findings that have a standing. It traces each
 * example, and then the samples, until `end_us` by the wall clock. A sample
 * with another guilty function becomes a finding of its own. */
void tracer_identify(const struct tracer *tracer, struct findings *findings,
                     uint64_t end_us);

/* Saves the examples in `folder`, and traces those that are not yet. Returns
 * false, after printing why, if a file cannot be written. */
bool tracer_save(const struct tracer *tracer, struct finding *const *findings,
                 size_t count, const char *folder);

/* Does that for each finding that is neither accepted nor saved, and groups the
 * findings anew. */
bool tracer_save_failing(const struct tracer *tracer, struct findings *findings,
                         const char *folder);

#endif
