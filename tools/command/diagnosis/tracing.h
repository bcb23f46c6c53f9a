/* In a watched replay, the run is repeated, and programs tell what the
 * statements of their source did in some of the steps. */
#ifndef TOOLS_TRACING_H
#define TOOLS_TRACING_H

#include "tools/command/diagnosis/diagnosis.h"

/* An item is one of these, or an enum sim_state_change_kind. */
enum {
    WATCHED_WRITE = SIM_STATE_CHANGE_KINDS,
    WATCHED_SYNC,
    WATCHED_READ,
    WATCHED_RENAME,
    WATCHED_LINK,
    WATCHED_DECIDE,
    WATCHED_RETURN,
    WATCHED_CATCH,
    WATCHED_WAIT,
    WATCHED_HOLDS,
    WATCHED_PANIC,
    WATCHED_PRINT,
    WATCHED_HELD,
    WATCHED_OTHER,
    WATCHED_STEP, /* It stands before the items of each step. */
};

struct watched_step {
    uint64_t number, time_us;
    uint32_t node;
};

/* A program lists such items as "watched" in its answer. A number that is
 * missing is UINT64_MAX, and a text is empty. */
struct watched_item {
    struct watched_step step;
    unsigned what;
    uint64_t value, message;
    const char *to;
    struct diagnosis_place place; /* It has the item's "text" and "stack". */
};

/* The items of all steps are in one list, in their order. A last WATCHED_STEP
 * stands at `end`, so each step's items lie between two of those. */
struct watched_steps {
    struct watched_item *items, *end;
    size_t capacity;
    struct diagnosis_memory memory;
};

/* Repeats the run, and watches the steps that the outcome's blame names. The
 * result is empty if the node cannot be watched, or if the run differed. */
struct watched_steps watch_replay(const struct sim_scenario *scenario,
                                  const struct runner_options *options,
                                  const struct runner_outcome *outcome);

/* Adds a step with the items of a node's answer, if that has a list of them. */
void watch_add(struct watched_steps *watched, struct watched_step step,
               const char *answer);

void watch_free(struct watched_steps *watched);

#endif
