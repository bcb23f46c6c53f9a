/* Changes of a log, and of the members by it, that the paper forbids. */
#include <inttypes.h>
#include <string.h>

#include "sim/rules/rules.h"

/* --- by a leader's request ------------------------------------------------ */

/* A request of the node's own term, and its log as the request would have it.
 */
struct request {
    struct sim_position prev;
    uint64_t end;     /* the last index that it covers */
    sim_tip expected; /* the sender's log up to there */
    sim_tip before, after;
};

/* False if the step is not about one that is of its term. */
static bool find_request(const struct sim_recorder *rec, uint32_t record,
                         struct request *request)
{
    const struct rec_message *sent = rec__input(rec, record);
    const struct rec_record *r = rec__get(rec, record);
    if (sent == NULL || sent->message.kind != SIM_MESSAGE_APPEND_REQUEST ||
        sent->message.term != r->view.hard_state.term ||
        r->view.role != SIM_FOLLOWER || why__is_misplaced(rec, sent)) {
        return false;
    }
    *request = (struct request){
        .prev = sent->message.place,
        .end = sent->message.place.index + sent->message.n_entries,
        .before = rec__tip_before(rec, record),
        .after = r->tip,
    };
    request->expected = sim_log_tree_ancestor(
        rec->tree, rec__get(rec, sent->made)->tip, request->end);
    return request->expected != SIM_NO_TIP;
}

static bool has_previous(const struct sim_recorder *rec,
                         const struct request *request)
{
    sim_tip own =
        sim_log_tree_ancestor(rec->tree, request->before, request->prev.index);
    return own != SIM_NO_TIP &&
           sim_log_tree_position(rec->tree, own).term == request->prev.term;
}

/* Whether the log before and what was sent differ where both have an entry. */
static bool conflicts(const struct sim_recorder *rec,
                      const struct request *request)
{
    uint64_t end = sim_log_tree_position(rec->tree, request->before).index;
    end = request->end < end ? request->end : end;
    return sim_log_tree_ancestor(rec->tree, request->before, end) !=
           sim_log_tree_ancestor(rec->tree, request->expected, end);
}

/* The first index at which the log after is not as the request would have it.
 */
static uint64_t first_difference(const struct sim_recorder *rec,
                                 const struct request *request)
{
    uint64_t index = request->end;
    while (index > 1 &&
           sim_log_tree_ancestor(rec->tree, request->after, index - 1) !=
               sim_log_tree_ancestor(rec->tree, request->expected, index - 1)) {
        index--;
    }
    return index;
}

/* What the leader has at the first difference; what the node kept before what
 * it got, if it is that. */
static void add_difference(const struct sim_recorder *rec,
                           const struct request *request, struct sim_text *text)
{
    uint64_t index = first_difference(rec, request);
    sim_tip own = sim_log_tree_ancestor(rec->tree, request->after, index);
    sim_tip other = sim_log_tree_ancestor(rec->tree, request->expected, index);
    bool alike =
        own != SIM_NO_TIP &&
        sim_position_compare(sim_log_tree_position(rec->tree, own),
                             sim_log_tree_position(rec->tree, other)) == 0;
    if (index < request->end) {
        sim_text_add(text, "it keeps ");
        rec__add_entry_at(text, rec, request->after, index);
        sim_text_add(text, " where ");
    }
    sim_text_add(text, "the leader has %s", alike ? "another " : "");
    rec__add_entry_at(text, rec, request->expected, index);
}

/* Whether the last entries of two logs are the same, whatever is before them.
 */
static bool are_alike(const struct sim_recorder *rec, sim_tip a, sim_tip b,
                      uint64_t n)
{
    for (uint64_t i = 0; i < n; i++) {
        if (a == SIM_ROOT || b == SIM_ROOT) {
            return false;
        }
        struct sim_entry one = sim_log_tree_entry(rec->tree, a);
        struct sim_entry other = sim_log_tree_entry(rec->tree, b);
        if (one.term != other.term || one.kind != other.kind ||
            one.size != other.size || one.omitted || other.omitted ||
            (one.size > 0 && memcmp(one.data, other.data, one.size) != 0)) {
            return false;
        }
        a = sim_log_tree_parent(rec->tree, a);
        b = sim_log_tree_parent(rec->tree, b);
    }
    return true;
}

