#include "sim/engine/faults/targets.h"

#include <assert.h>

#include "sim/configuration.h"
#include "sim/engine/random/prng.h"

bool sim_node_list_has(const struct sim_node_list *list, uint32_t node)
{
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->nodes[i] == node) {
            return true;
        }
    }
    return false;
}

static void add(struct sim_naming *naming, struct sim_node_list *list,
                uint32_t node)
{
    naming->is_named[node] = true;
    if (!sim_node_list_has(list, node)) {
        list->nodes[list->count] = node;
        list->count++;
    }
}

/* Returns whether a node can be the one that "a node" means. */
static bool is_eligible(const struct sim_naming *naming, uint32_t node)
{
    const struct sim_machine *machine = &naming->cluster->machines[node];
    switch (sim_action_types[naming->action].eligible) {
    case SIM_ELIGIBLE_UP:
        return machine->node != NULL;
    case SIM_ELIGIBLE_RUNNING:
        return machine->node != NULL && !machine->paused;
    case SIM_ELIGIBLE_PAUSED:
        return machine->paused;
    case SIM_ELIGIBLE_DOWN:
        return machine->node == NULL;
    case SIM_ELIGIBLE_OLD:
        return machine->node != NULL && !machine->has_new_version;
    }
    return false;
}

/* Returns whether the node is among those that a target draws from, or means
 * all of. */
static bool fits(const struct sim_naming *naming, enum sim_target_kind kind,
                 uint32_t node)
{
    const struct sim_configuration *members = naming->cluster->members;
    const struct sim_machine *machine = &naming->cluster->machines[node];
    enum sim_role role = machine->view.role;
    bool up = machine->node != NULL;
    bool votes = sim_configuration_is_voter(members, node);
    bool learns = sim_set_has(&members->learners, node);
    switch (kind) {
    case SIM_TARGET_ANY:
        return is_eligible(naming, node);
    case SIM_TARGET_ALL: /* A restart brings back the nodes that are down. */
        return !up ||
               sim_action_types[naming->action].eligible != SIM_ELIGIBLE_DOWN;
    case SIM_TARGET_REST:
        return !naming->is_named[node];
    case SIM_TARGET_CRASHED:
        return !up;
    case SIM_TARGET_PAUSED:
        return machine->paused;
    case SIM_TARGET_FOLLOWER:
    case SIM_TARGET_FOLLOWERS:
        return up && votes && role == SIM_FOLLOWER &&
               node != sim_cluster_aim(naming->cluster).leader;
    case SIM_TARGET_CANDIDATE:
        return up && (role == SIM_CANDIDATE || role == SIM_PRE_CANDIDATE);
    case SIM_TARGET_MEMBER:
        return up && votes;
    case SIM_TARGET_LEARNER:
    case SIM_TARGET_LEARNERS:
        return up && learns;
    case SIM_TARGET_STRANGER:
    case SIM_TARGET_STRANGERS:
        return up && !votes && !learns;
    case SIM_TARGET_MAJORITY:
    case SIM_TARGET_MINORITY:
    case SIM_TARGET_MAJORITY_WITH_LEADER:
    case SIM_TARGET_MINORITY_WITH_LEADER:
        return votes;
    case SIM_TARGET_MINORITY_WITHOUT_LEADER:
        return votes && node != sim_cluster_aim(naming->cluster).leader;
    case SIM_TARGET_NODE: /* These targets name their node themselves. */
    case SIM_TARGET_LEADER:
    case SIM_TARGET_IT:
    case SIM_TARGET_FORMER_LEADER:
    case SIM_TARGET_CLIENTS:
        break;
    }
    return false;
}

/* Adds a random node that is not named yet. Returns false if none fits. */
static bool add_random(struct sim_naming *naming, struct sim_node_list *list,
                       enum sim_target_kind kind)
{
    uint32_t candidates[SIM_MAX_NODES];
    uint32_t n = 0;
    for (uint32_t node = 1; node <= naming->cluster->n; node++) {
        if (!naming->is_named[node] && fits(naming, kind, node)) {
            candidates[n] = node;
            n++;
        }
    }
    if (n == 0) {
        return false;
    }
    add(naming, list, candidates[sim_prng_below(naming->prng, n)]);
    return true;
}

