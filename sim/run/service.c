#include "sim/run/service.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

struct sim_open_fault {
    uint64_t time_us;
    size_t n_entries; /* in the log tree at that time */
};

void sim_service_free(struct sim_service *service)
{
    free(service->open);
}

void sim_service_pass(struct sim_service *service,
                      const struct sim_cluster *cluster, uint64_t time_us)
{
    if (cluster->leader == SIM_NONE && !cluster->traits.hides_role) {
        service->leaderless_us += time_us - service->seen_us;
    }
    service->seen_us = time_us;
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

static void recover(struct sim_service *service, uint64_t now_us, sim_tip tip)
{
    size_t n = 0;
    while (n < service->n_open && service->open[n].n_entries <= tip) {
        uint64_t took_us = now_us - service->open[n].time_us;
        service->recoveries++;
        service->recovery_us += took_us;
        if (took_us > service->longest_us) {
            service->longest_us = took_us;
        }
        n++;
    }
    service->n_open -= n;
    memmove(service->open, service->open + n,
            service->n_open * sizeof *service->open);
}

void sim_service_look(struct sim_service *service,
                      const struct sim_cluster *cluster, uint64_t disruptions)
{
    for (; service->seen_disruptions < disruptions;
         service->seen_disruptions++) {
        service->open = sim_grow(service->open, &service->capacity,
                                 service->n_open + 1, sizeof *service->open);
        service->open[service->n_open++] = (struct sim_open_fault){
            cluster->now_us, sim_log_tree_count(cluster->tree)};
    }
    if (cluster->committed == service->seen_commits) {
        return;
    }
    service->seen_commits = cluster->committed;
    sim_tip tip = service->n_open > 0 ? find_committed(cluster) : SIM_NO_TIP;
    if (tip != SIM_NO_TIP) {
        recover(service, cluster->now_us, tip);
    }
}

uint64_t sim_service_unrecovered(const struct sim_service *service,
                                 const struct sim_cluster *cluster,
                                 uint64_t *since_us)
{
    bool is_led = cluster->leader != SIM_NONE &&
                  !cluster->machines[cluster->leader].paused;
    size_t n_entries = sim_log_tree_count(cluster->tree);
    size_t n = cluster->traits.hides_commits ? 0 : service->n_open;
    while (is_led && n > 0 && service->open[n - 1].n_entries == n_entries) {
        n--;
    }
    *since_us = n > 0 ? cluster->now_us - service->open[0].time_us : 0;
    return n;
}
