#include "sim/engine/run/availability.h"

#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/checks/model/log_tree.h"

struct sim_open_fault {
    uint64_t time_us;
    size_t n_entries; /* in the log tree at that time */
};

void sim_availability_free(struct sim_availability *availability)
{
    free(availability->open);
}

void sim_availability_advance(struct sim_availability *availability,
                              const struct sim_cluster *cluster,
                              uint64_t time_us)
{
    if (cluster->leader == SIM_NONE && !cluster->traits.hides_role) {
        availability->leaderless_us += time_us - availability->seen_us;
    }
    availability->seen_us = time_us;
}

/* Returns the latest committed entry in some node's log, or SIM_NO_TIP. */
static sim_tip find_committed(const struct sim_cluster *cluster)
{
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_machine *machine = &cluster->machines[node];
        if (machine->node != NULL &&
            machine->view.commit_index == cluster->committed) {
            return sim_log_tree_ancestor(cluster->tree, machine->tip,
                                         cluster->committed);
        }
    }
    return SIM_NO_TIP;
}

static void recover(struct sim_availability *availability, uint64_t now_us,
                    sim_tip tip)
{
    size_t n = 0;
    while (n < availability->n_open && availability->open[n].n_entries <= tip) {
        uint64_t took_us = now_us - availability->open[n].time_us;
        availability->recoveries++;
        availability->recovery_us += took_us;
        availability->longest_us = sim_max(availability->longest_us, took_us);
        n++;
    }
    SIM_REMOVE(availability->open, availability->n_open, 0, n);
}

void sim_availability_update(struct sim_availability *availability,
                             const struct sim_cluster *cluster,
                             uint64_t disruptions)
{
    for (; availability->seen_disruptions < disruptions;
         availability->seen_disruptions++) {
        SIM_PUSH(availability->open, availability->n_open,
                 availability->capacity,
                 (struct sim_open_fault){cluster->now_us,
                                         sim_log_tree_count(cluster->tree)});
    }
    if (cluster->committed == availability->seen_commits) {
        return;
    }
    availability->seen_commits = cluster->committed;
    sim_tip tip =
        availability->n_open > 0 ? find_committed(cluster) : SIM_NO_TIP;
    if (tip != SIM_NO_TIP) {
        recover(availability, cluster->now_us, tip);
    }
}

uint64_t
sim_availability_unrecovered(const struct sim_availability *availability,
                             const struct sim_cluster *cluster,
                             uint64_t *since_us)
{
    bool is_led = cluster->leader != SIM_NONE &&
                  !cluster->machines[cluster->leader].paused;
    size_t n_entries = sim_log_tree_count(cluster->tree);
    size_t n = cluster->traits.hides_commits ? 0 : availability->n_open;
    while (is_led && n > 0 &&
           availability->open[n - 1].n_entries == n_entries) {
        n--;
    }
    *since_us = n > 0 ? cluster->now_us - availability->open[0].time_us : 0;
    return n;
}
