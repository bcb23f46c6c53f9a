/* Each doubts_...() function returns whether it has found a difference, and has
 * then described it in `text`. */
#include "sim/explain/why/doubts.h"

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/checks/rules/rules.h"
#include "sim/configuration.h"
#include "sim/explain/record/queries.h"
#include "sim/node.h"

#define SUMMARY "how it summarizes that message"
#define LOADING "how it loads the disk at a start"

/* `suspect` is the part of the adapter to look at. Returns true. */
__attribute__((format(printf, 3, 4))) static bool
report(struct sim_text *text, const char *suspect, const char *format, ...)
{
    va_list list;
    va_start(list, format);
    sim_text_add_list(text, format, list);
    va_end(list);
    sim_text_add(text, ". The adapter may be the cause: check %s.", suspect);
    return true;
}

static struct sim_phrase vote_text(struct sim_hard_state state)
{
    return state.vote == SIM_NONE
               ? sim_phrase("term %" PRIu64 " and no vote", state.term)
               : sim_phrase("term %" PRIu64 " and a vote for node %u",
                            state.term, state.vote);
}

static bool is_same_vote(struct sim_hard_state a, struct sim_hard_state b)
{
    return a.term == b.term && a.vote == b.vote;
}

static bool blames(const struct sim_blame *blame, const char *rule)
{
    return blame->rule != NULL && strcmp(blame->rule, rule) == 0;
}

/* --- the blamed step ------------------------------------------------------ */

static bool doubts_position(const struct sim_recorder *rec,
                            const struct rec_message *sent,
                            struct sim_text *text)
{
    if (sent == NULL || !sim_rules_is_misstated(rec, sent)) {
        return false;
    }

    const struct rec_record *made = sim_rec_get(rec, sent->made);
    struct sim_position said = sent->message.place;
    struct sim_phrase own =
        sim_rec_is_replication(&sent->message)
            ? sim_phrase(
                  "has %s",
                  sim_phrase_entry_at(rec->tree, made->tip, said.index).text)
            : sim_phrase_end(made->view.last);
    return report(text, SUMMARY ", and how it saves and loads the log",
                  "The %s of node %u names entry %" PRIu64 " of term %" PRIu64
                  ", but its log %s",
                  sim_message_kind_name(sent->message.kind), sent->from,
                  said.index, said.term, own.text);
}

/* Looks at the requests that the record's node has sent or got by then. */
static bool doubts_earlier_position(const struct sim_recorder *rec,
                                    uint32_t record, struct sim_text *text)
{
    uint32_t node = sim_rec_get(rec, record)->node;
    for (uint32_t i = sim_rec_sent_from(rec, record + 1); i-- > 0;) {
        const struct rec_message *sent = &rec->messages[i];
        if ((sent->from == node || sent->to == node) &&
            doubts_position(rec, sent, text)) {
            return true;
        }
    }
    return false;
}

static bool doubts_restore(const struct rec_record *r, struct sim_text *text)
{
    return r->rare->restored.index > r->view.last.index &&
           r->rare->snapshot.index == 0 &&
           report(text, "how it saves a leader's snapshot",
                  "Node %u restores a snapshot that it has not saved", r->node);
}

/* Compares the start that came before `record` with the disk. */
static bool doubts_start(const struct sim_recorder *rec, uint32_t record,
                         struct sim_text *text)
{
    const struct rec_record *first_step = NULL;
    const struct rec_record *start = sim_rec_get(rec, record);
    while (start->kind != REC_START) {
        first_step = start;
        start = sim_rec_get(rec, start->before);
    }

    /* Such a node loads its data by itself. */
    const struct sim_traits *traits = &rec->machines[start->node].traits;
    if (traits->owns_storage) {
        return false;
    }

    struct sim_position end = sim_log_tree_position(rec->tree, start->tip);
    if (!is_same_vote(start->view.hard_state, start->disk)) {
        return report(text, LOADING,
                      "Node %u starts with %s, but its disk has %s",
                      start->node, vote_text(start->view.hard_state).text,
                      vote_text(start->disk).text);
    }
    if (sim_position_compare(start->view.last, end) != 0) {
        return report(text, LOADING,
                      "Node %u starts with a log that %s, but the one on its "
                      "disk %s",
                      start->node, sim_phrase_end(start->view.last).text,
                      sim_phrase_end(end).text);
    }
    return first_step != NULL && !traits->exempt.skipped_entries &&
           first_step->rare->restored.index < start->view.snapshot.index &&
           report(text, LOADING,
                  "Node %u starts without restoring the snapshot on its disk",
                  start->node);
}

