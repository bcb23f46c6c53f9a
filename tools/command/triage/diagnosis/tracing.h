/* Repeats a failed run while programs report what their statements do in chosen
 * steps. */
#ifndef TOOLS_TRACING_H
#define TOOLS_TRACING_H

#include "tools/command/triage/diagnosis/diagnosis.h"

/* What a statement did: one of these, or an enum sim_state_change_kind. */
enum {
    TRACED_WRITE = SIM_STATE_CHANGE_KINDS, /* A file is written. */
    TRACED_SYNC,                           /* A file is synced. */
    TRACED_READ,                           /* A file is read. */
    TRACED_LOOK,                           /* A file is looked for. */
    TRACED_RENAME,                         /* A file is renamed. */
    TRACED_LINK,                           /* A file gets a second name. */
    TRACED_DECIDE,      /* A function of the Raft returns a boolean. */
    TRACED_CATCH,       /* An exception is caught. */
    TRACED_WAIT,        /* A thread is blocked. */
    TRACED_LOCK_HOLDER, /* A thread holds the lock just waited for. */
    TRACED_PANIC,       /* A thread panics, and the program survives. */
    TRACED_PRINT,       /* The node prints a line. */
    TRACED_PREEMPTION,  /* raftsim suspends a thread. */
    TRACED_OTHER,       /* A kind that raftsim does not know. */
    TRACED_STEP,        /* Marker before the events of each step. */
};

struct traced_step {
    uint64_t number, time_us; /* Its number in the run, and its virtual time. */
    uint32_t node;
};

/* One item of the list "watched" in a program's output. A number that is
 * missing is UINT64_MAX, and a text is empty. */
struct traced_event {
    struct traced_step step;
    unsigned what; /* TRACED_..., or an enum sim_state_change_kind. */
    /* By `what`: the new term, vote, role, commit or snapshot index; the first
     * index appended, truncated or applied; a send's receiver;
     * 1 for a wait at a lock, a caught network error, or a crash
     * whose text says what the node does ("aborts"). */
    uint64_t value;
    uint64_t message; /* A send's position in its step, from 0. */
    const char *to;   /* New path of a file that is renamed or linked. */
    /* Its call stack. The `text` is its description, or the file's path. */
    struct diagnosis_location location;
};

/* The events of all steps, in their order. A last TRACED_STEP stands at `end`,
 * so each step's events lie between two of those. */
struct source_trace {
    struct traced_event *items, *end;
    size_t capacity;
    struct diagnosis_memory memory; /* Owns the events' texts and frames. */
};

/* Repeats the run, and traces the steps that `outcome` names as suspect. The
 * result is empty if the node cannot be traced, or if the run differed. */
struct source_trace tracing_replay(const struct sim_scenario *scenario,
                                   const struct runner_options *options,
                                   const struct runner_outcome *outcome);

/* Runs the scenario, and returns whether it ends as the `first` run did. While
 * it runs, it is in `*simulation`. A tracer of programs is removed at its end.
 */
bool tracing_repeat(const struct sim_scenario *scenario,
                    struct sim_run_options options,
                    const struct sim_run_result *first,
                    struct sim_simulation **simulation);

/* Adds a step with the events in a program's output, if that lists any. */
void tracing_add_step(struct source_trace *trace, struct traced_step step,
                      const char *output);

void tracing_free(struct source_trace *trace);

#endif
