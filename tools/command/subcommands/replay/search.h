/* Searches other seeds of a saved failure's scenario for that failure. Workers
 * make the runs, as for a sweep. Most of them pass, and are only counted. This
 * process repeats one that may show the failure, to trace it and to save it. */
#ifndef TOOLS_REPLAY_SEARCH_H
#define TOOLS_REPLAY_SEARCH_H

#include <stdint.h>

#include "tools/command/cli/command.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/replay.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/runner.h"

/* All of it is borrowed. */
struct search_task {
    const struct artifact *artifact;
    const char *path;                     /* Its file, which may be a stream. */
    const struct input_text *text;        /* The bytes of that. */
    const struct run_request *request;    /* The options, as they were typed. */
    const struct runner_options *options; /* Those of the replay. */
    const char *program;                  /* raftsim's name, as typed. */
    uint32_t n_workers;                   /* It changes no result. */
};

/* If the failure did not repeat, runs further seeds until one fails the same
 * check, and not at another place. That run is saved beside the file. Without
 * --search, it goes on for as long as the saved rate needs. */
void search_other_seeds(const struct search_task *task,
                        struct progress_bar *bar, struct replay *replay);

/* In a worker: runs the request's seeds, and prints a line of JSON for each.
 * Returns the highest exit code of those runs. */
enum exit_code search_in_worker(const struct search_task *task);

#endif
