/* Checks that recorded leaders take commands, transfer and step down in time.
 * The grace period is the longest election timeout, plus a heartbeat for
 * noticing it. A check in `rules` returns true, and reports why, if its rule is
 * broken. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/rules/internal.h"
#include "sim/checks/safety/evidence.h"
#include "sim/configuration.h"
#include "sim/explain/record/index.h"

/* Returns whether a leader with known settings gets this input in the step. */
static bool is_leader_input(const struct rule_step *s,
                            enum sim_input_kind input)
{
    return s->r->input == input && s->after->role == SIM_LEADER &&
           s->r->options != NULL;
}

static uint64_t grace_period_us(const struct rule_step *s)
{
    return rules__longest_timeout_us(s) + s->r->options->heartbeat_interval_us;
}

static bool leads_term(const struct sim_recorder *rec, uint32_t record,
                       uint64_t term)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    return r->kind == REC_STEP && sim_rec_has_role(&r->view, SIM_LEADER, term);
}

/* Returns whether the step tells another server to campaign. */
static bool sends_transfer(const struct sim_recorder *rec, uint32_t record)
{
    return sim_rec_first_sent(rec, record, SIM_MESSAGE_TIMEOUT_NOW) != NULL;
}

/* --- commands ------------------------------------------------------------ */

/* A leader may put off one kind of request, and take the others. */
static uint32_t kind_of_request(const struct rec_record *r)
{
    return 2u * r->input + r->in_session;
}

/* Returns whether a leader puts off a request although all of its log is
 * committed. */
static bool defers_needlessly(const struct rec_record *r)
{
    return r->put_off && r->view.role == SIM_LEADER &&
           r->view.commit_index == r->view.last.index &&
           (r->input == SIM_INPUT_PROPOSAL || r->input == SIM_INPUT_SESSION);
}

/* A fold: the step since which a leader has needlessly put off all requests of
 * the kind `subject`, or 0. */
static uint64_t first_deferral(const struct rec_visit *visit)
{
    const struct rec_record *r = visit->r;
    bool leads_on = r->before != REC_NONE &&
                    leads_term(visit->rec, r->before, r->view.hard_state.term);
    uint64_t so_far = leads_on ? visit->so_far : 0;
    if (r->kind != REC_STEP || kind_of_request(r) != visit->subject) {
        return so_far;
    }
    if (!defers_needlessly(r)) {
        return 0;
    }
    return so_far > 0 ? so_far : visit->record;
}

static bool ends_deferral(const struct rec_visit *visit)
{
    return visit->r->kind == REC_STEP &&
           kind_of_request(visit->r) == visit->subject &&
           !defers_needlessly(visit->r);
}

bool rules__accepts_transfer(const struct rec_visit *visit)
{
    return visit->r->input == SIM_INPUT_TRANSFER && visit->r->accepted;
}

static bool works_on_transfer(const struct rec_visit *visit)
{
    return rules__accepts_transfer(visit) ||
           sends_transfer(visit->rec, visit->record);
}

/* Returns for how long the leader has needlessly put off requests and taken
 * none, or 0 if it has just accepted a transfer. */
static uint64_t deferring_for_us(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    const struct rec_record *r = s->r;
    uint32_t asked =
        sim_rec_last(rec, r->node, s->record, rules__accepts_transfer, 0);
    if (asked != REC_NONE &&
        r->local_us - sim_rec_get(rec, asked)->local_us <= grace_period_us(s)) {
        return 0;
    }
    uint64_t first = sim_rec_fold(rec, r->node, s->record, first_deferral,
                                  kind_of_request(r));
    return r->local_us - sim_rec_get(rec, (uint32_t)first)->local_us;
}

/* Returns whether it has begun a transfer since it last took such a request. */
static bool has_begun_transfer(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    const struct rec_record *r = s->r;
    uint32_t begun =
        sim_rec_last(rec, r->node, r->before, works_on_transfer, 0);
    uint32_t taken = sim_rec_last(rec, r->node, r->before, ends_deferral,
                                  kind_of_request(r));
    return begun != REC_NONE &&
           begun >= sim_rec_standing_since(rec, s->record) &&
           (taken == REC_NONE || begun >= taken);
}

/* Returns whether requests are put off for too long. A transfer excuses that
 * for a while, and a few transfers may follow each other. */
