/* Reads that the dissertation forbids to answer. */
#include <inttypes.h>

#include "sim/rules/rules.h"

/* Another node that leads a later term by then; SIM_NONE. */
static uint32_t later_leader(const struct sim_recorder *rec, uint32_t record,
                             uint64_t *term)
{
    const struct rec_record *r = rec__get(rec, record);
    *term = r->view.hard_state.term;
    uint32_t found = SIM_NONE;
    for (uint32_t node = 1; node <= rec->n; node++) {
        uint32_t at = rec__at(rec, node, record);
        if (at != REC_NONE && rec__get(rec, at)->kind != REC_CRASH &&
            rec__get(rec, at)->view.role == SIM_LEADER &&
            rec__get(rec, at)->view.hard_state.term > *term) {
            *term = rec__get(rec, at)->view.hard_state.term;
            found = node;
        }
    }
    return found;
}

/* Where each node's latest answer was asked for: the step of the leader that
 * sent the message, in its term and before `record`; REC_NONE: no answer. */
static void find_answers(const struct sim_recorder *rec, uint32_t record,
                         uint32_t *asked)
{
    const struct rec_record *r = rec__get(rec, record);
    for (uint32_t node = 0; node <= SIM_MAX_NODES; node++) {
        asked[node] = REC_NONE;
    }
    for (uint32_t at = record; at != REC_NONE; at = rec__get(rec, at)->before) {
        const struct rec_message *answer = rec__input(rec, at);
        if (rec__get(rec, at)->view.hard_state.term !=
            r->view.hard_state.term) {
            break;
        }
        const struct rec_message *question =
            answer == NULL ? NULL : rec__input(rec, answer->made);
        if (question != NULL && question->from == r->node &&
            answer->message.term == r->view.hard_state.term &&
            (asked[answer->from] == REC_NONE ||
             asked[answer->from] < question->made)) {
            asked[answer->from] = question->made;
        }
    }
}

/* The latest step such that a majority, the leader included, has answered what
 * it sent in that step or later: the most that a lease can count on. REC_NONE:
 * that is not known. */
static uint32_t find_basis(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct sim_configuration *members = rec__members_of(rec, record);
    uint32_t asked[SIM_MAX_NODES + 1];
    uint32_t found = REC_NONE;
    find_answers(rec, record, asked);
    for (uint32_t node = 1; node <= rec->n && members != NULL; node++) {
        struct sim_set set = {{0}};
        sim_set_add(&set, r->node);
        for (uint32_t other = 1; other <= rec->n; other++) {
            if (asked[other] != REC_NONE && asked[node] != REC_NONE &&
                asked[other] >= asked[node]) {
                sim_set_add(&set, other);
            }
        }
        if (asked[node] != REC_NONE &&
            sim_configuration_is_quorum(members, &set) &&
            (found == REC_NONE || asked[node] > found)) {
            found = asked[node];
        }
    }
    return found;
}

static void add_basis(struct sim_text *text, const struct sim_recorder *rec,
                      uint32_t record)
{
    const struct rec_record *r = rec__get(rec, record);
    uint32_t basis = find_basis(rec, record);
    char room[RULES_TEXT_SIZE] = "";
    struct sim_text words = sim_text_in(room, sizeof room);
    if (basis == REC_NONE) {
        return;
    }
    rec__add_clock(&words, rec, r->node, r->time_us);
    sim_text_add(text,
                 "; it had sent the latest message that a majority answered ");
    sim_text_put(text,
                 sim_seconds(r->time_us - rec__get(rec, basis)->time_us).text);
    sim_text_add(text, " earlier (");
    sim_text_put(
        text, sim_seconds(r->local_us - rec__get(rec, basis)->local_us).text);
    sim_text_add(text, " by its own clock%s%s)",
                 room[0] != '\0' ? ", which " : "", room);
}

/* Whether leases count on it that a vote of the election was refused, or not
 * asked for like this. */
static bool was_elected_early(const struct sim_recorder *rec, uint32_t elected)
{
    for (uint32_t at = elected; at != REC_NONE;
         at = rec__get(rec, at)->before) {
        const struct rec_message *sent = rec__input(rec, at);
        char room[RULES_TEXT_SIZE];
        struct sim_text text = sim_text_in(room, sizeof room);
        if (rec__get(rec, at)->view.hard_state.term !=
            rec__get(rec, elected)->view.hard_state.term) {
            break;
        }
        if (why__breach_of_step(rec, at, &text) == WHY_TOLD_BY_LEADER) {
            return true;
        }
        if (sent != NULL && sent->message.granted &&
            sent->message.kind == SIM_MESSAGE_VOTE_RESPONSE &&
            why__breach_of_step(rec, sent->made, &text) == WHY_HEEDS_LEADER) {
            return true;
        }
    }
    return false;
}

