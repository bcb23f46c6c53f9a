#include "sim/run/conditions.h"

#include "sim/record/recorder.h"

/* What the clock gains in a second. */
static int32_t rate_of(struct sim_clock clock, uint64_t now_us)
{
    sim_clock_jump(&clock, now_us, 0); /* its time begins anew */
    return (int32_t)(sim_clock_local_from_virtual(&clock, now_us + 1000000) -
                     sim_clock_local_from_virtual(&clock, now_us)) -
           1000000;
}

static void note(const struct sim_cluster *cluster,
                 const struct sim_injector *injector)
{
    struct rec_conditions now = {
        .disks = sim_injector_nodes(injector, SIM_ACTION_DISK),
        .clocks = sim_injector_nodes(injector, SIM_ACTION_CLOCK),
        .links = sim_injector_has_links(injector)};
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_machine *machine = &cluster->machines[node];
        if (!sim_cluster_is_up(cluster, node)) {
            sim_set_add(&now.down, node);
            if (machine->refused) {
                sim_set_add(&now.refusing, node);
            }
        } else if (machine->paused) {
            sim_set_add(&now.paused, node);
        }
        now.rate_ppm[node] = rate_of(machine->clock, cluster->now_us);
        if (sim_disk_is_hung(machine->disk)) {
            sim_set_add(&now.hung, node);
        }
        if (machine->requests_cut > 0 || machine->answers_cut > 0) {
            sim_set_add(&now.no_clients, node);
        }
        for (uint32_t to = 1; to <= cluster->n; to++) {
            if (to != node &&
                (sim_network_is_blocked(cluster->network, node, to) ||
                 sim_network_is_held(cluster->network, node, to))) {
                sim_set_add(&now.blocked[node], to);
            }
        }
    }
    sim_recorder_note_conditions(cluster->recorder, &now);
}

void sim_conditions_look(struct sim_conditions *seen,
                         const struct sim_cluster *cluster,
                         const struct sim_injector *injector,
                         const struct sim_faults *faults, bool undone)
{
    struct sim_conditions now = {.noted = true,
                                 .faults = sim_faults_count(faults),
                                 .starts = cluster->restarts,
                                 .crashes = cluster->crashes,
                                 .n_running = cluster->n_running};
    if (undone || !seen->noted || now.faults != seen->faults ||
        now.starts != seen->starts || now.crashes != seen->crashes ||
        now.n_running != seen->n_running) {
        *seen = now;
        note(cluster, injector);
    }
}
