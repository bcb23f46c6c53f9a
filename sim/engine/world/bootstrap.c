/* Finds a new cluster's members, and fills the disks before the first start.
 * /initial is that key of the scenario file. */
#include <stdlib.h>

#include "sim/configuration.h"
#include "sim/engine/world/cluster_internal.h"

struct sim_configuration
cluster__initial_members(const struct sim_scenario *scenario,
                         const struct sim_node_type *type)
{
    if (scenario->n_members == 0 || type->bootstrap == NULL) {
        return sim_configuration_of(scenario->nodes);
    }
    /* A node without witnesses or priorities has plain voters, and is held to
     * that. Members in a first entry are whatever it reads from there. */
    uint32_t features = (type->assumes & SIM_ASSUMES_FIRST_ENTRY) != 0
                            ? SIM_FEATURES_ALL
                            : type->features;
    struct sim_configuration members = {0};
    for (uint32_t i = 0; i < scenario->n_members; i++) {
        const struct sim_initial_member *member = &scenario->members[i];
        if (member->node > scenario->nodes) {
            continue;
        }
        if ((features & SIM_FEATURE_PRIORITIES) != 0) {
            members.priorities[member->node - 1] = member->priority;
        }
        switch (member->as) {
        case SIM_AS_WITNESS:
            if ((features & SIM_FEATURE_WITNESSES) != 0) {
                sim_set_add(&members.witnesses, member->node);
            }
            sim_set_add(&members.voters, member->node);
            break;
        case SIM_AS_VOTER:
            sim_set_add(&members.voters, member->node);
            break;
        case SIM_AS_LEARNER:
            if (!sim_traits_of(type).lacks_learners) {
                sim_set_add(&members.learners, member->node);
            }
            break;
        }
    }
    return sim_set_is_empty(&members.voters)
               ? sim_configuration_of(scenario->nodes)
               : members;
}

/* Appends the entries of /initial, and returns the new tip. Equal indexes and
 * terms get equal commands, as in Raft: eight bytes that no client sends. */
static sim_tip grow_initial_log(struct sim_log_tree *tree, sim_tip tip,
                                const struct sim_initial *initial)
{
    uint32_t n = (uint32_t)sim_log_tree_position(tree, tip).index;
    for (uint32_t i = n; i < initial->n_terms; i++) {
        uint64_t term = initial->terms[i];
        uint8_t data[8];
        for (unsigned b = 0; b < 8; b++) {
            data[b] = (uint8_t)(term >> (8 * b));
        }
        struct sim_entry entry = {.term = term,
                                  .data = data,
                                  .size = sizeof data,
                                  .kind = SIM_ENTRY_COMMAND};
        tip = sim_log_tree_append(tree, tip, &entry, NULL);
    }
    return tip;
}

static const struct sim_initial *
initial_disk_of(const struct sim_scenario *scenario, uint32_t node)
{
    for (uint32_t i = 0; i < scenario->n_initial; i++) {
        if (scenario->initial[i].node == node) {
            return &scenario->initial[i];
        }
    }
    return NULL;
}

/* What the disks of a new cluster's members begin with. */
struct beginning {
    sim_snapshot_number snapshot; /* or SIM_NO_SNAPSHOT */
    sim_tip log;                  /* SIM_ROOT: empty */
    struct sim_hard_state hard_state;
};

/* The limit on the encoded first members, far more than any need. */
#define MAX_BOOTSTRAP_BYTES ((size_t)1 << 20)

static struct beginning bootstrap_state(struct sim_cluster *cluster)
{
    const struct sim_node_type *type = cluster->type;
    struct beginning begin = {.snapshot = SIM_NO_SNAPSHOT, .log = SIM_ROOT};
    if (type->bootstrap == NULL) {
        return begin;
    }
    size_t size = type->bootstrap(&cluster->initial, NULL);
    if (size > MAX_BOOTSTRAP_BYTES) {
        sim_cluster_violate(
            cluster, SIM_CHECK_BOOTSTRAP_TOO_LARGE,
            "bootstrap() asks for %zu bytes, but at most %zu are allowed", size,
            MAX_BOOTSTRAP_BYTES);
        return begin;
    }
    uint8_t *bytes = sim_calloc(size + 1, 1);
    type->bootstrap(&cluster->initial, bytes);
    if ((type->assumes & SIM_ASSUMES_FIRST_ENTRY) != 0) {
        struct sim_entry entry = {.term = 1,
                                  .data = bytes,
                                  .size = (uint32_t)size,
                                  .kind = SIM_ENTRY_CONFIGURATION};
        begin.log = sim_log_tree_append(cluster->tree, SIM_ROOT, &entry, NULL);
        begin.hard_state.term = 1;
    } else {
        begin.snapshot = sim_archive_put(
            cluster->archive, SIM_ROOT,
            &(struct sim_snapshot){.meta = bytes, .meta_size = size});
    }
    free(bytes);
    return begin;
}

/* Puts `begin` on the disk, with the scenario's /initial on top of it. The
 * terms of /initial count from entry 1 on, even if bootstrap() wrote that. */
static void preload_disk(struct sim_cluster *cluster, uint32_t node,
                         struct beginning begin)
{
    const struct sim_initial *initial =
        cluster->traits.refuses_initial_logs
            ? NULL
            : initial_disk_of(cluster->scenario, node);
    if (initial != NULL) {
        begin.log = grow_initial_log(cluster->tree, begin.log, initial);
    }
    if (initial != NULL && initial->hard_state.term >= begin.hard_state.term) {
        begin.hard_state = initial->hard_state;
    }
    sim_disk_preload(cluster->machines[node].disk, begin.snapshot, begin.log,
                     begin.hard_state);
    /* That entry is committed before any node runs. */
    if ((cluster->type->assumes & SIM_ASSUMES_FIRST_ENTRY) != 0) {
        observers__preload(cluster, node, begin.log, begin.hard_state);
    }
}

void cluster__preload_disks(struct sim_cluster *cluster)
{
    struct beginning begin = bootstrap_state(cluster);
    struct sim_set members = sim_configuration_members(&cluster->initial);
    bool is_for_all =
        (cluster->type->assumes & SIM_ASSUMES_KNOWN_FIRST_MEMBERS) != 0;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        preload_disk(cluster, node,
                     is_for_all || sim_set_has(&members, node)
                         ? begin
                         : (struct beginning){.snapshot = SIM_NO_SNAPSHOT,
                                              .log = SIM_ROOT});
    }
    sim_archive_release(cluster->archive, begin.snapshot);
}
