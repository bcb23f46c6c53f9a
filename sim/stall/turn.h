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

/* Returns the turn of a request that is made now. */
struct sim_turn sim_turn_take(const struct sim_cluster *cluster);

/* Counts only the commits from now on. */
void sim_turn_look(struct sim_turn *turn, const struct sim_cluster *cluster);

/* Returns whether entries before it were committed since the last look. */
bool sim_turn_is_awaited(const struct sim_turn *turn,
                         const struct sim_cluster *cluster);

/* Returns how many entries of the longest log are not committed. */
uint64_t sim_turn_backlog(const struct sim_cluster *cluster);

#endif
