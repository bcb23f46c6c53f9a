/* Adds to a diagnosis why a recorded run elected no leader, or too few. A round
 * is one request for votes or pre-votes; a record is one event. */
#include "sim/configuration.h"
#include "sim/stall/internal.h"

/* The election rounds of an interval. */
struct tally {
    uint64_t rounds, lost;                  /* all rounds; those not won */
    uint64_t votes[SIM_VOTE_OUTCOME_COUNT]; /* votes not granted, by reason */
    /* By reason: the record that began the last round with such a vote. */
    uint32_t last[SIM_VOTE_OUTCOME_COUNT];
};

static struct tally count_rounds(const struct sim_recorder *rec, uint32_t node,
                                 struct sim_interval time)
{
    struct tally tally = {0};
    struct sim_round round = {0};
    while (sim_round_next(rec, time, &round)) {
        if (node != SIM_NONE && round.node != node) {
            continue;
        }
        tally.rounds++;
        tally.lost += !round.won;
        for (size_t i = 0; i < SIM_VOTE_OUTCOME_COUNT && !round.won; i++) {
            uint32_t voters = sim_set_count(&round.withheld[i]);
            tally.votes[i] += voters;
            tally.last[i] = voters > 0 ? round.record : tally.last[i];
        }
    }
    return tally;
}

/* Returns the last message that a round lost by chance, or NULL. */
static const struct rec_message *last_lost_message(const struct stall *stall,
                                                   uint32_t record)
{
    struct sim_round round = sim_round_of(stall->rec, record);
    struct sim_interval time = {sim_rec_get(stall->rec, record)->time_us,
                                round.end_us};
    struct stall_traffic there =
        stall__traffic(stall, round.node, SIM_NONE, time);
    return there.all.last_lost != NULL
               ? there.all.last_lost
               : stall__traffic(stall, SIM_NONE, round.node, time)
                     .all.last_lost;
}

bool stall__lost_rounds(struct stall *stall, uint32_t node,
                        struct sim_interval time)
{
    struct tally tally = count_rounds(stall->rec, node, time);
    enum sim_vote_outcome most = SIM_VOTE_GRANTED + 1;
    for (enum sim_vote_outcome i = most; i < SIM_VOTE_OUTCOME_COUNT; i++) {
        most = tally.votes[i] > tally.votes[most] ? i : most;
    }
    if (tally.votes[most] == 0) {
        return false;
    }
    const struct rec_record *last = sim_rec_get(stall->rec, tally.last[most]);
    if (tally.lost > 1) {
        STALL_ADD(stall, SIM_CAUSE_LOST_ROUNDS, .vote = most,
                  .count = tally.lost, .total = tally.rounds);
    }
    for (enum sim_vote_outcome i = SIM_VOTE_GRANTED + 1;
         i < SIM_VOTE_OUTCOME_COUNT; i++) {
        if (tally.lost > 1 && i != most &&
            10 * tally.votes[i] >= 9 * tally.votes[most]) {
            STALL_ADD(stall, SIM_CAUSE_OTHER_VOTES, .vote = i);
        }
    }
    STALL_ADD(stall, SIM_CAUSE_LOST_ROUND,
              .time = {last->time_us, last->time_us}, .node = last->node,
              .record = tally.last[most], .vote = most);
    if (most == SIM_VOTE_LATE) {
        const struct sim_node_options *options =
            stall__options(stall, last->node);
        uint64_t message_us =
            stall__traffic(stall, SIM_NONE, SIM_NONE, time).mean_us;
        STALL_ADD(stall, SIM_CAUSE_SHORT_TIMEOUTS,
                  .timeout_us = options->election_timeout_min_us,
                  .max_timeout_us = options->election_timeout_max_us,
                  .took_us = message_us);
    } else if (most == SIM_VOTE_LOST || most == SIM_VOTE_RESPONSE_LOST) {
        stall__add_origin(stall, last_lost_message(stall, tally.last[most]));
    }
    return true;
}

