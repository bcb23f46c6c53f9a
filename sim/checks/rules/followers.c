/* Checks a recorded run for the rules on followers: leader stickiness,
 * pre-votes, timers, transfers and snapshots. A record is a step or another
 * event, such as a crash. A check in `rules` returns true, and reports why, if
 * its rule is broken. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/checks/rules/internal.h"
#include "sim/checks/safety/evidence.h"
#include "sim/explain/record/index.h"
#include "sim/node.h"

static bool is_asked_for_vote(const struct rule_step *s)
{
    return rules__receives(s, SIM_MESSAGE_PRE_VOTE_REQUEST) ||
           rules__receives(s, SIM_MESSAGE_VOTE_REQUEST);
}

/* --- while a leader is heard --------------------------------------------- */

static bool is_from_leader(const struct rec_message *sent, uint64_t term)
{
    return sent != NULL && sent->message.term == term &&
           sim_rec_is_replication(&sent->message);
}

static bool may_be_told_by_leader(const struct rule_step *s)
{
    uint32_t campaign = sim_rec_find_campaign(
        s->rec, s->input->from, s->input->message.term, s->record);
    return campaign != REC_NONE && rules__may_be_told(s->rec, campaign);
}

/* Returns the step's grant of what its input asks for, or NULL. */
static const struct rec_message *find_grant(const struct rule_step *s)
{
    bool is_vote = rules__receives(s, SIM_MESSAGE_VOTE_REQUEST);
    SIM_REC_FOR_EACH_SENT (i, s->rec, s->record) {
        const struct rec_message *sent = &s->rec->messages[i];
        if (sent->to == s->input->from && sent->message.granted &&
            sent->message.kind == (is_vote ? SIM_MESSAGE_VOTE_RESPONSE
                                           : SIM_MESSAGE_PRE_VOTE_RESPONSE) &&
            rules__find_question(s->rec, sent, s->record) == s->record) {
            return sent;
        }
    }
    return NULL;
}

static bool may_answer_earlier(const struct rule_step *s,
                               const struct rec_message *grant)
{
    uint32_t at = s->record;
    do {
        at = rules__find_question(s->rec, grant, at - 1);
    } while (at != REC_NONE && !rules__may_answer(s, grant, at));
    return at != REC_NONE;
}

static bool has_leases(const struct rule_step *s)
{
    return s->r->options->lease_reads &&
           (s->machine->type->features & SIM_FEATURE_LEASES) != 0;
}

/* Returns whether the node must not forget the leader: it knows it in its term,
 * or leases rely on it, also after a crash (dissertation, 6.4.1). */
static bool must_heed_leader(const struct rule_step *s)
{
    const struct sim_node_options *options = s->r->options;
    return has_leases(s) ||
           (s->before->leader != SIM_NONE &&
            (rules__receives(s, SIM_MESSAGE_PRE_VOTE_REQUEST) ||
             (options->check_quorum &&
              s->input->message.term > s->before->hard_state.term)) &&
            !rules__may_know_newer_term(s));
}

/* A mark: the node hears a leader of its term, or begins with an empty disk. It
 * has then promised nothing, because no answer had left. */
static bool hears_leader_or_begins(const struct rec_visit *visit)
{
    const struct rec_record *r = visit->r;
    return (r->kind == REC_START && r->disk.term == 0) ||
           is_from_leader(sim_rec_input(visit->rec, visit->record),
                          r->view.hard_state.term);
}

/* Returns how long ago the node heard a leader of its term, by its own clock,
 * which outlives a crash, or UINT64_MAX if it never did. */
static uint64_t since_leader_us(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    uint32_t at =
        sim_rec_last(rec, r->node, record - 1, hears_leader_or_begins, 0);
    return at != REC_NONE && sim_rec_get(rec, at)->kind == REC_STEP
               ? r->local_us - sim_rec_get(rec, at)->local_us
               : UINT64_MAX;
}

