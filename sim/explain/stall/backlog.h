/* The backlog of a request: the entries that logs had before it, and that are
 * still being committed. A request that waits behind them suffers from load,
 * and not from a fault of the nodes. */
#ifndef SIM_BACKLOG_H
#define SIM_BACKLOG_H

#include "sim/engine/world/cluster.h"

struct sim_backlog {
    uint64_t log_end;      /* the longest log's end when it was requested */
    uint64_t seen_commits; /* the highest commit index at the last update */
};

/* Returns the backlog of a request that is made now. */
struct sim_backlog sim_backlog_mark(const struct sim_cluster *cluster);

/* Notes the highest commit index, for sim_backlog_is_draining(). */
void sim_backlog_update(struct sim_backlog *backlog,
                        const struct sim_cluster *cluster);

/* Returns whether backlog entries were committed since the last update. */
bool sim_backlog_is_draining(const struct sim_backlog *backlog,
                             const struct sim_cluster *cluster);

/* Returns how many entries of the longest log are not committed. */
uint64_t sim_backlog_size(const struct sim_cluster *cluster);

#endif
