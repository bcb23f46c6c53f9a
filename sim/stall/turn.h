/* Whether a request that has no answer yet only waits for its turn: entries
 * that logs had before it are still being committed. That is load, and no fault
 * of the nodes. */
#ifndef SIM_TURN_H
#define SIM_TURN_H

#include "sim/world/cluster.h"

struct sim_turn {
    uint64_t log_end;      /* when it was asked: the last entry of any log */
    uint64_t seen_commits; /* entries that were committed at the last look */
};

/* The request is made now. */
struct sim_turn sim_turn_take(const struct sim_cluster *cluster);

/* From now on commits count. */
void sim_turn_look(struct sim_turn *turn, const struct sim_cluster *cluster);

/* Whether entries before it were committed since the last look. */
bool sim_turn_is_awaited(const struct sim_turn *turn,
                         const struct sim_cluster *cluster);

/* Entries of the longest log that are not committed. */
uint64_t sim_turn_backlog(const struct sim_cluster *cluster);

#endif
