/* Checks Raft's rules on reads (ReadIndex and leases) in a recorded run. A
 * record is a step or another event, such as a crash. `asked` is the record in
 * which the read arrived. A check in `rules` returns true, and reports why, if
 * its rule is broken. */
#include <inttypes.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/checks/rules/internal.h"
#include "sim/checks/safety/evidence.h"
#include "sim/configuration.h"

/* Returns whether the node was not the leader when the read arrived. */
static bool is_forwarded(const struct rule_step *s, uint32_t asked)
{
    return sim_rec_get(s->rec, asked)->view.role != SIM_LEADER;
}

/* Returns whether the node led when the read arrived, and still does. */
static bool still_leads(const struct rule_step *s, uint32_t asked)
{
    return s->after->role == SIM_LEADER &&
           sim_rec_has_role(&sim_rec_get(s->rec, asked)->view, SIM_LEADER,
                            s->after->hard_state.term);
}

/* Shows how far behind the answering node's state is. Returns true. */
static bool show_lag(const struct rule_step *s)
{
    uint64_t committed = 0;
    for (uint32_t node = 1; s->evidence != NULL && node <= s->rec->n; node++) {
        uint32_t at = sim_rec_at(s->rec, node, s->record);
        uint64_t index =
            at == REC_NONE ? 0 : sim_rec_get(s->rec, at)->view.commit_index;
        committed = sim_max(committed, index);
    }
    return sim_show_index(s->evidence, "it has applied up to",
                          s->after->last_applied) &&
           sim_show_index(s->evidence, "the cluster has committed", committed);
}

/* --- leases -------------------------------------------------------------- */

/* Returns a leader of a later term at `record`, or SIM_NONE; sets `*term`. */
static uint32_t find_later_leader(const struct sim_recorder *rec,
                                  uint32_t record, uint64_t *term)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    *term = r->view.hard_state.term;
    uint32_t found = SIM_NONE;
    for (uint32_t node = 1; node <= rec->n; node++) {
        uint32_t at = sim_rec_at(rec, node, record);
        if (at != REC_NONE && sim_rec_get(rec, at)->kind != REC_CRASH &&
            sim_rec_get(rec, at)->view.role == SIM_LEADER &&
            sim_rec_get(rec, at)->view.hard_state.term > *term) {
            *term = sim_rec_get(rec, at)->view.hard_state.term;
            found = node;
        }
    }
    return found;
}

/* Finds for each node the leader's step, in its term and before `record`, that
 * sent the latest message which the node answered, or REC_NONE. */
static void find_responses(const struct sim_recorder *rec, uint32_t record,
                           uint32_t *asked)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    for (uint32_t node = 0; node <= SIM_MAX_NODES; node++) {
        asked[node] = REC_NONE;
    }
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        const struct rec_message *response = sim_rec_input(rec, at);
        if (sim_rec_get(rec, at)->view.hard_state.term !=
            r->view.hard_state.term) {
            break;
        }
        const struct rec_message *question =
            response == NULL ? NULL : sim_rec_input(rec, response->made);
        if (question != NULL && question->from == r->node &&
            response->message.term == r->view.hard_state.term &&
            (asked[response->from] == REC_NONE ||
             asked[response->from] < question->made)) {
            asked[response->from] = question->made;
        }
    }
}

/* Returns the latest step such that a majority, the leader included, has
 * answered what it sent in that step or later. No lease can begin later.
 * Returns REC_NONE if that is not known. */
static uint32_t find_lease_start(const struct sim_recorder *rec,
                                 uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_configuration *members = sim_rec_members_of(rec, record);
    uint32_t asked[SIM_MAX_NODES + 1];
    uint32_t found = REC_NONE;
    find_responses(rec, record, asked);
    for (uint32_t node = 1; node <= rec->n && members != NULL; node++) {
        struct sim_set set = {{0}};
        sim_set_add(&set, r->node);
        for (uint32_t other = 1; other <= rec->n; other++) {
            if (asked[other] != REC_NONE && asked[node] != REC_NONE &&
                asked[other] >= asked[node]) {
                sim_set_add(&set, other);
            }
        }
        if (asked[node] != REC_NONE && sim_rec_is_quorum(rec, record, &set) &&
            (found == REC_NONE || asked[node] > found)) {
            found = asked[node];
        }
    }
    return found;
}

