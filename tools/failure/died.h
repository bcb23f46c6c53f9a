/* A node that ends its process. It is run in a process of its own, so that it
 * cannot end this one. */
#ifndef TOOLS_DIED_H
#define TOOLS_DIED_H

#include <stdio.h>

#include "tools/cli/command.h"
#include "tools/failure/artifact.h"

/* What to do there: the first member of a struct with all that it needs. */
struct died_work {
    enum exit_code (*go)(struct died_work *self);
};

/* Whether the node of that failure had ended its process. */
bool died_is_one(const struct artifact *artifact);

/* Whether runs need a process of their own for that: those of an adapter do,
 * unless a sweep or a debugger is waiting to see this one end. */
bool died_is_possible(const struct runner_options *options);

struct death {
    struct failure failure;
    struct sim_whereabouts at; /* step 0: not known */
};

/* True if the work came to its end, with its exit code in `*code`; false if the
 * process ended before that, as `*death` says. An interruption is passed on. */
bool died_run(struct died_work *work, enum exit_code *code,
              struct death *death);

/* Zeroed memory in which the work can leave something for its caller. */
void *died_share(size_t size);
void died_unshare(void *memory, size_t size);

#define DIED_WORDS_SIZE (FAILURE_KIND_SIZE + 160u)

/* "node 2 ended its process in step 812 at 1.203412 s: killed by SIGABRT" */
const char *died_words(const struct death *death, char words[DIED_WORDS_SIZE]);

/* The line of 'raftsim run --json' for such a run. */
void died_print_run_json(const char *path, uint64_t seed,
                         const struct death *death, const char *repeat,
                         FILE *out);

/* How it ended this time, and the last steps that were saved with the failure.
 */
void died_print(const struct artifact *artifact, const struct failure *failure,
                FILE *out);

/* The same as one line of JSON, as 'raftsim explain' or 'raftsim replay' prints
 * it. `path`: what was run, as typed; `repeat`: the command that repeats it. */
void died_print_json(const struct artifact *artifact,
                     const struct failure *failure, bool is_replay,
                     const char *path, const char *repeat, FILE *out);

#endif
