/* Runs a node that may end its process, as by a failed assertion, in a child
 * process, so that raftsim can report that death. */
#ifndef TOOLS_ISOLATION_H
#define TOOLS_ISOLATION_H

#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/post_mortem.h"
#include "tools/command/workers/process/pool.h"

/* The child's work. Embed it as the first member of a struct to add context. */
struct isolated_work {
    enum exit_code (*run)(struct isolated_work *self);
    /* The saved failure that it repeats, or NULL. A hang gets a worker's
     * limits, so that it fails as it did there. */
    const struct failure *repeats;
    /* It is about the failure of a run. So it is done again, without destroying
     * the nodes, if a crash in destroy() has hidden that failure. */
    bool needs_failure;
};

/* Returns whether runs need a child process. Those of a Raft in a shared object
 * do, unless raftsim is a worker process or is being debugged. */
bool isolation_is_needed(const struct runner_options *options);

/* Like isolation_is_needed(), but true if the saved run's process died. */
bool isolation_is_needed_for(const struct artifact *artifact,
                             const struct runner_options *options);

/* Returns the limits of a single run that repeats this failure, or NULL. They
 * are wider than a worker's. */
struct pool_limits isolation_limits(const struct failure *repeats);

/* Runs the work in a child. Returns true and sets `*code` if it came to its
 * end. Returns false and sets `*death`, to be cleared, if the process ended
 * first or an adapter hung. An interrupt is passed on.
 *
 * At the limit on memory, it prints that, sets `death->is_memory_limit`, and
 * returns true with EXIT_BAD_INPUT. */
bool isolation_run(struct isolated_work *work, enum exit_code *code,
                   struct death *death);

/* Prints the death in a replay of the saved failure `artifact`, and
 * the last steps saved there. `implementation` names the Raft that ran. */
void death_print(const struct artifact *artifact, const struct death *death,
                 const char *implementation, FILE *out);

#endif