static bool add_existing(struct sim_naming *naming, struct sim_node_list *list,
                         uint32_t node)
{
    if (node == SIM_NONE || node > naming->cluster->n) {
        return false;
    }
    add(naming, list, node);
    return true;
}

/* Adds a random majority or minority of the voters, or all that are not named
 * yet. Returns false if that needs a leader, and there is none. */
static bool add_share(struct sim_naming *naming, struct sim_node_list *list,
                      enum sim_target_kind kind)
{
    bool majority =
        kind == SIM_TARGET_MAJORITY || kind == SIM_TARGET_MAJORITY_WITH_LEADER;
    bool with_leader = kind == SIM_TARGET_MAJORITY_WITH_LEADER ||
                       kind == SIM_TARGET_MINORITY_WITH_LEADER;
    uint32_t leader = sim_cluster_aim(naming->cluster).leader;
    if (kind == SIM_TARGET_MINORITY_WITHOUT_LEADER && leader == SIM_NONE &&
        sim_cluster_can_aim(naming->cluster)) {
        return false;
    }
    uint32_t n_voters = 0;
    for (uint32_t node = 1; node <= naming->cluster->n; node++) {
        n_voters += fits(naming, SIM_TARGET_MAJORITY, node) ? 1 : 0;
    }
    if (with_leader && !add_existing(naming, list, leader)) {
        return false;
    }
    uint32_t size = majority ? n_voters / 2 + 1 : (n_voters - 1) / 2;
    for (uint32_t i = with_leader ? 1 : 0; i < size; i++) {
        add_random(naming, list, kind);
    }
    return true;
}

static bool resolve_one(struct sim_naming *naming,
                        const struct sim_target *target,
                        struct sim_node_list *list)
{
    const struct sim_cluster *cluster = naming->cluster;
    enum sim_target_kind kind = target->kind;
    switch (kind) {
    case SIM_TARGET_NODE:
        return add_existing(naming, list, target->node);
    case SIM_TARGET_LEADER:
        return add_existing(naming, list, sim_cluster_aim(cluster).leader);
    case SIM_TARGET_FORMER_LEADER:
        return add_existing(naming, list,
                            sim_cluster_aim(cluster).former_leader);
    case SIM_TARGET_IT:
        assert(naming->trigger_node != SIM_NONE);
        return add_existing(naming, list, naming->trigger_node);
    case SIM_TARGET_CLIENTS:
        add(naming, list, SIM_NONE);
        return true;
    case SIM_TARGET_MAJORITY:
    case SIM_TARGET_MINORITY:
    case SIM_TARGET_MAJORITY_WITH_LEADER:
    case SIM_TARGET_MINORITY_WITH_LEADER:
    case SIM_TARGET_MINORITY_WITHOUT_LEADER:
        return add_share(naming, list, kind);
    case SIM_TARGET_ANY:
    case SIM_TARGET_FOLLOWER:
    case SIM_TARGET_CANDIDATE:
    case SIM_TARGET_MEMBER:
    case SIM_TARGET_LEARNER:
    case SIM_TARGET_STRANGER:
        return add_random(naming, list, kind);
    case SIM_TARGET_ALL:
    case SIM_TARGET_REST:
    case SIM_TARGET_CRASHED:
    case SIM_TARGET_PAUSED:
    case SIM_TARGET_FOLLOWERS:
    case SIM_TARGET_LEARNERS:
    case SIM_TARGET_STRANGERS:
        break;
    }
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (fits(naming, kind, node)) {
            add(naming, list, node);
        }
    }
    return true;
}

bool sim_naming_resolve(struct sim_naming *naming,
                        const struct sim_targets *targets,
                        struct sim_node_list *list)
{
    list->count = 0;
    for (uint32_t i = 0; i < targets->count; i++) {
        if (!resolve_one(naming, &targets->items[i], list)) {
            return false;
        }
    }
    return true;
}
