#include "sim/explain/stall/backlog.h"

static uint64_t find_log_end(const struct sim_cluster *cluster)
{
    uint64_t end = 0;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        uint64_t last = cluster->machines[node].view.last.index;
        end = last > end ? last : end;
    }
    return end;
}

struct sim_backlog sim_backlog_mark(const struct sim_cluster *cluster)
{
    return (struct sim_backlog){find_log_end(cluster), cluster->committed};
}

void sim_backlog_update(struct sim_backlog *backlog,
                        const struct sim_cluster *cluster)
{
    backlog->seen_commits = cluster->committed;
}

bool sim_backlog_is_draining(const struct sim_backlog *backlog,
                             const struct sim_cluster *cluster)
{
    return cluster->committed > backlog->seen_commits &&
           backlog->seen_commits < backlog->log_end;
}

uint64_t sim_backlog_size(const struct sim_cluster *cluster)
{
    uint64_t end = find_log_end(cluster);
    return end > cluster->committed ? end - cluster->committed : 0;
}