bool why__is_misplaced(const struct sim_recorder *rec,
                       const struct rec_message *sent)
{
    const struct sim_message *message = &sent->message;
    if (message->kind != SIM_MESSAGE_APPEND_REQUEST ||
        message->n_entries == 0 || sent->arrived == REC_NONE) {
        return false;
    }
    sim_tip source = rec__get(rec, sent->made)->tip;
    sim_tip before = rec__tip_before(rec, sent->arrived);
    sim_tip after = rec__get(rec, sent->arrived)->tip;
    uint64_t end = message->place.index + message->n_entries;
    uint64_t kept = message->place.index;
    if (before == after ||
        sim_log_tree_position(rec->tree, after).index != end ||
        sim_log_tree_contains(rec->tree, source, after)) {
        return false;
    }
    while (kept < end &&
           sim_log_tree_ancestor(rec->tree, after, kept + 1) ==
               sim_log_tree_ancestor(rec->tree, before, kept + 1)) {
        kept++;
    }
    for (; kept < end && source != SIM_ROOT;
         source = sim_log_tree_parent(rec->tree, source)) {
        if (are_alike(rec, source, after, end - kept)) {
            return sim_log_tree_position(rec->tree, source).index != end;
        }
    }
    return false;
}

static enum why_rule of_changed_log(const struct sim_recorder *rec,
                                    const struct request *request,
                                    struct sim_text *text)
{
    if (!has_previous(rec, request)) {
        sim_text_add(text, ", though the request follows ");
        rec__add_place(text, request->prev);
        sim_text_add(text, ", where its own log had ");
        rec__add_entry_at(text, rec, request->before, request->prev.index);
        return WHY_CONSISTENCY_CHECK;
    }
    if (!sim_log_tree_contains(rec->tree, request->after, request->expected)) {
        sim_text_add(text, ", though ");
        add_difference(rec, request, text);
        return WHY_CONFLICT_IS_DELETED;
    }
    uint64_t last = sim_log_tree_position(rec->tree, request->after).index;
    if (last > request->end &&
        last > sim_log_tree_position(rec->tree, request->before).index) {
        sim_text_add(text,
                     ", though the request has entries up to %" PRIu64 " only",
                     request->end);
        return WHY_APPENDS_WHAT_IS_SENT;
    }
    if (!sim_log_tree_contains(rec->tree, request->after, request->before) &&
        !conflicts(rec, request)) {
        sim_text_add(text, ", though none of them conflicted with the request");
        return WHY_NO_MATCH_IS_DELETED;
    }
    return WHY_KEEPS_RULES;
}

/* The log stays as it is: an answer that it matches has to be right. */
static enum why_rule of_same_log(const struct sim_recorder *rec,
                                 uint32_t record, const struct request *request,
                                 struct sim_text *text)
{
    for (uint32_t i = rec__sent_from(rec, record);
         i < rec->n_messages && rec->messages[i].made == record; i++) {
        const struct sim_message *answer = &rec->messages[i].message;
        if (answer->kind != SIM_MESSAGE_APPEND_RESPONSE || !answer->granted) {
            continue;
        }
        if (!has_previous(rec, request)) {
            sim_text_add(text, ", and reports a matching log, though it has ");
            rec__add_entry_at(text, rec, request->before, request->prev.index);
            sim_text_add(text, " where the leader has ");
            rec__add_place(text, request->prev);
            return WHY_CONSISTENCY_CHECK;
        }
        if (!sim_log_tree_contains(rec->tree, request->after,
                                   request->expected)) {
            uint64_t index = first_difference(rec, request);
            sim_text_add(text, ", and reports a matching log, though it has ");
            rec__add_entry_at(text, rec, request->after, index);
            sim_text_add(text, " where the leader has ");
            rec__add_entry_at(text, rec, request->expected, index);
            return WHY_CONFLICT_IS_DELETED;
        }
    }
    return WHY_KEEPS_RULES;
}

/* --- by itself ------------------------------------------------------------ */

static enum why_rule of_leader(const struct sim_recorder *rec, uint32_t record,
                               struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    struct sim_view before = rec__view_before(rec, record);
    if (before.role == SIM_LEADER && r->view.role == SIM_LEADER &&
        before.hard_state.term == r->view.hard_state.term &&
        !sim_log_tree_contains(rec->tree, r->tip,
                               rec__tip_before(rec, record))) {
        sim_text_add(text, ", though it is the leader");
        return WHY_LEADER_APPENDS;
    }
    return WHY_KEEPS_RULES;
}

/* What the node holds committed is in its log from then on. */
static enum why_rule of_committed(const struct sim_recorder *rec,
                                  uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    if (r->before == REC_NONE) {
        return WHY_KEEPS_RULES;
    }
    sim_tip held = rec__commit_tip(rec, r->before);
    if (rec__view_before(rec, record).commit_index == 0 ||
        sim_log_tree_contains(rec->tree, r->tip, held)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", though ");
    rec__add_place(text, sim_log_tree_position(rec->tree, held));
    sim_text_add(text, " was already committed");
    return WHY_COMMITTED_STAYS;
}