static void report_lease_age(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    const struct rec_record *r = s->r;
    uint32_t record = s->record;
    uint32_t basis = find_lease_start(rec, record);
    char clock[128];
    struct sim_text phrase = sim_text_in(clock, sizeof clock);
    if (basis == REC_NONE) {
        return;
    }
    sim_show_duration(s->evidence, "true age of its lease",
                      r->time_us - sim_rec_get(rec, basis)->time_us);
    sim_show_duration(s->evidence, "by its own clock",
                      r->local_us - sim_rec_get(rec, basis)->local_us);
    if (r->options != NULL) {
        sim_show_duration(s->evidence, "shortest election timeout",
                          r->options->election_timeout_min_us);
    }
    sim_rec_add_clock(&phrase, rec, r->node, r->time_us);
    sim_text_add(s->how,
                 "; it had sent the latest message that a majority answered %s "
                 "earlier (%s by its own clock%s%s)",
                 sim_span(r->time_us - sim_rec_get(rec, basis)->time_us).text,
                 sim_span(r->local_us - sim_rec_get(rec, basis)->local_us).text,
                 phrase.size > 0 ? ", which " : "", clock);
}

static bool breaks_lease_rule(const struct sim_recorder *rec, uint32_t record)
{
    const struct sim_rule *rule = sim_rules_check_record(rec, record, NULL);
    return rule != NULL && rule->leases_rely;
}

/* Returns whether a request or a vote of the election broke a rule on which
 * leases rely. */
static bool was_elected_early(const struct sim_recorder *rec, uint32_t elected)
{
    SIM_REC_FOR_EACH_BACK (at, rec, elected) {
        const struct rec_message *vote = sim_rec_input(rec, at);
        if (sim_rec_get(rec, at)->view.hard_state.term !=
            sim_rec_get(rec, elected)->view.hard_state.term) {
            break;
        }
        if (breaks_lease_rule(rec, at) ||
            (vote != NULL && vote->message.granted &&
             vote->message.kind == SIM_MESSAGE_VOTE_RESPONSE &&
             breaks_lease_rule(rec, vote->made))) {
            return true;
        }
    }
    return false;
}

/* Shows a transfer, after which voters do not wait for the leader's lease. */
static void show_transfer(const struct rule_step *s)
{
    for (uint32_t at = s->record;
         s->evidence != NULL && at != REC_NONE && sim_rec_leads(s->rec, at);
         at = sim_rec_get(s->rec, at)->before) {
        const struct rec_message *order =
            sim_rec_first_sent(s->rec, at, SIM_MESSAGE_TIMEOUT_NOW);
        if (order != NULL) {
            sim_show_node(s->evidence, "it had ordered to campaign", order->to);
            sim_show_duration(s->evidence, "since that order",
                              s->r->time_us - sim_rec_get(s->rec, at)->time_us);
            return;
        }
    }
}

static bool outlasts_lease(const struct rule_step *s, uint32_t asked)
{
    if (asked != s->record || !s->r->lease || !still_leads(s, asked)) {
        return false;
    }
    uint64_t term;
    uint32_t other = find_later_leader(s->rec, asked, &term);
    if (other == SIM_NONE ||
        was_elected_early(s->rec,
                          sim_rec_find_election(s->rec, other, term, asked))) {
        return false;
    }
    sim_text_add(s->how, ", though %u already leads term %" PRIu64, other,
                 term);
    sim_show_term(s->evidence, "its lease is of", s->after->hard_state.term);
    sim_show_term(s->evidence, "another node leads", term);
    if (s->is_shown) {
        show_transfer(s);
        report_lease_age(s);
    }
    return true;
}

/* --- what has to be applied ---------------------------------------------- */

/* Returns the lowest commit index that a forwarded request met at a leader, or
 * 0 if none arrived. */
static uint64_t least_committed(const struct sim_recorder *rec, uint32_t record,
                                uint32_t asked)
{
    uint64_t least = UINT64_MAX;
    for (uint32_t i = sim_rec_sent_from(rec, asked);
         i < rec->n_messages && rec->messages[i].made < record; i++) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->from == sim_rec_get(rec, record)->node &&
            sim_rec_may_be(sent, SIM_MESSAGE_READ_REQUEST) &&
            sent->arrived != REC_NONE && sent->arrived < record) {
            least = sim_min(
                least, sim_rec_view_before(rec, sent->arrived).commit_index);
        }
    }
    return least == UINT64_MAX ? 0 : least;
}

