/* Adds to a diagnosis why a recorded run's logs, commits or members are not as
 * expected, and what held back a straggler: a node that is behind. */
#include "sim/configuration.h"
#include "sim/model/log_tree.h"
#include "sim/stall/internal.h"

/* A leader usually has fewer messages in flight to a follower. */
#define MANY_IN_FLIGHT 32u

void stall__faults_around(struct stall *stall, uint32_t node,
                          struct sim_interval time)
{
    uint32_t leader = stall__at_end(stall, time)->leader;
    leader = leader == node ? SIM_NONE : leader;
    struct sim_set both = stall__pair(node, leader);
    struct stall_traffic there = stall__traffic(stall, leader, node, time);
    struct stall_traffic back = stall__traffic(stall, node, leader, time);
    if (stall__add_faults(stall, SIM_CAUSE_FAULTS_AT_END, stall__last_us(time),
                          &both)) {
        return;
    }
    if (there.in_flight > MANY_IN_FLIGHT) {
        STALL_ADD(stall, SIM_CAUSE_IN_FLIGHT, .other = leader, .node = node,
                  .count = there.in_flight);
    }
    if (there.in_flight > MANY_IN_FLIGHT ||
        there.mean_us > stall__options(stall, node)->election_timeout_min_us) {
        stall__add_message_time(stall, &there);
    }
    if (!stall__losses(stall, &there)) {
        stall__losses(stall, &back);
    }
}

void stall__straggler(struct stall *stall, uint32_t node,
                      struct sim_interval time)
{
    struct sim_set members =
        sim_configuration_members(&stall__at_end(stall, time)->members);
    if (node == SIM_NONE) {
        return;
    }
    if (!sim_set_has(&members, node)) {
        STALL_ADD(stall, SIM_CAUSE_NOT_MEMBER, .node = node);
        return;
    }
    const struct rec_record *r =
        sim_rec_last_before(stall->rec, node, time.until_us);
    if (r != NULL && !sim_set_has(&stall->exchangers, node)) {
        STALL_ADD(stall, SIM_CAUSE_LOG_END, .node = node,
                  .entry = r->view.last);
    }
    stall__faults_around(stall, node, time);
    stall__snapshots(stall, node, time.until_us);
}

/* Returns whether the node's log lacks entries that the leader committed. */
static bool is_behind(const struct stall *stall, uint32_t node, uint32_t leader,
                      uint64_t until_us)
{
    const struct rec_record *own =
        sim_rec_last_before(stall->rec, node, until_us);
    const struct rec_record *led =
        leader != SIM_NONE ? sim_rec_last_before(stall->rec, leader, until_us)
                           : NULL;
    return own == NULL || led == NULL ||
           own->view.last.index < led->view.commit_index;
}

void stall__other_members(struct stall *stall, struct sim_interval time)
{
    const struct sim_epoch *end = stall__at_end(stall, time);
    uint32_t learner = sim_set_next(&end->members.learners, SIM_NONE);
    uint32_t at = sim_rec_last_change(
        stall->rec, sim_rec_count_before(stall->rec, time.until_us));
    if (end->leader == SIM_NONE && stall__knows_leaders(stall)) {
        STALL_ADD(stall, SIM_CAUSE_LEADERLESS_AT_END, .time = time);
    }
    if (at == REC_NONE) {
        STALL_ADD(stall, SIM_CAUSE_NO_CHANGE, .time = time);
    } else {
        const struct rec_record *r = sim_rec_get(stall->rec, at);
        struct sim_position entry = sim_rec_change_in(stall->rec, r->tip);
        STALL_ADD(stall, SIM_CAUSE_LAST_CHANGE,
                  .time = {r->time_us, time.until_us}, .node = r->node,
                  .entry = entry);
    }
    if (learner != SIM_NONE &&
        is_behind(stall, learner, end->leader, time.until_us)) {
        stall__straggler(stall, learner,
                         (struct sim_interval){0, time.until_us});
        return;
    }
    if (learner != SIM_NONE) {
        STALL_ADD(stall, SIM_CAUSE_STILL_LEARNER, .node = learner);
    }
    stall__add_faults(stall, SIM_CAUSE_FAULTS_AT_END, stall__last_us(time),
                      NULL);
}

void stall__other_log(struct stall *stall, const struct sim_symptom *symptom)
{
    const struct sim_recorder *rec = stall->rec;
    uint32_t node = symptom->node;
    const struct rec_record *r =
        sim_rec_last_before(rec, node, symptom->time.until_us);
    sim_tip entry =
        r == NULL || r->kind == REC_CRASH
            ? SIM_NO_TIP
            : sim_log_tree_ancestor(rec->tree, r->tip, symptom->count);
    uint32_t got = entry == SIM_NO_TIP
                       ? REC_NONE
                       : sim_rec_find_append(rec, node, entry,
                                             (uint32_t)(r - rec->records));
    if (got == REC_NONE) {
        stall__straggler(stall, node, symptom->time);
        return;
    }
    struct sim_position position = sim_log_tree_position(rec->tree, entry);
    const struct rec_message *sent = sim_rec_input(rec, got);
    STALL_ADD(stall, SIM_CAUSE_HAS_ENTRY,
              .time = {sim_rec_get(rec, got)->time_us, symptom->time.until_us},
              .node = node, .entry = position);
    if (sent != NULL) {
        STALL_ADD(stall, SIM_CAUSE_FROM_LEADER, .node = sent->from);
    }
}

void stall__many_commits(struct stall *stall, const struct sim_symptom *symptom)
{
    uint64_t before = 0; /* This index was committed when that time began. */
    uint32_t end = sim_rec_count_before(stall->rec, symptom->time.until_us);
    for (uint32_t at = 0; at < end; at++) {
        const struct rec_record *r = sim_rec_get(stall->rec, at);
        if (r->kind != REC_STEP || r->view.commit_index <= before) {
            continue;
        }
        if (r->time_us < symptom->time.from_us) {
            before = r->view.commit_index;
        } else if (r->view.commit_index - before > symptom->count) {
            STALL_ADD(stall, SIM_CAUSE_EXTRA_COMMIT,
                      .time = {r->time_us, r->time_us}, .node = r->node,
                      .record = at);
            return;
        }
    }
}