static bool defers_too_long(const struct rule_step *s, bool after_transfer)
{
    if (!defers_needlessly(s->r) || s->r->options == NULL) {
        return false;
    }
    const char *commands =
        s->r->in_session ? "commands in sessions" : "commands";
    uint64_t since_us = deferring_for_us(s);
    return since_us > 4 * grace_period_us(s) &&
           has_begun_transfer(s) == after_transfer &&
           rules__report(
               s->how,
               ", and puts off the %s of its clients, as it has done for %s, "
               "though %s",
               s->r->input == SIM_INPUT_SESSION ? "sessions" : "commands",
               sim_span(since_us).text,
               after_transfer ? "the transfer of its leadership failed long ago"
                              : "all of its log is committed") &&
           sim_show_duration(s->evidence, "requests put off for", since_us) &&
           sim_show_duration(s->evidence, "longest election timeout",
                             rules__longest_timeout_us(s)) &&
           sim_show_text(s->evidence, "it puts off",
                         s->r->input == SIM_INPUT_SESSION ? "new sessions"
                                                          : commands);
}

static bool takes_no_commands(const struct rule_step *s)
{
    return defers_too_long(s, false);
}

static bool transfers_for_ever(const struct rule_step *s)
{
    return defers_too_long(s, true);
}

/* --- making way ---------------------------------------------------------- */

/* Returns whether the target has the whole log, and is told nothing in time. */
static bool never_transfers(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    const struct rec_record *r = s->r;
    if (!is_leader_input(s, SIM_INPUT_TRANSFER) || !r->accepted ||
        r->rare->transfer_to == SIM_NONE) {
        return false;
    }
    struct sim_set has =
        sim_rec_acknowledged(rec, s->record, r->view.last.index);
    if (!sim_set_has(&has, r->rare->transfer_to)) {
        return false;
    }
    for (uint32_t at = s->record; at < rec->n_records; at++) {
        const struct rec_record *step = sim_rec_get(rec, at);
        if (step->node != r->node || step->kind == REC_DURABLE) {
            continue;
        }
        if (!leads_term(rec, at, r->view.hard_state.term) ||
            sends_transfer(rec, at)) {
            return false;
        }
        if (step->local_us - r->local_us > grace_period_us(s)) {
            return rules__report(
                       s->how,
                       ", and accepts to transfer its leadership to "
                       "%u, but does not tell it to campaign in time, though "
                       "that has the whole log",
                       r->rare->transfer_to) &&
                   sim_show_text(s->evidence, "it tells that one to campaign",
                                 "not in time") &&
                   sim_show_node(s->evidence, "it accepts a transfer to",
                                 r->rare->transfer_to) &&
                   sim_show_entry(s->evidence, "which has acknowledged",
                                  r->view.last);
        }
    }
    return false;
}

/* Says which nodes have answered since a majority last did. Returns true. */
static bool report_lost_quorum(const struct rule_step *s,
                               const struct sim_configuration *members)
{
    struct sim_set heard;
    const struct rec_record *since =
        sim_rec_get(s->rec, sim_rec_last_majority(s->rec, s->record, &heard));
    struct sim_set others = sim_set_without(&heard, &members->voters);
    others = sim_set_without(&others, &members->old_voters);
    sim_text_add(s->how,
                 ", and leads on, though no majority has answered since %s: "
                 "only ",
                 sim_time(since->time_us).text);
    sim_rec_add_set(s->how, &heard);
    sim_text_put(s->how, " (");
    sim_rec_add_share(s->how, &heard, members);
    if (!sim_set_is_empty(&others)) {
        sim_text_put(s->how, "; without a vote: ");
        sim_rec_add_set(s->how, &others);
    }
    sim_show_tally(s->evidence, "answered it", &heard, members);
    if (s->record !=
        s->rec->failed_record) { /* A violation shows its own duration. */
        sim_show_duration(s->evidence, "no majority for",
                          s->r->local_us - since->local_us);
    }
    return rules__report(s->how, ")") &&
           sim_show_duration(s->evidence, "longest election timeout",
                             rules__longest_timeout_us(s));
}

/* Returns whether two timers in a row found no majority. An answer right after
 * one timer counts at the next. */