static bool reads_unapplied(const struct rule_step *s, uint32_t asked)
{
    uint64_t applied = s->after->last_applied;
    if (is_forwarded(s, asked)) {
        uint64_t least = least_committed(s->rec, s->record, asked);
        return applied < least &&
               rules__report(
                   s->how,
                   "; but it has applied only up to %" PRIu64
                   ", and the leader it asked had committed up to %" PRIu64,
                   applied, least) &&
               sim_show_index(s->evidence, "it has applied up to", applied) &&
               sim_show_index(s->evidence, "the leader had committed", least);
    }
    uint64_t committed = sim_rec_get(s->rec, asked)->view.commit_index;
    return applied < committed && still_leads(s, asked) &&
           rules__report(s->how,
                         "; but it has applied only up to %" PRIu64
                         ", and %" PRIu64
                         " was committed when the read arrived",
                         applied, committed) &&
           sim_show_index(s->evidence, "it has applied up to", applied) &&
           sim_show_index(s->evidence, "committed at the read", committed);
}

/* Returns the lowest term of the leaders that confirmed a read of the node
 * between `asked` and `record`, or UINT64_MAX if none did. */
static uint64_t confirming_term(const struct sim_recorder *rec, uint32_t record,
                                uint32_t asked)
{
    uint64_t least = UINT64_MAX;
    for (uint32_t at = record; at != REC_NONE && at > asked;
         at = sim_rec_get(rec, at)->before) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent != NULL && sent->message.granted &&
            sent->message.kind == SIM_MESSAGE_READ_RESPONSE &&
            sent->message.term < least) {
            least = sent->message.term;
        }
    }
    return least;
}

/* Returns whether the node has applied no entry of `term` by `r`. */
static bool is_behind_term(const struct sim_recorder *rec,
                           const struct rec_record *r, uint64_t term)
{
    sim_tip applied =
        sim_log_tree_ancestor(rec->tree, r->tip, r->view.last_applied);
    return applied != SIM_NO_TIP &&
           sim_log_tree_position(rec->tree, applied).term < term;
}

/* Returns whether a leader has wrongly confirmed a read since it arrived. */
static bool was_wrongly_confirmed(const struct rule_step *s, uint32_t asked)
{
    for (uint32_t at = s->record; at != REC_NONE && at > asked;
         at = sim_rec_get(s->rec, at)->before) {
        const struct rec_message *sent = sim_rec_input(s->rec, at);
        if (sent != NULL && sent->message.kind == SIM_MESSAGE_READ_RESPONSE &&
            sim_rules_check_message(s->rec, sim_rec_get(s->rec, at)->received,
                                    NULL) != NULL) {
            return true;
        }
    }
    return false;
}

/* Returns whether a read comes before the first commit of the leader's term. A
 * forwarded read may be confirmed earlier if it waits until that entry is
 * applied here. If it does not even wait for what was committed, or the
 * leader's message is wrong, that is the violation instead. */
static bool reads_before_own_entry(const struct rule_step *s, uint32_t asked)
{
    const struct sim_recorder *rec = s->rec;
    if (!is_forwarded(s, asked)) {
        return still_leads(s, asked) && rules__lacks_own_commit(s);
    }
    uint64_t term = confirming_term(rec, s->record, asked);
    return term != UINT64_MAX && is_behind_term(rec, s->r, term) &&
           s->after->last_applied >= least_committed(rec, s->record, asked) &&
           !was_wrongly_confirmed(s, asked) &&
           rules__report(s->how,
                         ", though it has applied no entry of term %" PRIu64
                         ", whose leader confirmed the read",
                         term) &&
           sim_show_headline(s->evidence,
                             "Node %u serves a read before it applies an entry "
                             "of the leader's term",
                             s->r->node) &&
           sim_show_entry_at(s->evidence, "it has applied up to", s->rec->tree,
                             s->r->tip, s->after->last_applied) &&
           sim_show_term(s->evidence, "confirmed by the leader of", term);
}

/* Returns the step in which the leader got the request and read its commit. */
static uint32_t request_step(const struct sim_recorder *rec,
                             const struct rec_message *response)
{
    SIM_REC_FOR_EACH_BACK (at, rec, response->made) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent != NULL && sent->from == response->to &&
            sent->message.kind == SIM_MESSAGE_READ_REQUEST) {
            return at;
        }
    }
    return response->made;
}

/* Returns whether the receiver of a confirmation answers a read by it, at once
 * or when it has caught up, before it has applied an entry of that term. */
static bool is_used_too_early(const struct sim_recorder *rec,
                              const struct rec_message *sent)
{
    uint64_t term = sent->message.term;
    for (uint32_t at = sent->arrived; at < rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->node != sent->to || r->kind == REC_DURABLE) {
            continue;
        }
        if (r->kind != REC_STEP || !is_behind_term(rec, r, term)) {
            break;
        }
        for (size_t i = 0; i < r->n_ready; i++) {
            uint32_t asked = sim_rec_find_read(rec, at, i);
            if (at == sent->arrived ||
                (asked < sent->made &&
                 confirming_term(rec, at, asked) == term)) {
                return true;
            }
        }
    }
    return false;
}

