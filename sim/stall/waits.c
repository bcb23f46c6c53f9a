/* Diagnoses why a client waited: from the faults during most of its wait, or
 * else from the latency that the settings imply. To "blame" sets its reason. */
#include "sim/configuration.h"
#include "sim/stall/backlog.h"
#include "sim/stall/baseline.h"
#include "sim/stall/internal.h"
#include "sim/world/network.h"

/* The reason of a wait for each SIM_STATE_* bit of the server asked. */
static const struct {
    uint32_t states;
    enum sim_wait_reason reason;
} reasons_by_state[] = {
    {SIM_STATE_DOWN, SIM_WAIT_DOWN},
    {SIM_STATE_PAUSED, SIM_WAIT_PAUSED},
    {SIM_STATE_NO_CLIENTS, SIM_WAIT_CLIENTS_CUT},
    {SIM_STATE_CUT_OFF, SIM_WAIT_CUT_OFF},
    {SIM_STATE_DISK_FAULTY, SIM_WAIT_DISK},
    {SIM_STATE_LINKS_FAULTY, SIM_WAIT_LINKS},
};

/* Returns the time of the wait, as far back as every run keeps its timeline, so
 * that the reason is the same with a recorder and without. */
static struct sim_interval recent_part(const struct sim_timeline *timeline,
                                       const struct sim_wait *wait)
{
    struct sim_interval time = {wait->from_us, wait->until_us};
    size_t last = sim_timeline_find(timeline, stall__last_us(time));
    if (last - sim_timeline_find(timeline, time.from_us) >=
        SIM_TIMELINE_RECENT / 2) {
        time.from_us =
            sim_timeline_get(timeline, last - SIM_TIMELINE_RECENT / 2)->from_us;
    }
    return time;
}

static void blame_no_majority(const struct stall *stall, struct sim_wait *wait)
{
    const struct sim_cause *cause = &stall->diagnosis->causes[0];
    const struct sim_epoch *epoch =
        sim_timeline_at(stall->timeline, cause->time.from_us);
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
    struct sim_set working = sim_set_without(&cause->nodes, &wait->nodes);
    wait->split = cause->kind == SIM_CAUSE_NO_MAJORITY &&
                  sim_configuration_is_quorum(&epoch->members, &working);
}