/* Adds that followers heard a leader for most of the time; false if not. */
static bool leader_was_heard(struct stall *stall, struct sim_interval time)
{
    struct sim_interval rest = time; /* It will begin at the last campaign. */
    for (uint32_t at = sim_campaign_next(stall->rec, time, 0); at != REC_NONE;
         at = sim_campaign_next(stall->rec, time, at + 1)) {
        rest.from_us = sim_rec_get(stall->rec, at)->time_us;
    }
    struct sim_extent led;
    uint32_t leader = stall__main_leader(stall, rest, &led);
    const struct sim_epoch *epoch =
        sim_timeline_at(stall->timeline, sim_middle_us(rest));
    struct sim_set hearers = {{0}};
    struct sim_set heard = {{0}}; /* The leader heard these nodes. */
    if (led.us <= sim_length_us(time) / 2) {
        return false;
    }
    for (uint32_t node = 1; node <= epoch->n; node++) {
        if (stall__traffic(stall, leader, node, rest).all.arrived > 0) {
            sim_set_add(&hearers, node);
        }
        if (!sim_set_has(&epoch->of[node].blocked, leader)) {
            sim_set_add(&heard, node);
        }
    }
    hearers = sim_epoch_running(epoch, &hearers);
    heard = sim_epoch_running(epoch, &heard);
    if (sim_set_is_empty(&hearers)) {
        return false;
    }
    STALL_ADD(stall, SIM_CAUSE_LEADER_HEARD, .time = rest, .node = leader,
              .nodes = hearers);
    stall__add_faults(stall, SIM_CAUSE_FAULTS_MEANWHILE, sim_middle_us(rest),
                      NULL);
    if (!stall__options(stall, leader)->check_quorum &&
        !sim_configuration_is_quorum(&epoch->members, &heard)) {
        STALL_ADD(stall, SIM_CAUSE_NO_CHECK_QUORUM, .node = leader);
    }
    return true;
}

/* Returns whether a timer of a node that did not lead fired in that time. */
static bool non_leader_timed_out(const struct sim_recorder *rec,
                                 struct sim_interval time)
{
    uint32_t end = sim_rec_count_before(rec, time.until_us);
    for (uint32_t at = sim_rec_count_before(rec, time.from_us); at < end;
         at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_STEP && r->input == SIM_INPUT_TIMER &&
            r->view.role != SIM_LEADER) {
            return true;
        }
    }
    return false;
}

/* Returns whether nodes took steps, and none of them set a timer. */
static bool lacks_deadlines(const struct sim_recorder *rec)
{
    bool has_steps = false;
    for (uint32_t at = 0; at < sim_rec_count_before(rec, SIM_NEVER); at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_STEP && r->deadline_us != SIM_NEVER &&
            r->deadline_us > 0) {
            return false;
        }
        has_steps = has_steps || r->kind == REC_STEP;
    }
    return has_steps;
}

/* Returns the longest time without a leader in which no node campaigned. */
static struct sim_interval longest_lull(const struct stall *stall,
                                        struct sim_interval time)
{
    struct sim_extent leaderless =
        sim_timeline_extent(stall->timeline, time, SIM_NONE, SIM_STATE_LEADER);
    time = leaderless.us > 0 ? leaderless.longest : time;
    struct sim_interval longest = {time.from_us, time.from_us};
    uint64_t last_us = time.from_us;
    for (uint32_t at = sim_campaign_next(stall->rec, time, 0); at != REC_NONE;
         at = sim_campaign_next(stall->rec, time, at + 1)) {
        stall__close_gap(&longest, &last_us,
                         sim_rec_get(stall->rec, at)->time_us);
    }
    stall__close_gap(&longest, &last_us, time.until_us);
    return longest;
}

