/* Adds to a diagnosis why a recorded run had too many elections, or an
 * unexpected leader. A `record` is the index of one event at one node. */
#include "sim/configuration.h"
#include "sim/stall/internal.h"

static struct sim_interval instant(uint64_t time_us)
{
    return (struct sim_interval){time_us, time_us};
}

/* Returns the node's last message from a leader before the record, or NULL. */
static const struct rec_message *
last_from_leader(const struct sim_recorder *rec, uint32_t record)
{
    SIM_REC_FOR_EACH_BACK (at, rec, sim_rec_get(rec, record)->before) {
        const struct rec_message *got = sim_rec_input(rec, at);
        if (got != NULL && sim_rec_is_replication(&got->message)) {
            return got;
        }
    }
    return NULL;
}

/* Returns the node's last step-down up to `record`, or REC_NONE. */
static uint32_t find_step_down(const struct sim_recorder *rec, uint32_t record)
{
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if ((r->kind == REC_CRASH || r->view.role != SIM_LEADER) &&
            r->kind != REC_START &&
            sim_rec_view_before(rec, at).role == SIM_LEADER) {
            return at;
        }
    }
    return REC_NONE;
}

/* Adds a step-down; returns whose newer term caused it, or SIM_NONE. */
static uint32_t add_step_down(struct stall *stall, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(stall->rec, record);
    const struct rec_message *got = sim_rec_input(stall->rec, record);
    STALL_ADD(stall, SIM_CAUSE_LED_UNTIL, .time = instant(r->time_us),
              .node = r->node);
    if (got == NULL ||
        got->message.term <=
            sim_rec_view_before(stall->rec, record).hard_state.term) {
        return SIM_NONE;
    }
    STALL_ADD(stall, SIM_CAUSE_NEWER_TERM, .node = got->from,
              .term = got->message.term);
    return got->from;
}

static void add_no_pre_vote(struct stall *stall, uint32_t candidate)
{
    if (candidate != SIM_NONE && !stall__options(stall, candidate)->pre_vote) {
        STALL_ADD(stall, SIM_CAUSE_NO_PRE_VOTE, .node = candidate);
    }
}

/* --- too many elections --------------------------------------------------- */

static bool had_other_leader(const struct stall *stall,
                             const struct rec_record *campaign)
{
    uint32_t leader =
        stall__at_end(stall, (struct sim_interval){0, campaign->time_us})
            ->leader;
    return leader != SIM_NONE && leader != campaign->node;
}

/* Returns the last campaign of that time, preferring one while another led. */
static uint32_t find_campaign(const struct stall *stall,
                              struct sim_interval time)
{
    uint32_t last = REC_NONE;
    uint32_t needless = REC_NONE;
    for (uint32_t at = sim_campaign_next(stall->rec, time, 0); at != REC_NONE;
         at = sim_campaign_next(stall->rec, time, at + 1)) {
        if (sim_campaign_begins(stall->rec, at)) {
            last = at;
            needless = had_other_leader(stall, sim_rec_get(stall->rec, last))
                           ? last
                           : needless;
        }
    }
    return needless != REC_NONE ? needless : last;
}

