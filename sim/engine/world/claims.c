/* Tracks the leader among nodes that hide their role but announce that they
 * lead, and passes these claims to the checker.
 *
 * A claim to lead may come at any time after the election, and the node may
 * have been deposed meanwhile. That does not matter to Election Safety, which
 * is about all leaders that a term has ever had. Faults for the leader hit (the
 * "aim") the claimant with the highest term, or else the latest. */
#include "sim/configuration.h"
#include "sim/engine/world/cluster_internal.h"

struct claimant {
    uint32_t incarnation; /* the start of the node that the fields are about */
    bool leads;           /* It has not taken back its last claim. */
    bool is_unchecked;    /* The checker has not been given that claim yet. */
    uint64_t term, time_us; /* that claim's term (0: unknown) and instant */
};

struct claims {
    uint64_t last_us;        /* the instant of any node's last claim */
    struct claimant nodes[]; /* The index is the node, from 1. */
};

void cluster__add_claims(struct sim_cluster *cluster)
{
    world_of(cluster)->claims = sim_calloc(
        1, sizeof(struct claims) + (cluster->n + 1) * sizeof(struct claimant));
}

static void pass_to_checker(struct sim_cluster *cluster, uint32_t node)
{
    struct claimant *own = &world_of(cluster)->claims->nodes[node];
    if (own->is_unchecked) {
        own->is_unchecked = false;
        observers__claim(cluster, node, own->term, own->time_us);
    }
}

static void note_recent_leader(struct sim_cluster *cluster, uint32_t node,
                               uint64_t term)
{
    struct claims *claims = world_of(cluster)->claims;
    struct sim_service_counts *served = &cluster->counts.served;
    if (term != served->term ||
        (term == 0 && cluster->now_us - claims->last_us >=
                          cluster->scenario->raft.election_timeout_min_us)) {
        served->leaders = (struct sim_set){{0}};
    }
    sim_set_add(&served->leaders, node);
    served->term = term;
    claims->last_us = cluster->now_us;
}

static void take_claim_to_lead(struct sim_cluster *cluster, uint32_t node,
                               uint64_t term)
{
    struct claimant *nodes = world_of(cluster)->claims->nodes;
    uint32_t leader = sim_cluster_aim(cluster).leader;
    pass_to_checker(cluster, node);
    SIM_REPORT(cluster, SIM_WORLD_CLAIM, .node = node, .term = term);
    nodes[node].leads = true;
    nodes[node].is_unchecked = term > 0;
    nodes[node].term = term;
    nodes[node].time_us = cluster->now_us;
    note_recent_leader(cluster, node, term);
    if (leader == SIM_NONE || term >= nodes[leader].term) {
        cluster__aim_at(cluster, node);
    }
}

/* Ends the node's claim, and aims at another that still claims to lead. */
static void retract_claim(struct sim_cluster *cluster, uint32_t node)
{
    struct claimant *nodes = world_of(cluster)->claims->nodes;
    uint32_t next = SIM_NONE;
    nodes[node].leads = false;
    if (sim_cluster_aim(cluster).leader != node) {
        return;
    }
    for (uint32_t other = 1; other <= cluster->n; other++) {
        if (nodes[other].leads && nodes[other].term >= nodes[node].term &&
            nodes[other].incarnation == cluster->machines[other].incarnation &&
            sim_cluster_is_up(cluster, other)) {
            next = other;
        }
    }
    cluster__aim_at(cluster, next);
}

void cluster__take_claim(struct sim_cluster *cluster, uint32_t node,
                         struct sim_claim claim)
{
    const struct sim_machine *machine = &cluster->machines[node];
    struct claimant *own = &world_of(cluster)->claims->nodes[node];
    if (own->incarnation != machine->incarnation) {
        *own = (struct claimant){.incarnation = machine->incarnation};
    }
    if (claim.leads) {
        take_claim_to_lead(cluster, node, claim.term);
    } else if (claim.follows) {
        retract_claim(cluster, node);
    }
    cluster__take_admin_results(cluster, node, claim);
    /* A correct Raft may say that it leads while it still stores its own vote.
     * If it crashes then, another node may win that term. */
    if (!sim_disk_has_unfinished(machine->disk)) {
        pass_to_checker(cluster, node);
    }
}
