/* A run of a sweep that was not as expected. */
#ifndef TOOLS_SWEEP_FAILURE_H
#define TOOLS_SWEEP_FAILURE_H

#include <stdbool.h>

#include "tools/cli/command.h"
#include "tools/jobs/outcome.h"

/* A run that was not as expected. Texts are owned. */
struct sweep_failure {
    uint64_t seed;
    struct failure id;
    char hash[OUTCOME_HASH_SIZE]; /* over all steps; empty if it died */
    uint64_t steps;
    char *problem;    /* in a line */
    char *detail;     /* the checker's paragraph, or empty */
    char *repeat;     /* the command that repeats it */
    char *last_steps; /* lines; of one that died, else empty */
    char *saved;      /* its file; NULL: this process does not know of one */
};

/* Takes over `repeat`. The outcome may be as expected. */
struct sweep_failure sweep_failure_of(const struct outcome *outcome,
                                      char *repeat);

void sweep_failure_free(struct sweep_failure *failure);

struct sweep_failure sweep_failure_copy(const struct sweep_failure *failure);

/* Whether two runs, as far as is known, ended in the same way. */
bool sweep_failure_same_end(const struct sweep_failure *a,
                            const struct sweep_failure *b);

/* Of two that ended in the same way, the lesser one of each of their texts,
 * whichever came first: machines may call the command by other paths, and tell
 * a death otherwise. */
void sweep_failure_join(struct sweep_failure *failure,
                        const struct sweep_failure *other);

/* Says on stderr how it ended `where`; NULL: as expected. */
void sweep_failure_describe(const char *where,
                            const struct sweep_failure *failure);

#endif