static enum why_rule of_lease(const struct sim_recorder *rec, uint32_t record,
                              struct sim_text *text)
{
    uint64_t term;
    uint32_t other = later_leader(rec, record, &term);
    if (other == SIM_NONE ||
        was_elected_early(rec, rec__led(rec, other, term, record))) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", though %" PRIu32 " already leads term %" PRIu64,
                 other, term);
    add_basis(text, rec, record);
    return WHY_LEASE_EXCLUDES_LEADERS;
}

/* The least term of the leaders that allowed a read of the node meanwhile;
 * UINT64_MAX: none did. */
static uint64_t allowing_term(const struct sim_recorder *rec, uint32_t record,
                              uint32_t asked)
{
    uint64_t least = UINT64_MAX;
    for (uint32_t at = record; at != REC_NONE && at > asked;
         at = rec__get(rec, at)->before) {
        const struct rec_message *sent = rec__input(rec, at);
        if (sent != NULL && sent->message.granted &&
            sent->message.kind == SIM_MESSAGE_READ_RESPONSE &&
            sent->message.term < least) {
            least = sent->message.term;
        }
    }
    return least;
}

/* What was committed at the leader when the first such request came there;
 * UINT64_MAX: none came. */
static uint64_t least_committed(const struct sim_recorder *rec, uint32_t record,
                                uint32_t asked)
{
    uint64_t least = UINT64_MAX;
    for (uint32_t i = rec__sent_from(rec, asked);
         i < rec->n_messages && rec->messages[i].made < record; i++) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->from == rec__get(rec, record)->node &&
            sent->message.kind == SIM_MESSAGE_READ_REQUEST &&
            sent->arrived != REC_NONE && sent->arrived < record) {
            uint64_t committed =
                rec__view_before(rec, sent->arrived).commit_index;
            least = committed < least ? committed : least;
        }
    }
    return least;
}

/* The leader said so before it knew what is committed. */
static bool was_confirmed_early(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_message *sent = rec__input(rec, record);
    char room[RULES_TEXT_SIZE];
    struct sim_text text = sim_text_in(room, sizeof room);
    return sent != NULL && sent->message.kind == SIM_MESSAGE_READ_RESPONSE &&
           why__breach_of_message(rec, rec__get(rec, record)->received,
                                  &text) != WHY_KEEPS_RULES;
}

/* A follower forwards the read. It may be allowed before the leader has
 * committed an entry of its own term, if it waits for that one to be applied
 * here. */
static enum why_rule of_forwarded(const struct sim_recorder *rec,
                                  uint32_t record, uint32_t asked,
                                  struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    struct sim_set doubtful;
    struct sim_set heard = rec__heard_from(rec, asked, record, &doubtful);
    heard = sim_set_union(&heard, &doubtful);
    if (sim_set_count(&heard) == 1 && r->view.role != SIM_LEADER &&
        rec__get(rec, asked)->view.hard_state.term == r->view.hard_state.term) {
        sim_text_add(
            text, ", though it has heard from no other server since the read "
                  "arrived");
        return WHY_FOLLOWER_ASKS;
    }
    uint64_t least = least_committed(rec, record, asked);
    if (least != UINT64_MAX && r->view.last_applied < least) {
        sim_text_add(text,
                     "; but it has applied only up to %" PRIu64
                     ", and the leader it asked had committed up to %" PRIu64,
                     r->view.last_applied, least);
        return WHY_READ_OF_APPLIED;
    }
    uint64_t term = allowing_term(rec, record, asked);
    sim_tip applied =
        sim_log_tree_ancestor(rec->tree, r->tip, r->view.last_applied);
    if (term == UINT64_MAX || applied == SIM_NO_TIP ||
        sim_log_tree_position(rec->tree, applied).term >= term ||
        was_confirmed_early(rec, record)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text,
                 ", though it has applied no entry of term %" PRIu64
                 ", whose leader confirmed the read",
                 term);
    return WHY_READ_AFTER_OWN_ENTRY;
}