/* Returns whether the sender of the request has the node's vote already. */
static bool has_voted_for_sender(const struct rule_step *s)
{
    return rules__receives(s, SIM_MESSAGE_VOTE_REQUEST) &&
           s->before->hard_state.term == s->input->message.term &&
           s->before->hard_state.vote == s->input->from;
}

/* Returns for how long the node has to heed a leader. Unless it has promised
 * its timeouts or leases rely on them, its shortest one is only known to
 * outlast a heartbeat. */
static uint64_t heeding_time_us(const struct rule_step *s)
{
    const struct sim_node_type *type = s->machine->type;
    const struct sim_node_options *options = s->r->options;
    return has_leases(s) || (type->promises & SIM_PROMISES_TIMEOUTS) != 0
               ? options->election_timeout_min_us
               : options->heartbeat_interval_us;
}

/* Returns whether the node grants a vote too soon after hearing a leader. */
static bool ignores_leader(const struct rule_step *s)
{
    const struct sim_node_options *options = s->r->options;
    if (!is_asked_for_vote(s) || options == NULL ||
        (s->machine->type->features & SIM_FEATURE_CHECK_QUORUM) == 0 ||
        !must_heed_leader(s) || s->input->message.granted ||
        has_voted_for_sender(s)) {
        return false;
    }
    const struct rec_message *grant = find_grant(s);
    if (grant == NULL) {
        return false;
    }
    uint64_t since_us = since_leader_us(s->rec, s->record);
    return since_us < heeding_time_us(s) && !may_be_told_by_leader(s) &&
           !may_answer_earlier(s, grant) &&
           rules__report(
               s->how,
               ", and grants the %s, though it heard from a leader %s "
               "before, and its shortest election timeout is %s",
               rules__receives(s, SIM_MESSAGE_VOTE_REQUEST) ? "vote"
                                                            : "pre-vote",
               sim_span(since_us).text,
               sim_span(options->election_timeout_min_us).text) &&
           sim_show_duration(s->evidence, "since it heard a leader",
                             since_us) &&
           sim_show_duration(s->evidence, "shortest election timeout",
                             options->election_timeout_min_us);
}

/* --- pre-votes ----------------------------------------------------------- */

/* Returns the latest request that the grant may answer, if each such request
 * names an older log than the node had then and has now; and otherwise NULL. */
static const struct rec_message *
find_outdated_request(const struct rule_step *s,
                      const struct rec_message *grant)
{
    const struct sim_recorder *rec = s->rec;
    const struct rec_message *latest = NULL;
    for (uint32_t at = rules__find_question(rec, grant, s->record);
         at != REC_NONE; at = rules__find_question(rec, grant, at - 1)) {
        const struct rec_message *got = sim_rec_input(rec, at);
        struct sim_position offered = got->message.place;
        if (at != s->record && !rules__may_answer(s, grant, at)) {
            continue;
        }
        if (got->message.kind == SIM_MESSAGE_OTHER ||
            sim_position_compare(offered, s->after->last) >= 0 ||
            sim_position_compare(offered, sim_rec_view_before(rec, at).last) >=
                0) {
            return NULL;
        }
        latest = latest != NULL ? latest : got;
    }
    return latest;
}

static bool pre_votes_for_older_log(const struct rule_step *s)
{
    const struct rec_message *grant =
        sim_rec_first_sent(s->rec, s->record, SIM_MESSAGE_PRE_VOTE_RESPONSE);
    const struct rec_message *request = grant != NULL && grant->message.granted
                                            ? find_outdated_request(s, grant)
                                            : NULL;
    return request != NULL &&
           rules__report(s->how,
                         ", and grants %u a pre-vote, though its own log is "
                         "more up-to-date",
                         request->from) &&
           sim_show_entry(s->evidence, "the candidate ends with",
                          request->message.place) &&
           sim_show_entry(s->evidence, "the voter ends with", s->after->last);
}

/* --- timeouts ------------------------------------------------------------ */