/* The entry that made the voters what they are in the configuration `entry`, or
 * one that is committed up to `commit_index`. */
static sim_tip last_change(const struct sim_recorder *rec, sim_tip entry,
                           uint64_t commit_index)
{
    while (sim_log_tree_position(rec->tree, entry).index > commit_index) {
        sim_tip former = sim_log_tree_configuration(
            rec->tree, sim_log_tree_parent(rec->tree, entry));
        const struct sim_configuration *from = rec__members(rec, former);
        const struct sim_configuration *to = rec__members(rec, entry);
        if (from == NULL || to == NULL ||
            !sim_configuration_same_voters(from, to)) {
            break;
        }
        entry = former;
    }
    return entry;
}

static enum why_rule of_change(const struct sim_recorder *rec, uint32_t record,
                               struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    sim_tip latest = sim_log_tree_configuration(rec->tree, r->tip);
    sim_tip before =
        sim_log_tree_configuration(rec->tree, rec__tip_before(rec, record));
    if (r->view.role != SIM_LEADER || latest == before || latest == SIM_ROOT) {
        return WHY_KEEPS_RULES;
    }
    sim_tip former = sim_log_tree_configuration(
        rec->tree, sim_log_tree_parent(rec->tree, latest));
    const struct sim_configuration *from = rec__members(rec, former);
    const struct sim_configuration *to = rec__members(rec, latest);
    if (from != NULL && to != NULL && sim_configuration_same_voters(from, to)) {
        return WHY_KEEPS_RULES; /* learners decide nothing */
    }
    const char *wrong =
        from == NULL || to == NULL ? NULL : sim_configuration_misstep(from, to);
    if (wrong != NULL) {
        sim_text_add(text, ", though the previous members are ");
        rec__add_members(text, from);
        sim_text_add(text, ": %s", wrong);
        return WHY_CHANGE_BY_MAJORITIES;
    }
    struct sim_position place = sim_log_tree_position(
        rec->tree, last_change(rec, former, r->view.commit_index));
    if (place.index > r->view.commit_index) {
        sim_text_add(text, ", though the previous change, ");
        rec__add_place(text, place);
        sim_text_add(text, ", is not committed (commit index %" PRIu64 ")",
                     r->view.commit_index);
        return WHY_CHANGES_ONE_BY_ONE;
    }
    struct sim_position committed =
        sim_log_tree_position(rec->tree, rec__commit_tip(rec, record));
    if (committed.term != r->view.hard_state.term) {
        sim_text_add(text, ", though its last committed entry is ");
        rec__add_place(text, committed);
        return WHY_CHANGE_AFTER_OWN_ENTRY;
    }
    return WHY_KEEPS_RULES;
}

static void add_members_place(struct sim_text *text, struct sim_position place)
{
    if (place.index == 0) {
        sim_text_add(text, "the start");
    } else {
        rec__add_place(text, place);
    }
}

static enum why_rule of_members(const struct sim_recorder *rec, uint32_t record,
                                struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    struct sim_position shown = r->view.configuration;
    struct sim_position latest = sim_log_tree_position(
        rec->tree, sim_log_tree_configuration(rec->tree, r->tip));
    if (sim_position_compare(shown, latest) == 0) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", and uses the configuration of ");
    add_members_place(text, shown);
    sim_text_add(text, ", though the latest one in its log is that of ");
    add_members_place(text, latest);
    return WHY_LATEST_MEMBERS;
}

enum why_rule why__breach_of_end(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    struct sim_position end = sim_log_tree_position(rec->tree, r->tip);
    bool collects =
        r->view.role == SIM_LEADER && r->view.last.index > end.index;
    if (collects || sim_position_compare(r->view.last, end) == 0 ||
        (rec->refused && r->step == rec->step)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", and shows ");
    rec__add_place(text, r->view.last);
    sim_text_add(text, " as its last entry, though the last one it wrote is ");
    rec__add_place(text, end);
    return WHY_LOG_AS_WRITTEN;
}

enum why_rule why__breach_of_log(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text)
{
    struct request request;
    enum why_rule rule = of_leader(rec, record, text);
    if (rule == WHY_KEEPS_RULES && find_request(rec, record, &request)) {
        rule = request.before != request.after
                   ? of_changed_log(rec, &request, text)
                   : of_same_log(rec, record, &request, text);
    }
    if (rule == WHY_KEEPS_RULES) {
        rule = of_committed(rec, record, text);
    }
    if (rule == WHY_KEEPS_RULES) {
        rule = of_change(rec, record, text);
    }
    return rule == WHY_KEEPS_RULES ? of_members(rec, record, text) : rule;
}
