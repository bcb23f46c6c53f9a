/* Whether a request that has no answer yet only waits for its turn: entries
 * that logs had before it are still being committed. That is load, and no fault
 * of the nodes. */
#ifndef SIM_BACKLOG_H
#define SIM_BACKLOG_H

#include "sim/world/cluster.h"

struct sim_backlog {
    uint64_t log_end;      /* when it was asked: the last entry of any log */
    uint64_t seen_commits; /* entries that were committed at the last look */
};

/* Returns the turn of a request that is made now. */
struct sim_backlog sim_backlog_mark(const struct sim_cluster *cluster);

/* Counts only the commits from now on. */
void sim_backlog_update(struct sim_backlog *backlog,
                        const struct sim_cluster *cluster);

/* Returns whether entries before it were committed since the last look. */
bool sim_backlog_is_draining(const struct sim_backlog *backlog,
                             const struct sim_cluster *cluster);

/* Returns how many entries of the longest log are not committed. */
uint64_t sim_backlog_size(const struct sim_cluster *cluster);

#endif