static void add_no_campaign(struct stall *stall, struct sim_interval time)
{
    struct sim_interval quiet = longest_lull(stall, time);
    if (lacks_deadlines(stall->rec)) {
        STALL_ADD(stall, SIM_CAUSE_NO_DEADLINE, .time = quiet);
        return;
    }
    uint32_t at = sim_campaign_next(
        stall->rec, (struct sim_interval){quiet.until_us, SIM_NEVER}, 0);
    uint32_t next =
        at != REC_NONE ? sim_rec_get(stall->rec, at)->node : SIM_NONE;
    const struct sim_node_options *options = stall__options(stall, next);
    bool is_overdue = sim_length_us(quiet) > options->election_timeout_max_us &&
                      non_leader_timed_out(stall->rec, quiet);
    STALL_ADD(stall, is_overdue ? SIM_CAUSE_NO_CAMPAIGN : SIM_CAUSE_NO_TIMEOUT,
              .time = quiet, .timeout_us = options->election_timeout_min_us,
              .max_timeout_us = options->election_timeout_max_us);
    stall__add_faults(stall, SIM_CAUSE_FAULTS_MEANWHILE, sim_middle_us(quiet),
                      NULL);
    if (next != SIM_NONE) {
        uint64_t next_us = sim_rec_get(stall->rec, at)->time_us;
        STALL_ADD(stall, SIM_CAUSE_NEXT_CAMPAIGN, .time = {next_us, next_us},
                  .node = next);
    }
}

/* Returns the end of the node's log at that time. */
static struct sim_position last_entry_at(const struct stall *stall,
                                         uint32_t node, uint64_t time_us)
{
    const struct rec_record *r = sim_rec_last_before(stall->rec, node, time_us);
    return r != NULL ? r->view.last : (struct sim_position){0};
}

static bool is_newer(struct sim_position a, struct sim_position b)
{
    return a.term != b.term ? a.term > b.term : a.index > b.index;
}

/* Adds who campaigned, if running voters with better logs did not. */
static void add_passive_nodes(struct stall *stall,
                              const struct sim_set *candidates,
                              uint64_t time_us)
{
    const struct sim_epoch *epoch = sim_timeline_at(stall->timeline, time_us);
    struct sim_set running = sim_epoch_running(epoch, &epoch->members.voters);
    struct sim_set passive = {{0}};
    struct sim_position best = {0};
    SIM_SET_FOR_EACH (node, candidates) {
        struct sim_position last = last_entry_at(stall, node, time_us);
        best = is_newer(last, best) ? last : best;
    }
    SIM_SET_FOR_EACH (node, &running) {
        if (is_newer(last_entry_at(stall, node, time_us), best)) {
            sim_set_add(&passive, node);
        }
    }
    if (!sim_set_is_empty(&passive)) {
        STALL_ADD(stall, SIM_CAUSE_CANDIDATES, .nodes = *candidates);
        STALL_ADD(stall, SIM_CAUSE_BEST_LOGS_PASSIVE, .nodes = passive,
                  .count = sim_set_count(&passive));
    }
}

/* Adds repeated campaigns that no lost round explains; false if none. */
static bool campaigns_failed(struct stall *stall, struct sim_interval time)
{
    struct sim_cause cause = {.time = sim_timeline_extent(stall->timeline, time,
                                                          SIM_NONE,
                                                          SIM_STATE_LEADER)
                                          .longest};
    for (uint32_t at = sim_campaign_next(stall->rec, cause.time, 0);
         at != REC_NONE;
         at = sim_campaign_next(stall->rec, cause.time, at + 1)) {
        cause.count += sim_campaign_begins(stall->rec, at);
        sim_set_add(&cause.nodes, sim_rec_get(stall->rec, at)->node);
    }
    if (cause.count < 2 || 2 * sim_length_us(longest_lull(stall, time)) >
                               sim_length_us(cause.time)) {
        return false;
    }
    stall__add(stall, SIM_CAUSE_FAILED_CAMPAIGNS, cause);
    add_passive_nodes(stall, &cause.nodes, cause.time.until_us);
    stall__add_faults(stall, SIM_CAUSE_FAULTS_MEANWHILE,
                      sim_middle_us(cause.time), NULL);
    return true;
}

void stall__few_elections(struct stall *stall, struct sim_interval time)
{
    if (sim_length_us(time) > 0 && !stall__no_majority(stall, time) &&
        stall__knows_leaders(stall) &&
        !stall__lost_rounds(stall, SIM_NONE, time) &&
        !leader_was_heard(stall, time) && !campaigns_failed(stall, time)) {
        add_no_campaign(stall, time);
    }
}