/* A program's vote for the same candidate as before may be left over from an
 * older term. It is therefore hidden until the node sends it. */
static bool may_hide_vote_for(const struct rule_step *s, uint32_t candidate)
{
    if (!s->machine->traits.exempt.carried_vote) {
        return false;
    }
    SIM_REC_FOR_EACH_STANDING (at, s->rec, s->record) {
        uint32_t vote = sim_rec_get(s->rec, at)->view.hard_state.vote;
        if (vote != SIM_NONE) {
            return vote == candidate;
        }
    }
    return false;
}

/* Returns whether the step refuses the vote that it is asked for. A step may
 * also send answers that have waited for an earlier write. */
static bool refuses_sender(const struct rule_step *s)
{
    SIM_REC_FOR_EACH_SENT (i, s->rec, s->record) {
        const struct rec_message *sent = &s->rec->messages[i];
        if (sent->message.kind == SIM_MESSAGE_VOTE_RESPONSE &&
            sent->to == s->input->from &&
            sent->message.term == s->after->hard_state.term) {
            return !sent->message.granted;
        }
    }
    return false;
}

/* Returns whether the node may have voted for the candidate that asks. Its
 * answer may follow in a later step, when that vote is durable. */
static bool may_vote_for_sender(const struct rule_step *s)
{
    const struct sim_hard_state has = s->after->hard_state;
    uint32_t candidate = s->input->from;
    if (rules__grants(s, SIM_MESSAGE_VOTE_RESPONSE) ||
        (has.vote != SIM_NONE && has.vote != s->before->hard_state.vote)) {
        return true;
    }
    return rules__receives(s, SIM_MESSAGE_VOTE_REQUEST) &&
           has.term == s->input->message.term && !refuses_sender(s) &&
           (has.vote == candidate ||
            (has.vote == SIM_NONE && may_hide_vote_for(s, candidate)));
}

/* Returns whether a request that gets no vote restarts the election timer. */
static bool restarts_timer(const struct rule_step *s)
{
    return is_asked_for_vote(s) && s->machine->type != NULL &&
           s->before->role == SIM_FOLLOWER && s->after->role == SIM_FOLLOWER &&
           sim_rec_get(s->rec, s->r->before)->deadline_us < s->r->deadline_us &&
           !may_vote_for_sender(s) && !rules__may_owe_timer(s) &&
           rules__report(s->how, ", and waits anew for a leader, though it %s",
                         rules__grants(s, SIM_MESSAGE_PRE_VOTE_RESPONSE)
                             ? "only granted a pre-vote"
                             : "granted no vote") &&
           sim_show_duration(s->evidence, "its timer now runs",
                             s->r->deadline_us - s->r->local_us) &&
           sim_show_text(s->evidence, "it granted",
                         rules__grants(s, SIM_MESSAGE_PRE_VOTE_RESPONSE)
                             ? "only a pre-vote"
                             : "nothing");
}

static bool pre_votes_on_transfer(const struct rule_step *s)
{
    return rules__receives(s, SIM_MESSAGE_TIMEOUT_NOW) &&
           s->after->role == SIM_PRE_CANDIDATE &&
           s->before->role == SIM_FOLLOWER &&
           s->input->message.term == s->after->hard_state.term &&
           rules__report(s->how, ", though %u tells it to campaign",
                         s->input->from) &&
           sim_show_text(s->evidence, "it asks for", "pre-votes") &&
           sim_show_node(s->evidence, "told to campaign by", s->input->from);
}

/* --- snapshots ----------------------------------------------------------- */

/* A leader may send a chunk again by itself, but not so often in a row. */
#define MIN_FIRST_CHUNKS 3u

/* Returns whether the leader keeps sending the first chunk after `response`, as
 * it does if the node says that it has nothing. */