/* Adds why the node had not heard from the leader when it campaigned. */
static void add_silence(struct stall *stall, const struct rec_record *campaign,
                        const struct rec_message *heard,
                        struct sim_interval time)
{
    uint32_t node = campaign->node;
    uint64_t heard_us = sim_rec_get(stall->rec, heard->arrived)->time_us;
    uint64_t timeout_us = stall__options(stall, node)->election_timeout_min_us;
    uint64_t heartbeat_us =
        stall__options(stall, heard->from)->heartbeat_interval_us;
    struct sim_interval silence = {heard_us, campaign->time_us};
    struct sim_set both = stall__pair(node, heard->from);
    STALL_ADD(stall, SIM_CAUSE_LAST_HEARD_LEADER, .time = silence,
              .node = heard->from);
    if (2 * heartbeat_us > timeout_us) {
        STALL_ADD(stall, SIM_CAUSE_RARE_HEARTBEATS, .node = node,
                  .period_us = heartbeat_us, .timeout_us = timeout_us);
    }
    if (!stall__add_faults(stall, SIM_CAUSE_FAULTS_MEANWHILE, silence.until_us,
                           &both) &&
        !stall__add_faults(stall, SIM_CAUSE_FAULTS_BEFORE,
                           sim_middle_us(silence), &both)) {
        struct stall_traffic lately =
            stall__traffic(stall, heard->from, node, silence);
        stall__losses(stall, &lately);
    }
    add_no_pre_vote(stall, had_other_leader(stall, campaign) ? node : SIM_NONE);
    struct stall_traffic traffic =
        stall__traffic(stall, heard->from, node, time);
    if (2 * traffic.mean_us > timeout_us) {
        stall__add_message_time(stall, &traffic);
    }
}

void stall__many_elections(struct stall *stall, struct sim_interval time)
{
    const struct sim_recorder *rec = stall->rec;
    uint32_t record = find_campaign(stall, time);
    if (record == REC_NONE) {
        return;
    }
    const struct rec_record *r = sim_rec_get(rec, record);
    uint64_t term = r->view.hard_state.term;
    const struct rec_message *order = sim_rec_input(rec, record);
    const struct rec_message *heard = last_from_leader(rec, record);
    uint32_t led = find_step_down(rec, record);
    STALL_ADD(stall, SIM_CAUSE_CAMPAIGN, .time = instant(r->time_us),
              .node = r->node, .term = term);
    if (order != NULL && order->message.kind == SIM_MESSAGE_TIMEOUT_NOW) {
        struct sim_set both = stall__pair(r->node, order->from);
        STALL_ADD(stall, SIM_CAUSE_TRANSFER_CAMPAIGN,
                  .time = instant(order->left_us), .node = order->from);
        stall__add_faults(stall, SIM_CAUSE_FAULTS_MEANWHILE, r->time_us, &both);
    } else if (led != REC_NONE && (heard == NULL || heard->arrived < led)) {
        add_step_down(stall, led);
    } else if (heard != NULL) {
        add_silence(stall, r, heard, time);
    } else if (stall__knows_kinds(stall)) {
        STALL_ADD(stall, SIM_CAUSE_NEVER_HEARD_LEADER, .node = r->node);
    }
}

/* --- another leader ------------------------------------------------------- */

/* Returns when `from` last told `to` to campaign in that time, or SIM_NEVER. */
static uint64_t last_timeout_now_us(const struct sim_recorder *rec,
                                    uint32_t from, uint32_t to,
                                    struct sim_interval time)
{
    for (size_t i = rec->n_messages; i > 0; i--) {
        const struct rec_message *sent = &rec->messages[i - 1];
        if (sent->message.kind == SIM_MESSAGE_TIMEOUT_NOW &&
            sent->from == from && sent->to == to &&
            sim_is_within(time, sent->left_us)) {
            return sent->left_us;
        }
    }
    return SIM_NEVER;
}

/* Adds why the node no longer leads, and returns true, if it has led. */
static bool lost_leadership(struct stall *stall, uint32_t node,
                            const struct sim_epoch *end,
                            struct sim_interval time)
{
    const struct sim_recorder *rec = stall->rec;
    const struct rec_record *r = sim_rec_last_before(rec, node, time.until_us);
    uint32_t led = r != NULL ? find_step_down(rec, (uint32_t)(r - rec->records))
                             : REC_NONE;
    const uint8_t *priorities = end->members.priorities;
    if (led == REC_NONE || end->leader == SIM_NONE) {
        return false;
    }
    uint64_t transfer_us = last_timeout_now_us(rec, node, end->leader, time);
    if (transfer_us == SIM_NEVER) {
        add_no_pre_vote(stall, add_step_down(stall, led));
        return true;
    }
    struct sim_cause cause = {.time = instant(transfer_us),
                              .node = node,
                              .other = end->leader,
                              .priority = priorities[node - 1],
                              .other_priority = priorities[end->leader - 1]};
    stall__add(stall, SIM_CAUSE_HANDED_OVER, cause);
    if (cause.other_priority > cause.priority) {
        stall__add(stall, SIM_CAUSE_HIGHER_PRIORITY, cause);
    }
    return true;
}