static bool confirms_before_own_entry(const struct rule_message *m)
{
    const struct rec_message *sent = m->sent;
    uint64_t term = sent->message.term;
    if (sent->message.kind != SIM_MESSAGE_READ_RESPONSE ||
        !sent->message.granted || sent->arrived == REC_NONE ||
        !sim_rec_has_role(&m->made->view, SIM_LEADER, term)) {
        return false;
    }
    struct sim_position committed =
        sim_rec_last_committed(m->rec, request_step(m->rec, sent));
    if (committed.term == term || !is_used_too_early(m->rec, sent)) {
        return false;
    }
    return rules__report(m->how,
                         ", though it had committed %s%s when it was asked",
                         committed.index > 0 ? "only up to " : "",
                         sim_phrase_entry(committed).text) &&
           sim_show_entry(m->evidence, "its last committed entry", committed) &&
           sim_show_term(m->evidence, "it leads", term);
}

/* --- which nodes have to be heard ---------------------------------------- */

/* Returns all nodes that may have answered a message sent after the read. */
static struct sim_set all_responders(const struct sim_recorder *rec,
                                     uint32_t asked, uint32_t record)
{
    struct sim_set unmatched;
    struct sim_set heard = sim_rec_heard_from(rec, asked, record, &unmatched);
    return sim_set_union(&heard, &unmatched);
}

static bool reads_locally(const struct rule_step *s, uint32_t asked)
{
    if (!is_forwarded(s, asked) || s->after->role == SIM_LEADER ||
        sim_rec_get(s->rec, asked)->view.hard_state.term !=
            s->after->hard_state.term) {
        return false;
    }
    struct sim_set heard = all_responders(s->rec, asked, s->record);
    return sim_set_count(&heard) == 1 &&
           rules__report(s->how, ", though it has heard from no other server "
                                 "since the read arrived") &&
           sim_show_text(s->evidence, "the leader has replied", "no") &&
           show_lag(s);
}

/* Returns whether the node has committed an entry that was made after the read
 * arrived. It may then have read through the log, under any leader. */
static bool has_committed_since(const struct rule_step *s, uint32_t asked)
{
    sim_tip entry = sim_rec_commit_tip(s->rec, s->record);
    return entry != SIM_NO_TIP && entry != SIM_ROOT &&
           sim_rec_first_with(s->rec, entry) >= asked;
}

/* Returns whether no majority had answered at any moment since the read, by the
 * members at that moment. They may have changed before the answer. A leader
 * that has stepped down may pass the read on, and then needs only one reply. */
static bool reads_unconfirmed(const struct rule_step *s, uint32_t asked)
{
    const struct sim_recorder *rec = s->rec;
    if (is_forwarded(s, asked) || sim_rec_get(rec, asked)->lease) {
        return false;
    }
    for (uint32_t at = s->record; at != REC_NONE && at >= asked;
         at = sim_rec_get(rec, at)->before) {
        struct sim_set heard = all_responders(rec, asked, at);
        bool has_stepped_down =
            at > asked && sim_rec_view_before(rec, at).role != SIM_LEADER;
        if (sim_rec_is_quorum(rec, at, &heard) ||
            (has_stepped_down && sim_set_count(&heard) > 1)) {
            return false;
        }
    }
    if (has_committed_since(s, asked)) {
        return false;
    }
    struct sim_set heard = all_responders(rec, asked, s->record);
    sim_show_tally(s->evidence, "answered a message sent after the read",
                   &heard, sim_rec_members_of(rec, s->record));
    show_lag(s);
    return rules__report(s->how, ", though no majority has answered a message "
                                 "that it sent after the read arrived");
}

/* --- answers ------------------------------------------------------------- */

static bool witness_reads(const struct rule_step *s)
{
    const struct sim_configuration *members =
        s->r->n_ready > 0 ? sim_rec_members_of(s->rec, s->record) : NULL;
    return members != NULL && sim_set_has(&members->witnesses, s->r->node) &&
           rules__report(s->how, ", though it is a witness") &&
           sim_show_text(s->evidence, "it is", "a witness, without commands") &&
           sim_show_members(s->evidence, "members", members);
}

/* Returns whether the read could have been answered by the record. A leader
 * still leads and has applied its log; another node has sent no request. */
