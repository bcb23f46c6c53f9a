#include "sim/stall/turn.h"

static uint64_t find_log_end(const struct sim_cluster *cluster)
{
    uint64_t end = 0;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        uint64_t last = cluster->machines[node].view.last.index;
        end = last > end ? last : end;
    }
    return end;
}

struct sim_turn sim_turn_take(const struct sim_cluster *cluster)
{
    return (struct sim_turn){find_log_end(cluster), cluster->committed};
}

void sim_turn_look(struct sim_turn *turn, const struct sim_cluster *cluster)
{
    turn->seen_commits = cluster->committed;
}

bool sim_turn_is_awaited(const struct sim_turn *turn,
                         const struct sim_cluster *cluster)
{
    return cluster->committed > turn->seen_commits &&
           turn->seen_commits < turn->log_end;
}

uint64_t sim_turn_backlog(const struct sim_cluster *cluster)
{
    uint64_t end = find_log_end(cluster);
    return end > cluster->committed ? end - cluster->committed : 0;
}
