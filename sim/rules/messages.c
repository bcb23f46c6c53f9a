/* Messages that leave with a promise that the paper forbids. */
#include <inttypes.h>

#include "sim/rules/rules.h"

static void add_disk(struct sim_text *text, const struct rec_record *disk)
{
    if (disk->disk.vote == SIM_NONE) {
        sim_text_add(text, "term %" PRIu64 " and no vote", disk->disk.term);
    } else {
        sim_text_add(text, "term %" PRIu64 " and a vote for %" PRIu32,
                     disk->disk.term, disk->disk.vote);
    }
}

/* A vote that leaves in a later term is of the one in which it was given. */
static enum why_rule of_vote(const struct sim_recorder *rec,
                             const struct rec_message *sent,
                             const struct rec_record *disk, uint32_t candidate,
                             struct sim_text *text)
{
    uint64_t term = sent->message.term;
    bool is_late = disk->disk.term > term &&
                   (rec__get(rec, sent->made)->view.hard_state.term == term ||
                    rec__assumes(rec, sent->from, SIM_ASSUMES_LATE_MESSAGES));
    if (is_late || (disk->disk.term == term && disk->disk.vote == candidate)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", though its disk has ");
    add_disk(text, disk);
    return disk->disk.term == term && disk->disk.vote != SIM_NONE
               ? WHY_ONE_VOTE
               : WHY_DURABLE_FIRST;
}

static bool has_led(const struct sim_recorder *rec, uint32_t record,
                    uint64_t term)
{
    const struct sim_view *view = &rec__get(rec, record)->view;
    return view->role == SIM_LEADER && view->hard_state.term == term;
}

static enum why_rule of_match(const struct sim_recorder *rec,
                              const struct rec_message *sent,
                              const struct rec_record *disk,
                              struct sim_text *text)
{
    sim_tip tip = rec__get(rec, sent->made)->tip;
    uint64_t match = sent->message.match_index;
    sim_tip entry = sim_log_tree_ancestor(rec->tree, tip, match);
    if (entry == SIM_NO_TIP ||
        !sim_log_tree_contains(rec->tree, disk->tip, entry)) {
        sim_text_add(text, ", though its disk has ");
        rec__add_entry_at(text, rec, disk->tip, match);
        return WHY_DURABLE_FIRST;
    }
    uint32_t at = rec__at(rec, sent->to, sent->left);
    if (at == REC_NONE || !has_led(rec, at, sent->message.term) ||
        sim_log_tree_contains(rec->tree, rec__get(rec, at)->tip, entry)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", though it has ");
    rec__add_entry_at(text, rec, tip, match);
    sim_text_add(text, " where the leader has ");
    rec__add_entry_at(text, rec, rec__get(rec, at)->tip, match);
    return WHY_ACKNOWLEDGES_MATCH;
}

/* The target's acknowledgements are what the leader can know. One that was
 * removed may be in a hurry: there the committed entries are enough. */
static enum why_rule of_transfer(const struct sim_recorder *rec,
                                 const struct rec_message *sent,
                                 struct sim_text *text)
{
    const struct rec_record *made = rec__get(rec, sent->made);
    struct sim_position last =
        made->view.role == SIM_LEADER
            ? made->view.last
            : sim_log_tree_position(rec->tree,
                                    rec__commit_tip(rec, sent->made));
    struct sim_set has = rec__acknowledged(rec, sent->made, last.index);
    if (last.index == 0 || sim_set_has(&has, sent->to)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", which has not acknowledged ");
    rec__add_place(text, last);
    sim_text_add(text, ", the last entry in this log");
    return WHY_TRANSFER_TO_COMPLETE_LOG;
}

static enum why_rule of_term(const struct rec_message *sent,
                             const struct rec_record *disk,
                             struct sim_text *text)
{
    if (disk->disk.term >= sent->message.term) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", though its disk has ");
    add_disk(text, disk);
    return WHY_DURABLE_FIRST;
}

static enum why_rule of_response(const struct sim_recorder *rec,
                                 const struct rec_message *sent,
                                 const struct rec_record *disk,
                                 struct sim_text *text)
{
    if (!sent->message.granted) {
        return WHY_KEEPS_RULES; /* it promises nothing */
    }
    enum why_rule rule = of_term(sent, disk, text);
    bool is_late = rec__assumes(rec, sent->from, SIM_ASSUMES_LATE_MESSAGES);
    return rule == WHY_KEEPS_RULES && sent->message.match_index > 0 &&
                   !is_late /* or a later leader may have replaced it since */
               ? of_match(rec, sent, disk, text)
               : rule;
}

/* Whether the disk of a voter that stores commands has the entry. */
static bool has_full_copy(const struct sim_recorder *rec, uint32_t record,
                          const struct sim_configuration *members,
                          sim_tip entry)
{
    struct sim_set voters =
        sim_set_union(&members->voters, &members->old_voters);
    voters = sim_set_without(&voters, &members->witnesses);
    for (uint32_t node = 1; node <= rec->n; node++) {
        const struct rec_record *disk = rec__disk(rec, node, record);
        if (sim_set_has(&voters, node) && disk != NULL &&
            sim_log_tree_contains(rec->tree, disk->tip, entry)) {
            return true;
        }
    }
    return false;
}

