#include "sim/run/troubles.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/run/pace.h"
#include "sim/run/turn.h"

/* So many notes are kept at most: 64 KB. */
#define MAX_NOTES ((size_t)4096)

/* What is so of a node; of the cluster, only the last three. */
enum state {
    DOWN,
    PAUSED,
    CLIENTS_CUT,
    CUT_OFF, /* from a majority, or from the leader */
    DISK,
    LINKS, /* slow or lossy, to a majority or the leader */
    LEADS,
    LEADERLESS,
    NO_MAJORITY,  /* that works and is connected */
    OUT_OF_REACH, /* there is one, but clients reach none of its nodes */
    N_STATES
};

static uint32_t bit(enum state state, bool is_so)
{
    return is_so ? UINT32_C(1) << state : 0;
}

/* --- what is so ----------------------------------------------------------- */

/* The state of the node's links to these, which may include itself. */
static uint32_t look_at_links(const struct sim_cluster *cluster, uint32_t node,
                              const struct sim_set *others)
{
    const struct sim_network *network = cluster->network;
    struct sim_set open = {0};
    struct sim_set usual = {0};
    for (uint32_t other = sim_set_next(others, SIM_NONE); other != SIM_NONE;
         other = sim_set_next(others, other)) {
        if (other == node || (!sim_network_is_blocked(network, node, other) &&
                              !sim_network_is_blocked(network, other, node))) {
            sim_set_add(&open, other);
        }
        if (other == node || (sim_network_is_usual(network, node, other) &&
                              sim_network_is_usual(network, other, node))) {
            sim_set_add(&usual, other);
        }
    }
    bool cut = !sim_set_has_majority(&open, others);
    return bit(CUT_OFF, cut) |
           bit(LINKS, !cut && !sim_set_has_majority(&usual, others));
}

static uint32_t look_at_node(const struct sim_troubles *troubles, uint32_t node,
                             const struct sim_set *disks)
{
    const struct sim_cluster *cluster = troubles->cluster;
    const struct sim_machine *machine = &cluster->machines[node];
    uint32_t state =
        bit(DOWN, machine->node == NULL) | bit(PAUSED, machine->paused) |
        bit(CLIENTS_CUT, machine->requests_cut + machine->answers_cut > 0) |
        bit(DISK, sim_set_has(disks, node)) |
        bit(LEADS, machine->node != NULL && machine->view.role == SIM_LEADER);
    if (sim_injector_count(troubles->injector) > 0) {
        state |=
            look_at_links(cluster, node, &sim_cluster_members(cluster)->voters);
        if (cluster->leader != SIM_NONE && cluster->leader != node) {
            struct sim_set leader = {0};
            sim_set_add(&leader, cluster->leader);
            state |= look_at_links(cluster, node, &leader);
        }
    }
    return state;
}

static bool works(const struct sim_machine *machine)
{
    return machine->node != NULL && !machine->paused;
}

/* The nodes that work and exchange messages with this one, which works. */
static struct sim_set find_linked(const struct sim_cluster *cluster,
                                  uint32_t node)
{
    struct sim_set linked = {{0}};
    for (uint32_t other = 1; other <= cluster->n; other++) {
        if (works(&cluster->machines[other]) &&
            (other == node ||
             (!sim_network_is_blocked(cluster->network, node, other) &&
              !sim_network_is_blocked(cluster->network, other, node)))) {
            sim_set_add(&linked, other);
        }
    }
    return linked;
}

static uint32_t look_at_majority(const struct sim_cluster *cluster)
{
    bool exists = false;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_machine *machine = &cluster->machines[node];
        if (!works(machine)) {
            continue;
        }
        struct sim_set linked = find_linked(cluster, node);
        if (sim_configuration_is_quorum(sim_cluster_members(cluster),
                                        &linked)) {
            exists = true;
            if (machine->requests_cut + machine->answers_cut == 0) {
                return 0;
            }
        }
    }
    return exists ? bit(OUT_OF_REACH, true) : bit(NO_MAJORITY, true);
}

static void make_room(struct sim_troubles *troubles)
{
    size_t half = MAX_NOTES / 2;
    if (troubles->n_notes == MAX_NOTES) {
        for (size_t i = 0; i < half; i++) {
            troubles->first[troubles->notes[i].node] = troubles->notes[i].state;
        }
        memmove(troubles->notes, troubles->notes + half,
                (MAX_NOTES - half) * sizeof *troubles->notes);
        troubles->n_notes -= half;
    }
    troubles->notes = sim_grow(troubles->notes, &troubles->capacity,
                               troubles->n_notes + 1, sizeof *troubles->notes);
}