/* Compares the append_request that a follower is judged by with its sender. */
static bool doubts_request(const struct sim_recorder *rec, uint32_t record,
                           const struct sim_blame *blame, struct sim_text *text)
{
    const struct rec_message *sent = sim_rec_input(rec, record);
    if (sent == NULL || sent->message.kind != SIM_MESSAGE_APPEND_REQUEST) {
        return false;
    }
    const struct rec_record *leader = sim_rec_get(rec, sent->made);
    const struct rec_record *follower = sim_rec_get(rec, record);
    uint64_t end = sent->message.place.index + sent->message.n_entries;

    /* A follower cannot invent the leader's entries. */
    if (follower->tip != sim_rec_tip_before(rec, record) &&
        follower->view.last.index > end &&
        sim_log_tree_contains(rec->tree, leader->tip, follower->tip) &&
        blames(blame, "appends_what_is_sent")) {
        return report(text, SUMMARY,
                      "An append_request of node %u ends at index %" PRIu64
                      ", but its receiver gets entry %" PRIu64 " from it",
                      sent->from, end, follower->view.last.index);
    }

    uint64_t had = sim_rec_view_before(rec, sent->made).commit_index;
    return blames(blame, "commit_within_request") &&
           sent->message.commit_index < had &&
           sent->message.commit_index < end &&
           report(text, SUMMARY,
                  "An append_request of node %u has the commit index %" PRIu64
                  ", but that node shows %" PRIu64,
                  sent->from, sent->message.commit_index, had);
}

/* --- the first message of each kind --------------------------------------- */

/* An adapter translates all messages of a kind alike, so its mistake shows in
 * the first one. A difference that comes only later is the library's. */

static bool fits_role(enum sim_message_kind kind, enum sim_role role)
{
    return kind == SIM_MESSAGE_VOTE_REQUEST ? role == SIM_CANDIDATE
                                            : role == SIM_LEADER;
}

static bool doubts_sender(const struct sim_recorder *rec,
                          const struct rec_message *sent, struct sim_text *text)
{
    const struct sim_message *message = &sent->message;
    const struct sim_view *after = &sim_rec_get(rec, sent->made)->view;
    const struct sim_view before = sim_rec_view_before(rec, sent->made);
    const char *kind = sim_message_kind_name(message->kind);
    if (message->term != after->hard_state.term &&
        message->term != before.hard_state.term) {
        return report(text, SUMMARY ", and inspect()",
                      "The first %s of node %u has term %" PRIu64
                      ", but that node shows term %" PRIu64,
                      kind, sent->from, message->term, after->hard_state.term);
    }

    /* With one voter, a role is shown only when its vote is durable. */
    bool is_request = message->kind == SIM_MESSAGE_VOTE_REQUEST ||
                      sim_rec_is_replication(message);
    const struct sim_configuration *members =
        sim_rec_members_of(rec, sent->made);
    return is_request && members != NULL &&
           sim_set_count(&members->voters) > 1 &&
           !fits_role(message->kind, before.role) &&
           !fits_role(message->kind, after->role) &&
           report(text, SUMMARY ", and inspect()",
                  "Node %u sends its first %s, but shows the role %s",
                  sent->from, kind, sim_role_name(after->role));
}

static bool doubts_campaign(const struct sim_recorder *rec,
                            const struct rec_message *sent,
                            struct sim_text *text)
{
    struct sim_hard_state shown = sim_rec_get(rec, sent->made)->view.hard_state;
    struct sim_hard_state disk =
        sim_rec_disk(rec, sent->from, sent->left)->disk;
    if (sent->message.term != shown.term) {
        return report(text, SUMMARY ", and inspect()",
                      "Node %u asks for votes in term %" PRIu64
                      ", but shows %s",
                      sent->from, sent->message.term, vote_text(shown).text);
    }
    return !is_same_vote(shown, disk) &&
           report(
               text, "how it saves a vote, and inspect()",
               "In the first election, node %u shows %s, but its disk has %s",
               sent->from, vote_text(shown).text, vote_text(disk).text);
}