static enum why_rule of_witness(const struct sim_recorder *rec,
                                const struct rec_message *sent,
                                struct sim_text *text)
{
    sim_tip last = sim_log_tree_ancestor(
        rec->tree, rec__get(rec, sent->made)->tip,
        sent->message.place.index + sent->message.n_entries);
    const struct sim_configuration *members =
        last == SIM_NO_TIP ? NULL : rec__members(rec, last);
    if (sent->message.n_entries == 0 || members == NULL ||
        !sim_set_has(&members->witnesses, sent->to) ||
        has_full_copy(rec, sent->made, members, last)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", a witness, though no voter with the whole log has ");
    rec__add_place(text, sim_log_tree_position(rec->tree, last));
    sim_text_add(text, " on its disk");
    return WHY_WITNESS_FOLLOWS;
}

/* The step in which the leader got the question, which is when it looks at what
 * is committed. */
static uint32_t asked_by(const struct sim_recorder *rec,
                         const struct rec_message *answer)
{
    for (uint32_t at = answer->made; at != REC_NONE;
         at = rec__get(rec, at)->before) {
        const struct rec_message *sent = rec__input(rec, at);
        if (sent != NULL && sent->from == answer->to &&
            sent->message.kind == SIM_MESSAGE_READ_REQUEST) {
            return at;
        }
    }
    return answer->made;
}

/* A leader may confirm a read before it has committed anything in its term if
 * the other server waits for that. */
static enum why_rule of_allowance(const struct sim_recorder *rec,
                                  const struct rec_message *sent,
                                  struct sim_text *text)
{
    uint64_t term = sent->message.term;
    if (!sent->message.granted || sent->arrived == REC_NONE ||
        !has_led(rec, sent->made, term)) {
        return WHY_KEEPS_RULES;
    }
    struct sim_position committed = sim_log_tree_position(
        rec->tree, rec__commit_tip(rec, asked_by(rec, sent)));
    const struct rec_record *answer = rec__get(rec, sent->arrived);
    sim_tip applied = sim_log_tree_ancestor(rec->tree, answer->tip,
                                            answer->view.last_applied);
    if (committed.term == term || answer->n_ready == 0 ||
        applied == SIM_NO_TIP ||
        sim_log_tree_position(rec->tree, applied).term >= term) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text,
                 ", though the last entry that it had committed when it was "
                 "asked is ");
    rec__add_place(text, committed);
    return WHY_READ_AFTER_OWN_ENTRY;
}

static enum why_rule of_entries(const struct sim_recorder *rec,
                                const struct rec_message *sent,
                                const struct rec_record *disk,
                                struct sim_text *text)
{
    if (why__is_misplaced(rec, sent)) {
        sim_text_add(text, ", though its own log has them elsewhere");
        return WHY_NAMES_PREVIOUS;
    }
    enum why_rule rule = of_witness(rec, sent, text);
    return rule == WHY_KEEPS_RULES ? of_term(sent, disk, text) : rule;
}

static enum why_rule of_message(const struct sim_recorder *rec, uint32_t number,
                                struct sim_text *text)
{
    const struct rec_message *sent = &rec->messages[number];
    const struct sim_message *message = &sent->message;
    const struct rec_record *disk = NULL;
    if (sent->left_us != SIM_NEVER) {
        disk = rec__disk(rec, sent->from, sent->left);
    }
    if (disk == NULL) {
        return WHY_KEEPS_RULES;
    }
    switch (message->kind) {
    case SIM_MESSAGE_VOTE_REQUEST:
        return of_vote(rec, sent, disk, sent->from, text);
    case SIM_MESSAGE_VOTE_RESPONSE:
        return message->granted ? of_vote(rec, sent, disk, sent->to, text)
                                : WHY_KEEPS_RULES;
    case SIM_MESSAGE_APPEND_RESPONSE:
    case SIM_MESSAGE_INSTALL_RESPONSE:
        return of_response(rec, sent, disk, text);
    case SIM_MESSAGE_TIMEOUT_NOW:
        return of_transfer(rec, sent, text);
    case SIM_MESSAGE_APPEND_REQUEST:
        return of_entries(rec, sent, disk, text);
    case SIM_MESSAGE_INSTALL_REQUEST:
    case SIM_MESSAGE_READ_REQUEST:
        return of_term(sent, disk, text);
    case SIM_MESSAGE_READ_RESPONSE: {
        enum why_rule rule = of_allowance(rec, sent, text);
        return rule == WHY_KEEPS_RULES ? of_term(sent, disk, text) : rule;
    }
    case SIM_MESSAGE_OTHER:
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
    case SIM_MESSAGE_KIND_COUNT:
        break;
    }
    return WHY_KEEPS_RULES;
}

/* What follows from a step that is wrong is no fault of its own. */
enum why_rule why__breach_of_message(const struct sim_recorder *rec,
                                     uint32_t number, struct sim_text *text)
{
    char room[RULES_TEXT_SIZE];
    struct sim_text of_step = sim_text_in(room, sizeof room);
    size_t used = text->size;
    enum why_rule rule = of_message(rec, number, text);
    if (rule != WHY_KEEPS_RULES &&
        why__breach_of_step(rec, rec->messages[number].made, &of_step) !=
            WHY_KEEPS_RULES) {
        text->size = used;
        text->bytes[used] = '\0';
        return WHY_KEEPS_RULES;
    }
    return rule;
}