static void note(struct sim_troubles *troubles, uint32_t node, uint32_t state)
{
    if (troubles->last[node] != state) {
        make_room(troubles);
        troubles->notes[troubles->n_notes++] =
            (struct sim_trouble_note){troubles->cluster->now_us, node, state};
        troubles->last[node] = state;
    }
}

static void look_at_all(struct sim_troubles *troubles)
{
    const struct sim_cluster *cluster = troubles->cluster;
    struct sim_set disks =
        sim_injector_nodes(troubles->injector, SIM_ACTION_DISK);
    note(troubles, SIM_NONE,
         bit(LEADERLESS, cluster->leader == SIM_NONE) |
             look_at_majority(cluster));
    for (uint32_t node = 1; node <= cluster->n; node++) {
        note(troubles, node, look_at_node(troubles, node, &disks));
    }
}

void sim_troubles_look(struct sim_troubles *troubles, bool undone)
{
    uint64_t seen =
        sim_faults_count(troubles->faults) + troubles->cluster->roles;
    if (seen != troubles->seen || undone) {
        troubles->seen = seen;
        look_at_all(troubles);
    }
}

/* --- why a client waited -------------------------------------------------- */

/* How much of the time from `from_us` to `until_us` each state lasted, and
 * until when the node led while it was cut off. */
struct share {
    uint64_t us[N_STATES];
    uint64_t led_until_us; /* 0: it did not */
};

static void add_part(struct share *share, uint32_t state, uint64_t from_us,
                     uint64_t until_us)
{
    if (until_us <= from_us) {
        return;
    }
    for (uint32_t i = 0; i < N_STATES; i++) {
        share->us[i] += (state >> i & 1) != 0 ? until_us - from_us : 0;
    }
    if ((state & bit(LEADS, true)) != 0 && (state & bit(CUT_OFF, true)) != 0) {
        share->led_until_us = until_us;
    }
}

static struct share share_of(const struct sim_troubles *troubles, uint32_t node,
                             uint64_t from_us, uint64_t until_us)
{
    struct share share = {{0}, 0};
    uint32_t state = troubles->first[node];
    for (size_t i = 0; i < troubles->n_notes; i++) {
        const struct sim_trouble_note *next = &troubles->notes[i];
        if (next->node == node && next->time_us < until_us) {
            add_part(&share, state, from_us, next->time_us);
            from_us = next->time_us > from_us ? next->time_us : from_us;
            state = next->state;
        }
    }
    add_part(&share, state, from_us, until_us);
    return share;
}

/* Entries that are not committed, if there are more than the clients can be
 * waiting for: some are of attempts before the latest. */
static uint64_t count_backlog(const struct sim_cluster *cluster)
{
    uint64_t backlog = sim_turn_backlog(cluster);
    return backlog > cluster->scenario->workload.clients ? backlog : 0;
}

static bool is_member(const struct sim_cluster *cluster, uint32_t node)
{
    struct sim_set members =
        sim_configuration_members(sim_cluster_members(cluster));
    return sim_set_has(&members, node);
}

/* The nodes of which that was so for so much of the wait, and not never. */
static struct sim_set find_nodes(const struct sim_troubles *troubles,
                                 const struct sim_wait *wait, enum state state,
                                 uint64_t least_us)
{
    struct sim_set found = {{0}};
    for (uint32_t node = 1; node <= troubles->cluster->n; node++) {
        struct share share =
            share_of(troubles, node, wait->from_us, wait->until_us);
        if (share.us[state] > 0 && share.us[state] >= least_us) {
            sim_set_add(&found, node);
        }
    }
    return found;
}

/* No server could have answered for most of the wait, whichever was asked. */
static bool is_hopeless(const struct sim_troubles *troubles,
                        struct sim_wait *wait)
{
    struct share share =
        share_of(troubles, SIM_NONE, wait->from_us, wait->until_us);
    uint64_t half_us = (wait->until_us - wait->from_us + 1) / 2;
    if (share.us[NO_MAJORITY] >= half_us) {
        wait->reason = SIM_WAIT_NO_MAJORITY;
        wait->nodes = find_nodes(troubles, wait, DOWN, half_us);
        struct sim_set up = sim_set_without(
            &sim_cluster_members(troubles->cluster)->voters, &wait->nodes);
        wait->split = sim_configuration_is_quorum(
            sim_cluster_members(troubles->cluster), &up);
        return true;
    }
    if (share.us[OUT_OF_REACH] >= half_us) {
        wait->reason = SIM_WAIT_OUT_OF_REACH;
        return true;
    }
    return false;
}

