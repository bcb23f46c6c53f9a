/* The settings of a simulation run that are not part of its scenario. */
#ifndef SIM_OPTIONS_H
#define SIM_OPTIONS_H

#include "sim/engine/random/recording.h"
#include "sim/explain/trace/trace.h"
#include "sim/node.h"

struct sim_run_options {
    uint64_t seed; /* decides all random choices of the run */
    const struct sim_node_type *node_type; /* the Raft to run */
    bool checks; /* check properties and count coverage */
    /* with `checks`: record the run, so that a failure can be explained */
    bool explain;
    struct sim_trace_sink *trace; /* receives the trace; NULL: no trace */
    enum sim_trace_format trace_format;
    uint64_t trace_from_step; /* the first step that is traced */
    /* steps after which the run is cut off; SIM_UNLIMITED: no limit */
    uint64_t max_steps;
    /* random choices to record or to replay, or NULL; must outlive the run */
    struct sim_recording *recording;
    /* called for each step, or NULL; must outlive the run */
    struct sim_step_watcher *watcher;
    /* virtual time at which the run is cut off; 0: no limit */
    uint64_t max_time_us;
    /* new log entries between two attempts to free old ones; 0: the default. No
     * result depends on it */
    uint32_t reclaim_every;
    bool unhashed; /* skip hashing the steps, to measure what that costs */
};

#endif