/* Whether a majority had answered the leader at some moment since it was asked,
 * by the members in its log then: they may have changed before it could answer.
 */
static bool was_confirmed(const struct sim_recorder *rec, uint32_t record,
                          uint32_t asked)
{
    for (uint32_t at = record; at != REC_NONE && at >= asked;
         at = rec__get(rec, at)->before) {
        struct sim_set doubtful;
        struct sim_set heard = rec__heard_from(rec, asked, at, &doubtful);
        struct sim_set most = sim_set_union(&heard, &doubtful);
        const struct sim_configuration *members = rec__members_of(rec, at);
        if (members == NULL || sim_configuration_is_quorum(members, &most)) {
            return true;
        }
    }
    return false;
}

static enum why_rule of_one(const struct sim_recorder *rec, uint32_t record,
                            uint32_t asked, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct rec_record *question = rec__get(rec, asked);
    if (question->view.role != SIM_LEADER) {
        return of_forwarded(rec, record, asked, text);
    }
    if (r->view.role != SIM_LEADER ||
        question->view.hard_state.term != r->view.hard_state.term) {
        return WHY_KEEPS_RULES;
    }
    if (sim_log_tree_position(rec->tree, rec__commit_tip(rec, record)).term !=
        r->view.hard_state.term) {
        sim_text_add(text, ", though its last committed entry is ");
        rec__add_place(text, sim_log_tree_position(
                                 rec->tree, rec__commit_tip(rec, record)));
        return WHY_READ_AFTER_OWN_ENTRY;
    }
    if (r->view.last_applied < question->view.commit_index) {
        sim_text_add(text,
                     "; but it has applied only up to %" PRIu64 ", and %" PRIu64
                     " was committed when the read arrived",
                     r->view.last_applied, question->view.commit_index);
        return WHY_READ_OF_APPLIED;
    }
    if (question->lease) {
        return asked == record ? of_lease(rec, record, text) : WHY_KEEPS_RULES;
    }
    if (was_confirmed(rec, record, asked)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text,
                 ", though no majority has answered a message that it sent "
                 "after the read arrived");
    return WHY_READ_CONFIRMED;
}

/* Whether the read could have been answered by the record: its leader has what
 * was committed then, and still leads; another node has asked nobody. */
static bool was_possible(const struct sim_recorder *rec, uint32_t asked,
                         uint32_t record)
{
    const struct rec_record *r = rec__get(rec, asked);
    const struct rec_record *last = rec__get(rec, record);
    if (r->view.role != SIM_LEADER) {
        uint32_t first = rec__sent_from(rec, asked);
        return first == rec->n_messages || rec->messages[first].made != asked;
    }
    struct sim_set doubtful;
    struct sim_set heard = rec__heard_from(rec, asked, record, &doubtful);
    const struct sim_configuration *members = rec__members_of(rec, record);
    return last->view.role == SIM_LEADER &&
           last->view.hard_state.term == r->view.hard_state.term &&
           last->view.last_applied >= last->view.last.index &&
           members != NULL && sim_configuration_is_quorum(members, &heard);
}

/* Nothing came of the read, though the node went on for long. */
static enum why_rule of_silence(const struct sim_recorder *rec, uint32_t record,
                                struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct sim_node_options *options = rec->machines[r->node].options;
    uint32_t last = rec->latest[r->node];
    if (r->input != SIM_INPUT_READ || r->answered || options == NULL ||
        rec__get(rec, last)->local_us <
            r->local_us + 4 * options->election_timeout_max_us ||
        rec__crash_between(rec, r->node, record, last) != REC_NONE ||
        !was_possible(rec, record, last)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", and never answers it");
    return WHY_ANSWERS_READS;
}

enum why_rule why__breach_of_read(const struct sim_recorder *rec,
                                  uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct sim_configuration *members = rec__members_of(rec, record);
    if (r->n_ready > 0 && members != NULL &&
        sim_set_has(&members->witnesses, r->node)) {
        sim_text_add(text, ", though it is a witness");
        return WHY_WITNESS_HAS_NO_STATE;
    }
    enum why_rule rule = of_silence(rec, record, text);
    for (size_t i = 0;
         i < rec__get(rec, record)->n_ready && rule == WHY_KEEPS_RULES; i++) {
        uint32_t asked = rec__asked(rec, record, i);
        if (asked != REC_NONE) {
            rule = of_one(rec, record, asked, text);
        }
    }
    return rule;
}
