/* Makes guesses about nodes that hide their role or their commits.
 *
 * Faults need a leader to hit (the "aim"), so one is guessed from the traffic:
 * it exchanges messages with a majority, and with more nodes than any other.
 * Among equals, it is the latest to have begun sending on its own timer. A
 * wrong guess only makes a fault hit another node. No check and no report may
 * use it. If the nodes say when they lead, claims.c names the leader instead.
 *
 * Scripts get stand-ins for the events that they wait for: a new guess is an
 * election, a write that is answered with OK is a commit, and a sync or a
 * change of the store is a write. That is of a vote if no node seems to lead,
 * and else of entries.
 */
#include <assert.h>

#include "sim/checks/safety/checker.h"
#include "sim/engine/world/cluster_internal.h"

struct traffic {             /* One node's recent messages. */
    uint64_t timer_until_us; /* the instant its last send on a timer expires */
    uint64_t timer_since_us; /* the instant since which those had no gap */
    /* By sender: the instant at which its last message to this node expires. */
    uint64_t heard_until_us[SIM_MAX_NODES + 1];
};

struct guess {
    uint32_t leader, leader_incarnation; /* the guessed node; its start count */
    uint32_t former_leader; /* the node guessed before it, or SIM_NONE */
    struct traffic nodes[]; /* The index is the node, from 1. */
};

void cluster__add_guess(struct sim_cluster *cluster)
{
    world_of(cluster)->guess = sim_calloc(
        1, sizeof(struct guess) + (cluster->n + 1) * sizeof(struct traffic));
}

struct sim_aim sim_cluster_aim(const struct sim_cluster *cluster)
{
    const struct guess *guess = world_of(cluster)->guess;
    if (guess == NULL) {
        return (struct sim_aim){
            cluster->leader,
            cluster->last_leaders[cluster->leader != SIM_NONE ? 1 : 0]};
    }
    const struct sim_machine *machine = &cluster->machines[guess->leader];
    return machine->node != NULL &&
                   machine->incarnation == guess->leader_incarnation
               ? (struct sim_aim){guess->leader, guess->former_leader}
               : (struct sim_aim){SIM_NONE, guess->leader};
}

bool sim_seems_to_lead(const struct sim_cluster *cluster, uint32_t node)
{
    return cluster->traits.hides_role
               ? sim_cluster_aim(cluster).leader == node
               : cluster->machines[node].view.role == SIM_LEADER;
}

/* Returns when a message of now expires: later than the next heartbeat. */
static uint64_t traffic_expiry_us(const struct sim_cluster *cluster)
{
    return cluster->now_us + cluster->scenario->raft.election_timeout_min_us;
}

static uint32_t count_two_way_peers(const struct sim_cluster *cluster,
                                    uint32_t node)
{
    assert(world_of(cluster)->guess != NULL);
    const struct traffic *nodes = world_of(cluster)->guess->nodes;
    uint32_t count = 0;
    for (uint32_t other = 1; other <= cluster->n; other++) {
        count += nodes[other].heard_until_us[node] > cluster->now_us &&
                 nodes[node].heard_until_us[other] > cluster->now_us;
    }
    return count;
}

/* Returns since when the node sends on its timer, or 0 if it does not. */
static uint64_t sends_since_us(const struct sim_cluster *cluster, uint32_t node)
{
    const struct traffic *own = &world_of(cluster)->guess->nodes[node];
    return own->timer_until_us > cluster->now_us ? own->timer_since_us : 0;
}

static bool seems_to_take_over(const struct sim_cluster *cluster, uint32_t node)
{
    uint32_t leader = sim_cluster_aim(cluster).leader;
    uint32_t partners = count_two_way_peers(cluster, node);
    uint64_t since_us = sends_since_us(cluster, node);
    if (partners < cluster->n / 2) {
        return false;
    }
    if (leader == SIM_NONE) {
        return since_us > 0 || partners > 1 || cluster->n == 1;
    }
    uint32_t others = count_two_way_peers(cluster, leader);
    return partners != others
               ? partners > others && (since_us > 0 || partners > 1)
               : since_us > sends_since_us(cluster, leader);
}

void cluster__guess_from_send(struct sim_cluster *cluster,
                              const struct sim_observation *seen)
{
    struct traffic *own = &world_of(cluster)->guess->nodes[seen->node];
    if (seen->input->kind == SIM_INPUT_TIMER &&
        !step_of(cluster)->is_for_client) {
        if (own->timer_until_us <= cluster->now_us) {
            own->timer_since_us = cluster->now_us + 1;
        }
        own->timer_until_us = traffic_expiry_us(cluster);
    }
}

void cluster__guess_from_step(struct sim_cluster *cluster,
                              const struct sim_observation *seen)
{
    struct guess *guess = world_of(cluster)->guess;
    uint32_t node = seen->node;
    if (sim_observation_has(seen, SIM_OUTPUT_SEND)) {
        cluster__guess_from_send(cluster, seen);
    }
    if (seen->input->kind == SIM_INPUT_MESSAGE) {
        guess->nodes[node].heard_until_us[seen->input->message.from] =
            traffic_expiry_us(cluster);
    } else if (cluster->n > 1) {
        return;
    }
    if (!cluster->traits.claims_lead && seems_to_take_over(cluster, node)) {
        cluster__aim_at(cluster, node);
    }
}

void cluster__aim_at(struct sim_cluster *cluster, uint32_t node)
{
    struct guess *guess = world_of(cluster)->guess;
    if (node == SIM_NONE) {
        guess->leader_incarnation = 0;
        return;
    }
    guess->former_leader =
        guess->leader != node ? guess->leader : guess->former_leader;
    guess->leader = node;
    guess->leader_incarnation = cluster->machines[node].incarnation;
    NOTE_EVENT(cluster, SIM_EVENT_LEADER_ELECTED, .node = node);
}

void cluster__guess_write(struct sim_cluster *cluster, uint32_t node)
{
    if (!cluster->traits.hides_commits) {
        return;
    }
    uint32_t leader = sim_cluster_aim(cluster).leader;
    bool is_led = leader != SIM_NONE &&
                  (!cluster->traits.hides_role ||
                   count_two_way_peers(cluster, leader) >= cluster->n / 2);
    NOTE_EVENT(cluster, SIM_EVENT_WRITING, .node = node, .vote = !is_led,
               .entries = is_led);
}