/* Sets the reason to what lasted longest, and returns for how long. */
static uint64_t blame_longest_fault(const struct stall *stall,
                                    struct sim_interval time,
                                    struct sim_wait *wait)
{
    bool hides_role = stall->cluster->traits.hides_role;
    uint64_t leaderless_us =
        sim_timeline_extent(stall->timeline, time, SIM_NONE, SIM_STATE_LEADER)
            .us;
    uint64_t longest_us = hides_role ? 0 : leaderless_us;
    wait->reason = longest_us > 0 ? SIM_WAIT_NO_LEADER : SIM_WAIT_NO_ANSWER;
    for (size_t i = 0; i < sizeof reasons_by_state / sizeof *reasons_by_state;
         i++) {
        uint64_t us = sim_timeline_extent(stall->timeline, time, wait->node,
                                          reasons_by_state[i].states)
                          .us;
        bool names_leader = reasons_by_state[i].reason == SIM_WAIT_CUT_OFF;
        if (us > longest_us && !(hides_role && names_leader)) {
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
static void blame_other(const struct stall *stall, struct sim_interval time,
                        struct sim_wait *wait)
{
    const struct sim_cluster *cluster = stall->cluster;
    struct sim_set members = sim_configuration_members(cluster->members);
    struct sim_set faulty =
        sim_timeline_nodes(stall->timeline, time, SIM_STATE_DISK_FAULTY,
                           (sim_length_us(time) + 1) / 2);
    struct sim_set absent =
        sim_timeline_nodes(stall->timeline, time, SIM_STATE_DOWN, 0);
    if (!sim_set_has(&members, wait->node)) {
        wait->reason = SIM_WAIT_NOT_MEMBER;
    } else if (!sim_baseline_explains(cluster, &faulty, &absent, wait)) {
        wait->reason =
            wait->entries_before > 0 ? SIM_WAIT_BACKLOG : wait->reason;
        wait->lossy = sim_network_loses(cluster->network);
        wait->bandwidth = stall->scenario->network.bandwidth;
    }
}

static void note_relevant_limits(const struct sim_scenario *scenario,
                                 struct sim_wait *wait)
{
    if (wait->left_us - wait->asked_us >= scenario->workload.timeout_us) {
        wait->timeout_us = scenario->workload.timeout_us;
    }
    if ((wait->asks_for == SIM_OPERATION_READ ||
         wait->asks_for == SIM_OPERATION_READ_LEASE) &&
        scenario->raft.max_pending_reads <= SIM_FEW_READS) {
        wait->max_reads = scenario->raft.max_pending_reads;
    }
}

void stall__judge_wait(struct sim_wait_judge *judge, struct sim_wait *wait)
{
    struct sim_diagnosis diagnosis;
    const struct sim_stall_observer *observer =
        (const struct sim_stall_observer *)judge;
    struct stall stall = stall__begin(observer, &diagnosis);
    const struct sim_timeline *timeline = stall.timeline;
    struct sim_interval time = recent_part(timeline, wait);
    uint64_t all_us = sim_length_us(time);
    uint64_t backlog = sim_backlog_size(stall.cluster);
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
        backlog > stall.scenario->workload.clients ? backlog : 0;
    if (wait->end == SIM_WAIT_FORGOTTEN) {
        wait->reason = SIM_WAIT_SESSION_CLOSED;
        wait->max_sessions = stall.scenario->raft.max_sessions;
    } else if (stall__no_majority(&stall, time)) {
        blame_no_majority(&stall, wait);
    } else if (2 * sim_timeline_extent(timeline, time, SIM_NONE,
                                       SIM_STATE_OUT_OF_REACH)
                       .us >=
               all_us) {
        wait->reason = SIM_WAIT_OUT_OF_REACH;
    } else if (wait->node == SIM_NONE) { /* The client had no leader to ask. */
        wait->reason = stall.cluster->traits.hides_role ? SIM_WAIT_NO_ANSWER
                                                        : SIM_WAIT_NO_LEADER;
    } else {
        note_relevant_limits(stall.scenario, wait);
        sim_set_add(&wait->nodes, wait->node);
        uint64_t longest_us = blame_longest_fault(&stall, time, wait);
        if (wait->reason != SIM_WAIT_LEADER_CUT_OFF &&
            longest_us * (wait->reason == SIM_WAIT_NO_LEADER ? 3 : 2) <
                all_us) {
            blame_other(&stall, time, wait);
        }
    }
}

void stall__slow_response(struct stall *stall,
                          const struct sim_symptom *symptom)
{
    const struct sim_wait *wait = symptom->wait;
    struct sim_interval time = recent_part(stall->timeline, wait);
    if (wait->reason == SIM_WAIT_NO_MAJORITY) {
        stall__no_majority(stall, time);
    } else if (wait->reason == SIM_WAIT_NO_LEADER) {
        stall__lost_rounds(stall, SIM_NONE, time);
    } else if (wait->lossy || wait->reason == SIM_WAIT_LINKS) {
        struct stall_traffic traffic =
            stall__traffic(stall, SIM_NONE, SIM_NONE, time);
        stall__losses(stall, &traffic);
    }
    uint32_t n_reasons = 0;
    for (int i = 0; i < SIM_WAIT_REASON_COUNT; i++) {
        n_reasons += symptom->waits.late_by[i] > 0;
    }
    if (n_reasons > 1) {
        STALL_ADD(stall, SIM_CAUSE_LATE_RESPONSES, .waits = &symptom->waits);
    }
}