static bool was_answerable(const struct sim_recorder *rec, uint32_t asked,
                           uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, asked);
    const struct rec_record *last = sim_rec_get(rec, record);
    if (r->view.role != SIM_LEADER) {
        uint32_t first = sim_rec_sent_from(rec, asked);
        return first == rec->n_messages || rec->messages[first].made != asked;
    }
    struct sim_set unmatched;
    struct sim_set heard = sim_rec_heard_from(rec, asked, record, &unmatched);
    const struct sim_configuration *members = sim_rec_members_of(rec, record);
    return sim_rec_has_role(&last->view, SIM_LEADER, r->view.hard_state.term) &&
           last->view.last_applied >= last->view.last.index &&
           members != NULL && sim_configuration_is_quorum(members, &heard);
}

/* Returns whether the read got no answer, although the node ran on for long. */
static bool never_answers(const struct rule_step *s)
{
    const struct sim_node_options *options = s->r->options;
    if (s->r->input != SIM_INPUT_READ || s->r->answered || options == NULL) {
        return false;
    }
    uint32_t last = s->rec->latest[s->r->node];
    return sim_rec_get(s->rec, last)->local_us >=
               s->r->local_us + 4 * rules__longest_timeout_us(s) &&
           sim_rec_crash_between(s->rec, s->r->node, s->record, last) ==
               REC_NONE &&
           was_answerable(s->rec, s->record, last) &&
           rules__report(s->how, ", and never answers it") &&
           sim_show_duration(s->evidence, "no answer for",
                             sim_rec_get(s->rec, last)->local_us -
                                 s->r->local_us) &&
           sim_show_duration(s->evidence, "longest election timeout",
                             rules__longest_timeout_us(s));
}

/* A fast filter: false if the step cannot break a safety rule of this file. */
static bool may_violate(const struct rule_step *s)
{
    return s->r->n_ready > 0;
}

static const struct sim_rule rules[] = {
    {"witness_has_no_state", SIM_SAFETY, REC_FACT_READ_READY,
     "Reads are answered from the state machine (dissertation, 6.4), which a "
     "witness does not have.",
     .fault = "answers a read as a witness", .step = witness_reads,
     .checks = {{SIM_CHECK_READY_WITHOUT_STATE,
                 ", though it does not have all commands, like a witness"}}},
    {"answers_reads", SIM_AVAILABILITY, REC_FACT_READ,
     "A server answers a read once a leader has confirmed it, or rejects it "
     "(dissertation, 6.4).",
     .fault = "never answers a read", .step = never_answers,
     .off_with = SIM_OFF_SERVES_READS},
    {"follower_asks", SIM_SAFETY, REC_FACT_READ_READY,
     "A follower answers a read only after it has asked the leader how far it "
     "has to apply the log for that (dissertation, 6.4).",
     .fault = "answers a read without a reply from the leader",
     .read = reads_locally,
     .off_with = SIM_OFF_NO_MESSAGE_READ | SIM_OFF_SERVES_READS},
    {"read_after_own_entry", SIM_SAFETY, REC_FACT_READ_READY,
     "A leader serves reads only once an entry of its own term is committed "
     "(dissertation, 6.4).",
     .fault = "serves a read before the leader's first commit",
     .read = reads_before_own_entry, .message = confirms_before_own_entry,
     .off_with = SIM_OFF_SERVES_READS},
    {"read_of_applied", SIM_SAFETY, REC_FACT_READ_READY,
     "A read waits until the state machine has applied everything that was "
     "committed when the read arrived (dissertation, 6.4).",
     .fault = "answers a read before it has caught up", .read = reads_unapplied,
     .off_with = SIM_OFF_SERVES_READS},
    {"lease_excludes_leaders", SIM_SAFETY, REC_FACT_READ_READY,
     "A lease lasts no longer than other servers certainly refuse to elect "
     "another leader (dissertation, 6.4.1).",
     .fault = "trusts its lease after another was elected",
     .read = outlasts_lease, .off_with = SIM_OFF_SERVES_READS},
    {"read_confirmed", SIM_SAFETY, REC_FACT_READ_READY,
     "A leader answers a read only after a majority has answered a message "
     "that it sent after the read arrived (dissertation, 6.4).",
     .fault = "answers a read that no majority confirmed",
     .read = reads_unconfirmed,
     .off_with = SIM_OFF_NO_MESSAGE_READ | SIM_OFF_SERVES_READS},
};

const struct sim_rule_group rules__reads = {
    "Reads", rules, sizeof rules / sizeof *rules, may_violate};
