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

#define DIED_WORDS_SIZE (FAILURE_KIND_SIZE + 160u)

/* "node 2 ended its process in step 812 at 1.203412 s: killed by SIGABRT" */
const char *died_words(const struct death *death, char words[DIED_WORDS_SIZE]);

/* How it ended this time, and the last steps that were saved with the failure.
 * `implementation` has the words for the one that ran. */
void died_print(const struct artifact *artifact, const struct failure *failure,
                const char *implementation, FILE *out);

#endif