static void add_last_campaign(struct stall *stall, uint32_t node,
                              uint64_t until_us)
{
    const struct sim_recorder *rec = stall->rec;
    struct sim_interval ever = {0, until_us};
    struct sim_cause cause = {.node = node};
    enum sim_cause_kind kind = SIM_CAUSE_NEVER_CAMPAIGNED;
    for (uint32_t at = sim_campaign_next(rec, ever, 0); at != REC_NONE;
         at = sim_campaign_next(rec, ever, at + 1)) {
        if (sim_rec_get(rec, at)->node == node) {
            kind = SIM_CAUSE_NO_CAMPAIGN_SINCE;
            cause.time = instant(sim_rec_get(rec, at)->time_us);
        }
    }
    stall__add(stall, kind, cause);
}

/* Adds the last accepted transfer of the leadership to `node`, if any. */
static void add_failed_transfer(struct stall *stall, uint32_t node,
                                struct sim_interval time)
{
    uint32_t first = sim_rec_count_before(stall->rec, time.from_us);
    for (uint32_t at = sim_rec_count_before(stall->rec, time.until_us);
         at > first; at--) {
        const struct rec_record *r = sim_rec_get(stall->rec, at - 1);
        if (r->kind == REC_STEP && r->input == SIM_INPUT_TRANSFER &&
            r->accepted && r->rare->transfer_to == node) {
            STALL_ADD(stall, SIM_CAUSE_TRANSFER_FAILED,
                      .time = instant(r->time_us), .node = node,
                      .other = r->node);
            stall__snapshots(stall, node, r->time_us);
            return;
        }
    }
}

void stall__other_leader(struct stall *stall, uint32_t node,
                         struct sim_interval time)
{
    const struct sim_epoch *end = stall__at_end(stall, time);
    const struct sim_configuration *members = &end->members;
    if (end->leader != SIM_NONE) {
        const struct rec_record *r = sim_rec_last_before(
            stall->rec, end->leader, stall__last_us(time) + 1);
        uint32_t led = sim_rec_find_election(
            stall->rec, end->leader, r->view.hard_state.term,
            (uint32_t)(r - stall->rec->records));
        uint64_t since_us = led != REC_NONE
                                ? sim_rec_get(stall->rec, led)->time_us
                                : end->from_us;
        STALL_ADD(stall, SIM_CAUSE_OTHER_LEADER,
                  .time = {since_us, time.until_us}, .node = end->leader);
    }
    if (node == SIM_NONE || node == end->leader) {
        return;
    }
    stall__faults_around(stall, node, time);
    if (stall__knows_leaders(stall) &&
        !lost_leadership(stall, node, end, time)) {
        if (!sim_configuration_is_voter(members, node)) {
            STALL_ADD(stall,
                      sim_set_has(&members->learners, node)
                          ? SIM_CAUSE_LEARNER
                          : SIM_CAUSE_NOT_MEMBER,
                      .node = node);
        } else if (!stall__lost_rounds(stall, node, time)) {
            add_last_campaign(stall, node, time.until_us);
        }
        add_failed_transfer(stall, node, time);
    }
    if (end->leader != SIM_NONE &&
        !stall__options(stall, end->leader)->priority_takeover &&
        members->priorities[node - 1] > members->priorities[end->leader - 1]) {
        STALL_ADD(stall, SIM_CAUSE_NO_TAKEOVER, .node = node,
                  .other = end->leader);
    }
}
