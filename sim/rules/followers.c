/* Checks a recorded run for the rules on followers: leader stickiness,
 * pre-votes, timers, transfers and snapshots. A record is a step or another
 * event, such as a crash. A check in `rules` returns true, and reports why, if
 * its rule is broken. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/check/evidence.h"
#include "sim/node.h"
#include "sim/record/index.h"
#include "sim/rules/internal.h"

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

static bool got_timeout_now(const struct sim_recorder *rec, uint32_t node,
                            uint64_t term, uint32_t record)
{
    uint32_t at = sim_rec_find_campaign(rec, node, term, record);
    const struct rec_message *sent =
        at == REC_NONE ? NULL : sim_rec_input(rec, at);
    return sent != NULL && sent->message.kind == SIM_MESSAGE_TIMEOUT_NOW;
}

/* Returns whether the node must not forget the leader: it knows it in its term,
 * or leases rely on it, also after a crash (dissertation, 6.4.1). */
static bool must_heed_leader(const struct rule_step *s)
{
    const struct sim_node_options *options = s->r->options;
    return options->lease_reads ||
           (s->before->leader != SIM_NONE &&
            (rules__receives(s, SIM_MESSAGE_PRE_VOTE_REQUEST) ||
             (options->check_quorum &&
              s->input->message.term > s->before->hard_state.term)));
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
    bool has_leases =
        options->lease_reads && (type->features & SIM_FEATURE_LEASES) != 0;
    return has_leases || (type->promises & SIM_PROMISES_TIMEOUTS) != 0
               ? options->election_timeout_min_us
               : options->heartbeat_interval_us;
}

/* Returns whether the node grants a vote too soon after hearing a leader. */
static bool ignores_leader(const struct rule_step *s)
{
    const struct sim_node_options *options = s->r->options;
    if (!is_asked_for_vote(s) || options == NULL ||
        (s->machine->type->features & SIM_FEATURE_CHECK_QUORUM) == 0 ||
        !(rules__grants(s, SIM_MESSAGE_VOTE_RESPONSE) ||
          rules__grants(s, SIM_MESSAGE_PRE_VOTE_RESPONSE)) ||
        !must_heed_leader(s) || s->input->message.granted ||
        has_voted_for_sender(s) ||
        got_timeout_now(s->rec, s->input->from, s->input->message.term,
                        s->record)) {
        return false;
    }
    uint64_t since_us = since_leader_us(s->rec, s->record);
    return since_us < heeding_time_us(s) &&
           rules__report(
               s->how,
               ", and grants the %s, though it heard from a leader %s "
               "before, and its shortest election timeout is %s",
               rules__receives(s, SIM_MESSAGE_VOTE_REQUEST) ? "vote"
                                                            : "pre-vote",
               sim_seconds(since_us).text,
               sim_seconds(options->election_timeout_min_us).text) &&
           sim_show_duration(s->evidence, "since it heard a leader",
                             since_us) &&
           sim_show_duration(s->evidence, "shortest election timeout",
                             options->election_timeout_min_us);
}

/* --- pre-votes ----------------------------------------------------------- */

/* Returns `asker`'s pre-vote requests in the record, less the answers. */
static int64_t pre_votes_owed(const struct sim_recorder *rec, uint32_t record,
                              uint32_t asker)
{
    const struct rec_message *got = sim_rec_input(rec, record);
    int64_t owed = got != NULL && got->from == asker &&
                   got->message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST;
    SIM_REC_FOR_EACH_SENT (i, rec, record) {
        owed -= rec->messages[i].to == asker &&
                rec->messages[i].message.kind == SIM_MESSAGE_PRE_VOTE_RESPONSE;
    }
    return owed;
}

/* A fold, as a signed number: what the node owes `subject` since its start. */
static uint64_t all_pre_votes_owed(const struct rec_visit *visit)
{
    int64_t owed = pre_votes_owed(visit->rec, visit->record, visit->subject);
    return visit->r->kind == REC_STEP ? visit->so_far + (uint64_t)owed : 0;
}

/* Returns the latest request that the grant may answer, if each such request
 * names an older log than the node has had ever since, and otherwise NULL. A
 * node that batches events may answer any request that is still open. */
static const struct rec_message *
find_outdated_request(const struct rule_step *s,
                      const struct rec_message *grant)
{
    const struct sim_recorder *rec = s->rec;
    const struct rec_message *latest = NULL;
    struct sim_position own = s->after->last;
    int64_t owed = s->machine->traits.exempt.late_outputs
                       ? (int64_t)sim_rec_fold(rec, s->r->node, s->record,
                                               all_pre_votes_owed, grant->to)
                       : pre_votes_owed(rec, s->record, grant->to);
    for (uint32_t at = s->record; sim_rec_get(rec, at)->kind == REC_STEP;
         at = sim_rec_get(rec, at)->before) {
        const struct rec_message *got = sim_rec_input(rec, at);
        struct sim_position had = sim_rec_view_before(rec, at).last;
        own = sim_position_compare(had, own) < 0 ? had : own;
        if (got != NULL && got->from == grant->to &&
            got->message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST &&
            got->message.term >= grant->message.term) {
            if (sim_position_compare(got->message.place, own) >= 0) {
                return NULL;
            }
            latest = latest != NULL ? latest : got;
        }
        owed -= pre_votes_owed(rec, at, grant->to);
        if (owed <= 0) {
            break;
        }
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

/* Returns whether the node has voted for the candidate that asks. Its answer
 * may follow in a later step, when that vote is durable. */
static bool votes_for_sender(const struct rule_step *s)
{
    const struct rec_message *answer =
        sim_rec_first_sent(s->rec, s->record, SIM_MESSAGE_VOTE_RESPONSE);
    if (answer != NULL) {
        return rules__grants(s, SIM_MESSAGE_VOTE_RESPONSE);
    }
    return rules__receives(s, SIM_MESSAGE_VOTE_REQUEST) &&
           s->after->hard_state.vote == s->input->from &&
           s->after->hard_state.term == s->input->message.term;
}

/* Returns whether a request that gets no vote restarts the election timer. */
static bool restarts_timer(const struct rule_step *s)
{
    return is_asked_for_vote(s) && s->machine->type != NULL &&
           s->before->role == SIM_FOLLOWER && s->after->role == SIM_FOLLOWER &&
           sim_rec_get(s->rec, s->r->before)->deadline_us < s->r->deadline_us &&
           !votes_for_sender(s) &&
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
           rules__report(s->how, ", though %u tells it to campaign",
                         s->input->from) &&
           sim_show_text(s->evidence, "it asks for", "pre-votes") &&
           sim_show_node(s->evidence, "told to campaign by", s->input->from);
}

/* --- snapshots ----------------------------------------------------------- */

/* Returns the snapshot chunk that the leader sends after `response`, or NULL.
 * That is the first chunk again if the node said that it has nothing. */
static const struct rec_message *next_chunk(const struct sim_recorder *rec,
                                            const struct rec_message *response)
{
    for (uint32_t i = sim_rec_sent_from(rec, response->arrived);
         i < rec->n_messages; i++) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->from == response->to && sent->to == response->from &&
            sent->message.kind == SIM_MESSAGE_INSTALL_REQUEST) {
            return sent;
        }
    }
    return NULL;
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
    const struct rec_message *next = next_chunk(s->rec, response);
    return next != NULL && next->message.offset == 0 &&
           next->message.term == request->term &&
           next->message.place.index == request->place.index &&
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