static bool stays_at_first_chunk(const struct rule_step *s,
                                 const struct rec_message *response)
{
    const struct sim_recorder *rec = s->rec;
    const struct sim_message *request = &s->input->message;
    uint32_t count = 0;
    for (uint32_t i = sim_rec_sent_from(rec, response->arrived);
         i < rec->n_messages && count < MIN_FIRST_CHUNKS; i++) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->from != response->to || sent->to != response->from ||
            !sim_rec_may_be(sent, SIM_MESSAGE_INSTALL_REQUEST)) {
            continue;
        }
        if (sent->message.offset > 0 || sent->message.term != request->term ||
            sent->message.place.index != request->place.index) {
            return false;
        }
        count++;
    }
    return count == MIN_FIRST_CHUNKS;
}

static bool ignores_snapshot(const struct rule_step *s)
{
    if (!rules__receives(s, SIM_MESSAGE_INSTALL_REQUEST)) {
        return false;
    }
    const struct sim_message *request = &s->input->message;
    const struct rec_message *response =
        sim_rec_first_sent(s->rec, s->record, SIM_MESSAGE_INSTALL_RESPONSE);
    if (request->chunk_size == 0 || request->offset > 0 ||
        request->place.index <= s->before->commit_index || response == NULL ||
        response->message.granted || response->arrived == REC_NONE) {
        return false;
    }
    return stays_at_first_chunk(s, response) &&
           rules__report(s->how,
                         ", and stores nothing of the snapshot up to %" PRIu64
                         ", though it has committed only up to %" PRIu64,
                         request->place.index, s->before->commit_index) &&
           sim_show_entry(s->evidence, "it refuses a snapshot to",
                          request->place) &&
           sim_show_index(s->evidence, "its commit index",
                          s->before->commit_index);
}

static const struct sim_rule rules[] = {
    {"heeds_leader", SIM_SAFETY, REC_FACT_VIOLATION,
     "A server that has heard from its leader within the shortest election "
     "timeout grants no vote and no pre-vote, unless that leader transfers its "
     "leadership (dissertation, 4.2.3 and 9.6). Leases rely on that, also "
     "across crashes (6.4.1).",
     .fault = "supports a candidate although it has just heard a leader",
     .step = ignores_leader, .leases_rely = true,
     .off_with = SIM_OFF_TICKS | SIM_OFF_NO_MESSAGE_READ},
    {"pre_vote_for_newer_log", SIM_AVAILABILITY, REC_FACT_VIOLATION,
     "A server denies a pre-vote, like a vote, if its own log is more "
     "up-to-date than the candidate's (dissertation, 9.6).",
     .fault = "grants a pre-vote to an older log",
     .step = pre_votes_for_older_log, .trusts_position = true,
     .off_with = SIM_OFF_NO_MESSAGE_READ},
    {"timer_runs_on", SIM_AVAILABILITY, REC_FACT_VIOLATION,
     "A follower's election timeout starts again only when it hears from the "
     "current leader or grants a vote (paper, Figure 2).",
     .fault = "restarts its election timer without granting a vote",
     .step = restarts_timer,
     .off_with = SIM_OFF_TICKS | SIM_OFF_NO_MESSAGE_READ},
    {"campaigns_when_told", SIM_AVAILABILITY, REC_FACT_ROLE,
     "A server that its leader tells to campaign starts an election at once "
     "(dissertation, 3.10).",
     .fault = "does not campaign when it is told to",
     .step = pre_votes_on_transfer, .off_with = SIM_OFF_NO_MESSAGE_READ},
    {"snapshot_is_installed", SIM_AVAILABILITY, REC_FACT_VIOLATION,
     "A follower stores the snapshot that its leader sends, if that covers "
     "more than it has committed (paper, Figure 13).",
     .fault = "does not install the leader's snapshot",
     .step = ignores_snapshot, .off_with = SIM_OFF_NO_MESSAGE_READ},
};

const struct sim_rule_group rules__followers = {"What followers owe", rules,
                                                sizeof rules / sizeof *rules,
                                                is_asked_for_vote};
