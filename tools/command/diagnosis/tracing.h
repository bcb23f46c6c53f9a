/* In a traced replay, the run is repeated, and programs tell what the
 * statements of their source did in some of the steps. */
#ifndef TOOLS_TRACING_H
#define TOOLS_TRACING_H

#include "tools/command/diagnosis/diagnosis.h"

/* An item is one of these, or an enum sim_state_change_kind. */
enum {
    TRACED_WRITE = SIM_STATE_CHANGE_KINDS,
    TRACED_SYNC,
    TRACED_READ,
    TRACED_RENAME,
    TRACED_LINK,
    TRACED_DECIDE,
    TRACED_RETURN,
    TRACED_CATCH,
    TRACED_WAIT,
    TRACED_LOCK_HOLDER,
    TRACED_PANIC,
    TRACED_PRINT,
    TRACED_PREEMPTION,
    TRACED_OTHER,
    TRACED_STEP, /* It stands before the items of each step. */
};

struct traced_step {
    uint64_t number, time_us;
    uint32_t node;
};

/* A program lists such items as "watched" in its answer. A number that is
 * missing is UINT64_MAX, and a text is empty. */
struct traced_event {
    struct traced_step step;
    unsigned what;
    uint64_t value, message;
    const char *to;
    struct diagnosis_location
        location; /* It has the item's "text" and "stack". */
};

/* The items of all steps are in one list, in their order. A last TRACED_STEP
 * stands at `end`, so each step's items lie between two of those. */
struct source_trace {
    struct traced_event *items, *end;
    size_t capacity;
    struct diagnosis_memory memory;
};

/* Repeats the run, and traces the steps that the outcome's blame names. The
 * result is empty if the node cannot be traced, or if the run differed. */
struct source_trace tracing_replay(const struct sim_scenario *scenario,
                                   const struct runner_options *options,
                                   const struct runner_outcome *outcome);

/* Adds a step with the items of a node's answer, if that has a list of them. */
void tracing_add_step(struct source_trace *trace, struct traced_step step,
                      const char *output);

void tracing_free(struct source_trace *trace);

#endif
