/* Diagnoses why a client waited: from the faults during most of its wait, or
 * else from the latency that the settings imply. To "blame" sets its reason. */
#include "sim/configuration.h"
#include "sim/engine/world/network.h"
#include "sim/explain/stall/backlog.h"
#include "sim/explain/stall/baseline.h"
#include "sim/explain/stall/internal.h"

/* The reason of a wait for each SIM_STATE_* bit of the server asked. Those that
 * only slow it down come last. */
static const struct {
    uint32_t states;
    enum sim_wait_reason reason;
    bool blocks; /* The server cannot answer at all. */
} reasons_by_state[] = {
    {SIM_STATE_DOWN, SIM_WAIT_DOWN, true},
    {SIM_STATE_PAUSED, SIM_WAIT_PAUSED, true},
    {SIM_STATE_NO_CLIENTS, SIM_WAIT_CLIENTS_CUT, true},
    {SIM_STATE_CUT_OFF, SIM_WAIT_CUT_OFF, true},
    {SIM_STATE_DISK_FAULTY, SIM_WAIT_DISK, false},
    {SIM_STATE_LINKS_FAULTY, SIM_WAIT_LINKS, false},
};

/* Returns the time of the wait, as far back as every run keeps its timeline, so
 * that the reason is the same with a recorder and without. */
static struct sim_interval recent_part(const struct sim_timeline *timeline,
                                       const struct sim_wait *wait)
{
    struct sim_interval time = {wait->from_us, wait->until_us};
    size_t last = sim_timeline_find(
        timeline, time.until_us - (time.until_us > time.from_us));
    if (last - sim_timeline_find(timeline, time.from_us) >=
        SIM_TIMELINE_RECENT / 2) {
        time.from_us =
            sim_timeline_get(timeline, last - SIM_TIMELINE_RECENT / 2)->from_us;
    }
    return time;
}

static void blame_no_majority(const struct sim_epoch *epoch,
                              struct sim_wait *wait)
{
    wait->reason = SIM_WAIT_NO_MAJORITY;
    for (uint32_t node = 1; node <= epoch->n; node++) {
        uint32_t states = epoch->of[node].states;
        if (!sim_configuration_is_voter(&epoch->members, node)) {
            continue;
        }
        if ((states & SIM_STATES_NOT_WORKING) != 0) {
            sim_set_add(&wait->nodes, node);
        }
        wait->down = wait->down || (states & SIM_STATE_DOWN) != 0;
        wait->paused = wait->paused || (states & SIM_STATE_PAUSED) != 0;
        wait->hung = wait->hung ||
                     (states & SIM_STATES_NOT_WORKING) == SIM_STATE_DISK_HUNG;
    }
    struct sim_set members = sim_configuration_members(&epoch->members);
    struct sim_set working = sim_set_without(&members, &wait->nodes);
    wait->split =
        (epoch->of[SIM_NONE].states & SIM_STATE_ONLY_WITNESSES) == 0 &&
        sim_configuration_is_quorum(&epoch->members, &working);
}

/* Sets the reason to what lasted longest, and returns for how long. What
 * blocked the server for most of the wait precedes what slowed it down. */
static uint64_t blame_longest_fault(const struct sim_stall_observer *observer,
                                    struct sim_interval time,
                                    struct sim_wait *wait)
{
    bool hides_role = observer->cluster->traits.hides_role;
    uint64_t leaderless_us = sim_timeline_extent(observer->timeline, time,
                                                 SIM_NONE, SIM_STATE_LEADER)
                                 .us;
    uint64_t longest_us = hides_role ? 0 : leaderless_us;
    wait->reason = longest_us > 0 ? SIM_WAIT_NO_LEADER : SIM_WAIT_NO_ANSWER;
    bool was_blocked = false;
    for (size_t i = 0; i < sizeof reasons_by_state / sizeof *reasons_by_state;
         i++) {
        uint64_t us = sim_timeline_extent(observer->timeline, time, wait->node,
                                          reasons_by_state[i].states)
                          .us;
        bool names_leader = reasons_by_state[i].reason == SIM_WAIT_CUT_OFF;
        bool blocks = reasons_by_state[i].blocks;
        if (us > longest_us && !(hides_role && names_leader) &&
            (blocks || !was_blocked)) {
            was_blocked = blocks && 2 * us > sim_length_us(time);
            longest_us = us;
            wait->reason = reasons_by_state[i].reason;
        }
    }
    if (wait->reason == SIM_WAIT_CUT_OFF && wait->led_until_us > 0) {
        wait->reason = SIM_WAIT_LEADER_CUT_OFF;
    }
    return longest_us;
}

