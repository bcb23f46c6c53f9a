/* Runs a node that may end its process in a child process. */
#ifndef TOOLS_ISOLATION_H
#define TOOLS_ISOLATION_H

#include <stdio.h>

#include "tools/command/cli/command.h"
#include "tools/command/failure/artifact.h"

/* The child's work. Derive from it to add context. */
struct died_work {
    enum exit_code (*go)(struct died_work *self);
};

/* Returns whether runs need a child process. Those of an adapter do, unless a
 * sweep or a debugger is waiting to see this process end. */
bool died_is_possible(const struct runner_options *options);

/* Returns whether runs of a saved failure's scenario need one. */
bool died_needs_child(const struct artifact *artifact,
                      const struct runner_options *options);

struct death {
    struct failure failure;
    struct sim_whereabouts at; /* step 0: not known */
};

/* Runs the work in a child. Returns true and sets `*code` if it came to its
 * end, or false and sets `*death` if the process ended first. An interrupt is
 * passed on. */
bool died_run(struct died_work *work, enum exit_code *code,
              struct death *death);

#define DIED_WORDS_SIZE (FAILURE_KIND_SIZE + 160u)

/* Writes and returns words such as "node 2 ended its process in step 812 at
 * 1.203412 s: killed by SIGABRT". */
const char *died_words(const struct death *death, char words[DIED_WORDS_SIZE]);

/* Prints how the run ended this time, and the last steps that were saved with
 * the failure. `implementation` has the words for the one that ran. */
void died_print(const struct artifact *artifact, const struct failure *failure,
                const char *implementation, FILE *out);

#endif
