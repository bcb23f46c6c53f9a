/* What a wait for progress needs of the members, and which of them lacks it. */
#include "sim/checks/liveness/progress_internal.h"
#include "sim/configuration.h"

bool progress__has_to_follow(const struct sim_progress *progress, uint32_t node)
{
    const struct sim_cluster *cluster = progress->cluster;
    struct sim_set members = sim_configuration_members(cluster->members);
    const struct sim_tolerance *tolerance = &progress->tolerance;
    return sim_set_has(&members, node) &&
           !cluster->machines[node].down_for_good &&
           !cluster->machines[node].exempt.damaged_file &&
           (!tolerance->is_demanded ||
            sim_set_has(&tolerance->following, node));
}

struct sim_set progress__following(const struct sim_progress *progress)
{
    struct sim_set nodes = {{0}};
    for (uint32_t node = 1; node <= progress->cluster->n; node++) {
        if (progress__has_to_follow(progress, node)) {
            sim_set_add(&nodes, node);
        }
    }
    return nodes;
}

uint32_t progress__find_straggler(const struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (cluster->machines[node].last_applied < progress->needs_index &&
            progress__has_to_follow(progress, node)) {
            return node;
        }
    }
    return SIM_NONE;
}

uint32_t progress__find_exited(const struct sim_progress *progress,
                               uint32_t least)
{
    const struct sim_cluster *cluster = progress->cluster;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_machine *machine = &cluster->machines[node];
        if (cluster->now_us < machine->stable_at_us &&
            machine->exits >= least &&
            progress__has_to_follow(progress, node)) {
            return node;
        }
    }
    return SIM_NONE;
}

const char *progress__why_unconverged(const struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    const struct sim_configuration *members = cluster->members;
    if (sim_configuration_is_joint(members)) {
        return "its members are still joint";
    }
    return cluster->leader == SIM_NONE ||
                   sim_set_has(&members->voters, cluster->leader)
               ? NULL
               : "it is not a voter in its own log";
}

uint64_t progress__index_to_reach(const struct sim_cluster *cluster)
{
    if (!cluster->traits.exempt.skipped_entries) {
        return cluster->committed;
    }
    uint64_t index = 0;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        uint64_t applied = cluster->machines[node].last_applied;
        index = applied > index ? applied : index;
    }
    return index;
}