/* Looks for another reason if nothing was wrong with the server for long. If
 * there is none, `wait->reason` stays, because a fault lost a request. */
static void blame_other(const struct sim_stall_observer *observer,
                        struct sim_interval time, struct sim_wait *wait)
{
    const struct sim_cluster *cluster = observer->cluster;
    struct sim_set members = sim_configuration_members(cluster->members);
    struct sim_set faulty =
        sim_timeline_nodes(observer->timeline, time, SIM_STATE_DISK_FAULTY,
                           (sim_length_us(time) + 1) / 2);
    struct sim_set absent =
        sim_timeline_nodes(observer->timeline, time, SIM_STATE_DOWN, 0);
    if (!sim_set_has(&members, wait->node)) {
        wait->reason = SIM_WAIT_NOT_MEMBER;
    } else if (!sim_baseline_explains(cluster, &faulty, &absent, wait)) {
        wait->reason =
            wait->entries_before > 0 ? SIM_WAIT_BACKLOG : wait->reason;
        wait->lossy = sim_network_loses(cluster->network);
        wait->bandwidth = cluster->scenario->network.bandwidth;
    }
}

/* Returns the present settings of the node that the client has asked last. */
static const struct sim_node_options *
options_of_server(const struct sim_cluster *cluster,
                  const struct sim_wait *wait)
{
    return wait->node != SIM_NONE ? cluster->machines[wait->node].options
                                  : &cluster->scenario->raft;
}

static void note_relevant_limits(const struct sim_cluster *cluster,
                                 struct sim_wait *wait)
{
    const struct sim_scenario *scenario = cluster->scenario;
    uint32_t max_reads = options_of_server(cluster, wait)->max_pending_reads;
    if (wait->left_us - wait->asked_us >= scenario->workload.timeout_us) {
        wait->timeout_us = scenario->workload.timeout_us;
    }
    if ((wait->asks_for == SIM_OPERATION_READ ||
         wait->asks_for == SIM_OPERATION_READ_LEASE) &&
        max_reads <= SIM_FEW_READS) {
        wait->max_reads = max_reads;
    }
}

void stall__judge_wait(struct sim_wait_judge *judge, struct sim_wait *wait)
{
    const struct sim_stall_observer *observer =
        (const struct sim_stall_observer *)judge;
    const struct sim_cluster *cluster = observer->cluster;
    const struct sim_timeline *timeline = observer->timeline;
    struct sim_interval time = recent_part(timeline, wait);
    uint64_t all_us = sim_length_us(time);
    uint64_t backlog = sim_backlog_size(cluster);
    struct sim_extent lack =
        sim_timeline_extent(timeline, time, SIM_NONE, SIM_STATE_NO_MAJORITY);
    struct sim_interval whole = {wait->from_us, wait->until_us};
    wait->leaderless_us = sim_timeline_extent(&observer->leaderless, whole,
                                              SIM_NONE, SIM_STATE_LEADER)
                              .us;
    wait->led_until_us =
        sim_timeline_extent(timeline, time, wait->node,
                            SIM_STATE_LEADING | SIM_STATE_CUT_OFF)
            .last_us;
    /* More entries than clients: some are of attempts before the latest. */
    wait->entries_before =
        backlog > cluster->scenario->workload.clients ? backlog : 0;
    if (wait->end == SIM_WAIT_FORGOTTEN) {
        wait->reason = SIM_WAIT_SESSION_CLOSED;
        wait->max_sessions = options_of_server(cluster, wait)->max_sessions;
    } else if (lack.us > 0 && lack.us >= all_us / 3) {
        blame_no_majority(sim_timeline_at(timeline, lack.longest.from_us),
                          wait);
    } else if (2 * sim_timeline_extent(timeline, time, SIM_NONE,
                                       SIM_STATE_OUT_OF_REACH)
                       .us >=
               all_us) {
        wait->reason = SIM_WAIT_OUT_OF_REACH;
    } else if (wait->node == SIM_NONE) { /* The client had no leader to ask. */
        wait->reason = cluster->traits.hides_role ? SIM_WAIT_NO_ANSWER
                                                  : SIM_WAIT_NO_LEADER;
    } else {
        note_relevant_limits(cluster, wait);
        sim_set_add(&wait->nodes, wait->node);
        uint64_t longest_us = blame_longest_fault(observer, time, wait);
        if (wait->reason != SIM_WAIT_LEADER_CUT_OFF &&
            longest_us * (wait->reason == SIM_WAIT_NO_LEADER ? 3 : 2) <
                all_us) {
            blame_other(observer, time, wait);
        }
    }
}
