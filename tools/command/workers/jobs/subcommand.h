/* Runs another command of raftsim on saved failures. Workers do that, because
 * the command runs the node again, which may crash or hang. */
#ifndef TOOLS_SUBCOMMAND_H
#define TOOLS_SUBCOMMAND_H

#include "tools/command/workers/jobs/plan.h"

/* A set of such workers and their results. Derive from it to add context.
 * The caller may set `client.turn`, which is called several times a second. */
struct subcommand {
    struct pool_client client; /* the callbacks that `pool` calls */
    const struct plan *plan; /* gives the executable and the workers' limits */
    uint64_t silence_us;     /* how long a worker may print nothing */
    /* The text printed before a failed worker's stderr; NULL prints neither. */
    const char *complaint;

    struct pool *pool;      /* runs the workers; NULL before the first */
    struct sim_text output; /* stdout of all workers, in order; to be freed */
    size_t n_good;          /* workers that exited with 0 */
    size_t n_done;          /* workers that exited with 0 or 1 */
    bool has_error; /* a worker ended otherwise, and was not interrupted */
};

/* Adds a worker for `raftsim WORDS... -- PATH`. NULL ends the words. */
void subcommand_add(struct subcommand *self, const char *const *words,
                    const char *path);

/* Runs the workers that were added, to their end or until an interrupt. */
void subcommand_run(struct subcommand *self);

/* Makes the folder of --html. Returns false, after printing the reason, if that
 * fails or this build cannot make pages. */
bool subcommand_prepare_pages(const char *folder);

#endif
