/* Writes the trace of a run to a file and to stderr, so that its end is not
 * lost if a node kills the process. */
#ifndef TOOLS_RUNNER_FILE_SINK_H
#define TOOLS_RUNNER_FILE_SINK_H

#include <stdbool.h>
#include <stdio.h>

#include "sim/engine/run/simulation.h"
#include "tools/command/workers/runner/death.h"

/* `file` has no buffer, which would be
 * lost with the process; `end` holds what is not written yet. */
struct file_sink {
    struct sim_trace_sink base;
    FILE *file; /* It may be NULL. */
    int error;  /* It is the errno of the first write that failed. */
    struct death_trace end;
    struct sim_step_watcher counter; /* It sets `end.margin`. */
};

/* With `echoes`, the trace also goes to stderr. `file` may be NULL. */
void file_sink_open(struct file_sink *sink, FILE *file, bool echoes);

/* Begins each line with the number of its step. `counter` has to watch the run.
 */
void file_sink_number_steps(struct file_sink *sink);

void file_sink_flush(struct file_sink *sink);

#endif