static bool leads_without_quorum(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    const struct rec_record *r = s->r;
    if (!is_leader_input(s, SIM_INPUT_TIMER) || !s->r->options->check_quorum ||
        (s->machine->type->features & SIM_FEATURE_CHECK_QUORUM) == 0) {
        return false;
    }
    const struct sim_configuration *members =
        sim_rec_members_of(rec, s->record);
    uint64_t limit = grace_period_us(s);
    sim_tip latest = sim_log_tree_configuration(rec->tree, r->tip);
    struct sim_set heard = {{0}};
    sim_set_add(&heard, r->node);
    uint64_t between_us = 0; /* A timer fired then, far from both ends. */
    for (uint32_t at = s->record;
         at != REC_NONE && leads_term(rec, at, r->view.hard_state.term);
         at = sim_rec_get(rec, at)->before) {
        const struct rec_record *step = sim_rec_get(rec, at);
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent != NULL) {
            sim_set_add(&heard, sent->from);
        }
        if (sim_rec_is_quorum(rec, s->record, &heard) ||
            sim_log_tree_configuration(rec->tree, step->tip) != latest) {
            return false;
        }
        if (step->input == SIM_INPUT_TIMER &&
            r->local_us - step->local_us > limit && between_us == 0) {
            between_us = step->local_us;
        }
        uint64_t looked_us = step->local_us;
        if (between_us > looked_us + limit) {
            return !s->is_shown || report_lost_quorum(s, members);
        }
    }
    return false;
}

/* A mark: the node commits the latest change of the members in its log, or it
 * starts with that committed. */
static bool commits_members(const struct rec_visit *visit)
{
    const struct rec_record *r = visit->r;
    uint64_t index = sim_rec_change_in(visit->rec, r->tip).index;
    return r->view.commit_index >= index &&
           (r->kind == REC_START ||
            sim_rec_view_before(visit->rec, visit->record).commit_index <
                index);
}

/* Returns whether a removed leader leads for longer than a transfer takes. */
static bool leads_after_removal(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    const struct rec_record *r = s->r;
    if (!is_leader_input(s, SIM_INPUT_TIMER)) {
        return false;
    }
    const struct sim_configuration *members =
        sim_rec_members_of(rec, s->record);
    uint64_t index = sim_rec_change_in(rec, r->tip).index;
    if (members == NULL || sim_configuration_is_voter(members, r->node) ||
        index > r->view.commit_index) {
        return false;
    }
    uint32_t at = sim_rec_last(rec, r->node, s->record, commits_members, 0);
    if (at == REC_NONE || !leads_term(rec, at, r->view.hard_state.term) ||
        r->local_us - sim_rec_get(rec, at)->local_us <=
            2 * grace_period_us(s)) {
        return false;
    }
    sim_show_members(s->evidence, "members", members);
    sim_show_index(s->evidence, "committed with", index);
    sim_show_duration(s->evidence, "it has led on for",
                      r->local_us - sim_rec_get(rec, at)->local_us);
    return rules__report(
        s->how,
        ", and leads on, though it is not a voter since entry %" PRIu64
        " was committed",
        index);
}

static const struct sim_rule rules[] = {
    {"takes_commands", SIM_AVAILABILITY, REC_FACT_VIOLATION,
     "A leader appends the commands of its clients to its log (paper, 5.3).",
     .fault = "keeps putting off its clients", .step = takes_no_commands},
    {"transfer_ends", SIM_AVAILABILITY, REC_FACT_VIOLATION,
     "A leader aborts a transfer of its leadership after about an election "
     "timeout, and takes commands again (dissertation, 3.10).",
     .fault = "keeps putting off its clients after a transfer",
     .step = transfers_for_ever},
    {"transfer_is_carried_out", SIM_AVAILABILITY, REC_FACT_VIOLATION,
     "A leader that transfers its leadership tells the other server to "
     "campaign as soon as that has the leader's whole log (dissertation, "
     "3.10).",
     .fault = "accepts a transfer, but does not begin it in time",
     .step = never_transfers, .off_with = SIM_OFF_SOME_MESSAGES_UNREAD},
    {"steps_down_unheard", SIM_AVAILABILITY, REC_FACT_VIOLATION,
     "A leader steps down if an election timeout passes without answers from a "
     "majority (dissertation, 6.2).",
     .fault = "leads on without hearing a majority",
     .step = leads_without_quorum, .off_with = SIM_OFF_LATE_MESSAGES},
    {"removed_leader_steps_down", SIM_AVAILABILITY, REC_FACT_VIOLATION,
     "A leader that is not among the new voters steps down once that "
     "configuration is committed (dissertation, 4.2.2).",
     .fault = "leads on after its removal", .step = leads_after_removal,
     .off_with = SIM_OFF_LATE_MESSAGES},
};

const struct sim_rule_group rules__leaders = {
    "What leaders owe", rules, sizeof rules / sizeof *rules, NULL};
