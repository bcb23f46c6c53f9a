#include "sim/engine/world/crashes.h"

#include <stdlib.h>

#include "sim/engine/world/cluster_internal.h"

const struct sim_crashes *sim_cluster_crashes(const struct sim_cluster *cluster)
{
    return &world_of(cluster)->crashes;
}

void crashes__add(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_crashes *crashes = &world_of(cluster)->crashes;
    if (cluster->traits.hides_commits) {
        SIM_PUSH(crashes->items, crashes->count, crashes->capacity,
                 (struct sim_crash){cluster->now_us, node, NULL});
    }
}

void crashes__add_files(struct sim_cluster *cluster, uint32_t node,
                        const char *text)
{
    struct sim_crashes *crashes = &world_of(cluster)->crashes;
    if (crashes->count == 0 || cluster->machines[node].node != NULL) {
        return;
    }
    struct sim_crash *last = &crashes->items[crashes->count - 1];
    if (last->node == node && last->time_us == cluster->now_us) {
        free(last->files);
        last->files = sim_strdup(text);
    }
}

void crashes__free(struct sim_crashes *crashes)
{
    for (size_t i = 0; i < crashes->count; i++) {
        free(crashes->items[i].files);
    }
    free(crashes->items);
}
