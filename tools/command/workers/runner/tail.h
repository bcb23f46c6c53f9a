/* Keeps the trace of the latest steps of a run, so that a costly run that fails
 * need not be repeated to show them. */
#ifndef TOOLS_TAIL_H
#define TOOLS_TAIL_H

#include "sim/base/text.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/trace/trace.h"

#define TAIL_STEPS 32u

/* It begins as zeros, and must not be moved once it is attached. */
struct tail {
    struct sim_trace_sink sink;
    struct sim_step_watcher watcher;
    bool is_attached;
    uint64_t last_step; /* The latest step that has ended. */
    /* At N % TAIL_STEPS is the text of step N, and of the events before it. */
    struct sim_text texts[TAIL_STEPS];
};

/* Makes the tail get the trace of a run with these options, unless they have
 * another use for it. */
void tail_attach(struct tail *tail, struct sim_run_options *options);

/* Returns the trace from `first_step` on, to be freed; NULL if it is not kept.
 */
char *tail_text(const struct tail *tail, uint64_t first_step);

void tail_clear(struct tail *tail);

#endif