static bool doubts_vote(const struct sim_recorder *rec,
                        const struct rec_message *sent, struct sim_text *text)
{
    struct sim_hard_state shown = sim_rec_get(rec, sent->made)->view.hard_state;
    bool has_voted = shown.vote == sent->to;
    bool is_new =
        !is_same_vote(shown, sim_rec_view_before(rec, sent->made).hard_state);
    return (sent->message.granted ? !has_voted : has_voted && is_new) &&
           report(text, SUMMARY ", and inspect()",
                  "The first vote_response of node %u %s node %u the vote, but "
                  "its sender shows %s",
                  sent->from, sent->message.granted ? "grants" : "refuses",
                  sent->to, vote_text(shown).text);
}

static bool doubts_acknowledgement(const struct sim_recorder *rec,
                                   const struct rec_message *sent,
                                   struct sim_text *text)
{
    const struct rec_record *made = sim_rec_get(rec, sent->made);
    uint64_t match = sent->message.match_index;
    uint64_t end = made->view.last.index;
    bool appends = end > sim_rec_view_before(rec, sent->made).last.index;
    return (match > end || (appends && match < end)) &&
           report(text, SUMMARY ", and how it saves entries",
                  "The first append_response of node %u acknowledges index "
                  "%" PRIu64 ", but its saved log %s",
                  sent->from, match, sim_phrase_end(made->view.last).text);
}

static bool doubts_message(const struct sim_recorder *rec,
                           const struct rec_message *sent,
                           struct sim_text *text)
{
    bool has_left = sent->left_us != SIM_NEVER;
    enum sim_message_kind kind = sent->message.kind;
    return doubts_sender(rec, sent, text) ||
           (kind == SIM_MESSAGE_VOTE_REQUEST && has_left &&
            doubts_campaign(rec, sent, text)) ||
           (kind == SIM_MESSAGE_VOTE_RESPONSE &&
            doubts_vote(rec, sent, text)) ||
           (kind == SIM_MESSAGE_APPEND_RESPONSE &&
            doubts_acknowledgement(rec, sent, text));
}

static bool doubts_first_messages(const struct sim_recorder *rec,
                                  struct sim_text *text)
{
    bool is_awaited[SIM_MESSAGE_KIND_COUNT] = {
        [SIM_MESSAGE_VOTE_REQUEST] = true,
        [SIM_MESSAGE_VOTE_RESPONSE] = true,
        [SIM_MESSAGE_APPEND_REQUEST] = true,
        [SIM_MESSAGE_APPEND_RESPONSE] = true,
        [SIM_MESSAGE_INSTALL_REQUEST] = true};
    for (size_t i = 0; i < rec->n_messages; i++) {
        const struct rec_message *sent = &rec->messages[i];
        if (is_awaited[sent->message.kind] && doubts_message(rec, sent, text)) {
            return true;
        }

        /* A rejection has no index to compare. */
        if (sent->message.granted ||
            sent->message.kind != SIM_MESSAGE_APPEND_RESPONSE) {
            is_awaited[sent->message.kind] = false;
        }
    }
    return false;
}

/* --- the whole ------------------------------------------------------------ */

/* Returns whether the node is behind the functions of a shared object. If its
 * messages leave late, they need not fit the state of their step. */
static bool has_plain_adapter(const struct sim_recorder *rec, uint32_t node)
{
    const struct sim_traits *traits = &rec->machines[node].traits;
    return !traits->lacks_adapter && !traits->exempt.late_outputs;
}

void sim_why_doubt(const struct sim_recorder *rec,
                   const struct sim_why_story *story, struct sim_blame *blame)
{
    struct sim_text text = sim_text_in(blame->doubt, sizeof blame->doubt);
    if (blame->node == SIM_NONE) {
        for (size_t i = 0; i < rec->n_messages && text.size == 0; i++) {
            doubts_position(rec, &rec->messages[i], &text);
        }
        if (text.size == 0 && rec->n_messages > 0 &&
            has_plain_adapter(rec, rec->messages[0].from)) {
            doubts_first_messages(rec, &text);
        }
        return;
    }

    const struct rec_message *sent = NULL;
    uint32_t record = rec->latest[blame->node];
    if (blame->rule != NULL) {
        const struct sim_why_line *line = &story->breach;
        record = line->record;
        if (line->message != NULL) {
            sent = &rec->messages[line->number];
            record = sent->made;
        }
    }
    if (doubts_start(rec, record, &text) || doubts_position(rec, sent, &text) ||
        doubts_earlier_position(rec, record, &text)) {
        return;
    }

    if (has_plain_adapter(rec, blame->node) &&
        !doubts_request(rec, record, blame, &text) &&
        !doubts_restore(sim_rec_get(rec, record), &text)) {
        doubts_first_messages(rec, &text);
    }
}
