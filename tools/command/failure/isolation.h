/* Runs a node that may end its process, as by a failed assertion, in a child
 * process, so that raftsim can report that death. */
#ifndef TOOLS_ISOLATION_H
#define TOOLS_ISOLATION_H

#include "tools/command/failure/artifact.h"

/* The child's work. Embed it as the first member of a struct to add context. */
struct isolated_work {
    enum exit_code (*run)(struct isolated_work *self);
};

/* Returns whether runs need a child process. Those of a Raft in a shared object
 * do, unless raftsim is a worker process, is being debugged, or has threads. */
bool isolation_is_needed(const struct runner_options *options);

/* Like isolation_is_needed(), but true if the saved run's process died. */
bool isolation_is_needed_for(const struct artifact *artifact,
                             const struct runner_options *options);

/* How and where the process of a run ended early. */
struct death {
    struct failure failure;
    struct sim_whereabouts at; /* Node, step and time; step 0: unknown. */
};

/* Runs the work in a child. Returns true and sets `*code` if it came to its
 * end, or false and sets `*death` if the process ended first. An interrupt is
 * passed on. */
bool isolation_run(struct isolated_work *work, enum exit_code *code,
                   struct death *death);

#define DEATH_TEXT_SIZE (FAILURE_KIND_SIZE + 160u)

/* Writes and returns a text such as "node 2 ended its process in step 812
 * at 1.203412 s: killed by SIGABRT". */
const char *death_describe(const struct death *death,
                           char message[DEATH_TEXT_SIZE]);

/* Prints `failure`, the death in a replay of the saved failure `artifact`, and
 * the last steps saved there. `implementation` names the Raft that ran. */
void death_print(const struct artifact *artifact, const struct failure *failure,
                 const char *implementation, FILE *out);

#endif