static void judge(struct sim_wait_judge *base, struct sim_wait *wait)
{
    static const enum sim_wait_reason reasons[] = {
        [DOWN] = SIM_WAIT_DOWN,
        [PAUSED] = SIM_WAIT_PAUSED,
        [CLIENTS_CUT] = SIM_WAIT_CLIENTS_CUT,
        [CUT_OFF] = SIM_WAIT_CUT_OFF,
        [DISK] = SIM_WAIT_DISK,
        [LINKS] = SIM_WAIT_LINKS,
    };
    const struct sim_troubles *troubles = (const struct sim_troubles *)base;
    struct share share =
        share_of(troubles, wait->node, wait->from_us, wait->until_us);
    wait->leaderless_us =
        share_of(troubles, SIM_NONE, wait->from_us, wait->until_us)
            .us[LEADERLESS];
    wait->led_until_us = share.led_until_us;
    wait->entries_before = count_backlog(troubles->cluster);
    if (wait->end == SIM_WAIT_FORGOTTEN) {
        wait->reason = SIM_WAIT_SESSION_CLOSED;
        wait->max_sessions = troubles->cluster->scenario->raft.max_sessions;
        return;
    }
    if (is_hopeless(troubles, wait)) {
        return;
    }
    uint64_t timeout_us = troubles->cluster->scenario->workload.timeout_us;
    if (wait->left_us - wait->asked_us >= timeout_us) {
        wait->timeout_us = timeout_us;
    }
    if (wait->asks_for == SIM_OPERATION_READ ||
        wait->asks_for == SIM_OPERATION_READ_LEASE) {
        uint32_t most = troubles->cluster->scenario->raft.max_pending_reads;
        wait->max_reads = most <= SIM_FEW_READS ? most : 0;
    }
    sim_set_add(&wait->nodes, wait->node);
    uint64_t longest_us = wait->leaderless_us;
    wait->reason = longest_us > 0 ? SIM_WAIT_NO_LEADER : SIM_WAIT_NO_ANSWER;
    for (size_t i = 0; i < sizeof reasons / sizeof *reasons; i++) {
        if (share.us[i] > longest_us) {
            longest_us = share.us[i];
            wait->reason = reasons[i];
        }
    }
    if (wait->reason == SIM_WAIT_CUT_OFF && wait->led_until_us > 0) {
        wait->reason = SIM_WAIT_LEADER_CUT_OFF;
    } else if (2 * longest_us < wait->until_us - wait->from_us &&
               (wait->reason != SIM_WAIT_NO_LEADER ||
                3 * longest_us < wait->until_us - wait->from_us)) {
        uint64_t half_us = (wait->until_us - wait->from_us + 1) / 2;
        struct sim_set faulty = find_nodes(troubles, wait, DISK, half_us);
        struct sim_set absent = find_nodes(troubles, wait, DOWN, 0);
        enum sim_wait_reason partly = wait->reason;
        wait->reason =
            wait->entries_before > 0 ? SIM_WAIT_BACKLOG : SIM_WAIT_NO_ANSWER;
        if (!is_member(troubles->cluster, wait->node)) {
            wait->reason = SIM_WAIT_NOT_MEMBER;
        } else if (wait->reason == SIM_WAIT_BACKLOG ||
                   !sim_pace_explains(troubles->cluster, &faulty, &absent,
                                      wait)) {
            wait->lossy = sim_network_loses(troubles->cluster->network);
            wait->bandwidth = troubles->cluster->scenario->network.bandwidth;
        }
        if (wait->reason == SIM_WAIT_NO_ANSWER && longest_us > 0) {
            wait->reason = partly; /* what else? A request was lost then */
        }
    }
}

/* --- life ----------------------------------------------------------------- */

void sim_troubles_init(struct sim_troubles *troubles,
                       const struct sim_cluster *cluster,
                       const struct sim_injector *injector,
                       const struct sim_faults *faults)
{
    *troubles = (struct sim_troubles){
        .base = {judge},
        .cluster = cluster,
        .injector = injector,
        .faults = faults,
    };
}

void sim_troubles_free(struct sim_troubles *troubles)
{
    free(troubles->notes);
}
