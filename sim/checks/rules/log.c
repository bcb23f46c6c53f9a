/* Checks Raft's rules on changes of logs and of members in a recorded run. A
 * check in `rules` returns true, and reports why, if its rule is broken. */
#include <inttypes.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/checks/rules/internal.h"
#include "sim/checks/safety/evidence.h"
#include "sim/configuration.h"
#include "sim/node.h"

/* --- by a leader's request ----------------------------------------------- */

/* Returns whether the last `n` entries of two logs are the same. */
static bool have_same_suffix(const struct sim_recorder *rec, sim_tip a,
                             sim_tip b, uint64_t n)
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

bool rules__is_misplaced(const struct sim_recorder *rec,
                         const struct rec_message *sent)
{
    const struct sim_message *message = &sent->message;
    if (message->kind != SIM_MESSAGE_APPEND_REQUEST ||
        message->n_entries == 0 || sent->arrived == REC_NONE) {
        return false;
    }
    sim_tip source = sim_rec_get(rec, sent->made)->tip;
    sim_tip before = sim_rec_tip_before(rec, sent->arrived);
    sim_tip after = sim_rec_get(rec, sent->arrived)->tip;
    uint64_t end = message->place.index + message->n_entries;
    if (before == after ||
        sim_log_tree_position(rec->tree, after).index != end ||
        sim_log_tree_contains(rec->tree, source, after)) {
        return false;
    }
    uint64_t kept = sim_log_tree_common(rec->tree, before, after);
    kept = kept > message->place.index ? kept : message->place.index;
    for (; kept < end && source != SIM_ROOT;
         source = sim_log_tree_parent(rec->tree, source)) {
        if (have_same_suffix(rec, source, after, end - kept)) {
            return sim_log_tree_position(rec->tree, source).index != end;
        }
    }
    return false;
}

struct rule_request rules__find_request(const struct rule_step *s)
{
    const struct rec_message *sent = s->input;
    if (!rules__receives(s, SIM_MESSAGE_APPEND_REQUEST) ||
        !sim_rec_has_role(s->after, SIM_FOLLOWER, sent->message.term) ||
        rules__is_misplaced(s->rec, sent)) {
        return (struct rule_request){.expected = SIM_NO_TIP};
    }
    uint64_t end = sent->message.place.index + sent->message.n_entries;
    sim_tip source = sim_rec_get(s->rec, sent->made)->tip;
    return (struct rule_request){
        sent->message.place, end,
        sim_log_tree_ancestor(s->rec->tree, source, end)};
}

static bool changes_log(const struct rule_step *s)
{
    return s->r->tip != s->tip_before;
}

/* Returns whether the follower deletes the entry that fails the consistency
 * check, and all after it. It may, because that entry is not the leader's. */
static bool drops_previous(const struct rule_step *s)
{
    return !sim_rec_has_entry(s->rec, s->tip_before, s->request.prev) &&
           sim_log_tree_contains(s->rec->tree, s->tip_before, s->r->tip) &&
           sim_log_tree_position(s->rec->tree, s->r->tip).index + 1 ==
               s->request.prev.index;
}

/* Returns whether the step changes the log, and no earlier message can have
 * asked for that. */
static bool changes_log_for_request(const struct rule_step *s)
{
    return changes_log(s) && !rules__may_store_earlier(s);
}

static void report_false_match(const struct rule_step *s, uint64_t index)
{
    sim_text_add(
        s->how,
        ", and reports a matching log, though it has %s where the leader has ",
        sim_phrase_entry_at(s->rec->tree, s->r->tip, index).text);
}

static bool skips_consistency_check(const struct rule_step *s)
{
    struct sim_position prev = s->request.prev;
    if (s->request.expected == SIM_NO_TIP ||
        sim_rec_has_entry(s->rec, s->tip_before, prev)) {
        return false;
    }
    bool stores = !drops_previous(s) && changes_log_for_request(s);
    bool reports_match = !sim_rec_has_entry(s->rec, s->r->tip, prev) &&
                         rules__acknowledges(s, prev.index);
    if (!stores && !reports_match) {
        return false;
    }
    sim_show_entry_at(s->evidence, "its log had", s->rec->tree, s->tip_before,
                      prev.index);
    sim_show_entry(s->evidence, "the request follows", prev);
    if (!rules__grants(s, SIM_MESSAGE_APPEND_RESPONSE) &&
        sim_log_tree_contains(s->rec->tree, s->tip_before, s->r->tip)) {
        sim_show_headline(
            s->evidence,
            "Node %u deletes entries for a request that does not fit its log",
            s->r->node);
    }
    if (stores) {
        sim_text_add(
            s->how, ", though the request follows %s, where its own log had %s",
            sim_phrase_entry(prev).text,
            sim_phrase_entry_at(s->rec->tree, s->tip_before, prev.index).text);
    } else {
        report_false_match(s, prev.index);
        sim_text_add(s->how, "%s", sim_phrase_entry(prev).text);
    }
    return true;
}

static bool keeps_conflict(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    sim_tip expected = s->request.expected;
    if (expected == SIM_NO_TIP ||
        sim_log_tree_contains(rec->tree, s->r->tip, expected)) {
        return false;
    }
    uint64_t index = sim_log_tree_common(rec->tree, s->r->tip, expected) + 1;
    /* A node that lags may be in the middle of the request. */
    bool stores = changes_log(s) && !drops_previous(s) && !rules__may_lag(s);
    if (!stores && !rules__acknowledges(s, index)) {
        return false;
    }
    sim_show_entry_at(s->evidence, "its log has", rec->tree, s->r->tip, index);
    sim_show_entry_at(s->evidence, "the leader has", rec->tree, expected,
                      index);
    if (stores) {
        sim_tip other = sim_log_tree_ancestor(rec->tree, expected, index);
        bool alike = sim_rec_has_entry(rec, s->r->tip,
                                       sim_log_tree_position(rec->tree, other));
        sim_text_put(s->how, ", though ");
        if (index < s->request.end) {
            sim_text_add(s->how, "it keeps %s where ",
                         sim_phrase_entry_at(rec->tree, s->r->tip, index).text);
        }
        sim_text_add(s->how, "the leader has %s", alike ? "another " : "");
    } else {
        report_false_match(s, index);
    }
    return rules__report(s->how, "%s",
                         sim_phrase_entry_at(rec->tree, expected, index).text);
}

static bool appends_beyond_request(const struct rule_step *s)
{
    if (s->request.expected == SIM_NO_TIP || !changes_log(s)) {
        return false;
    }
    uint64_t last = sim_log_tree_position(s->rec->tree, s->r->tip).index;
    return last > s->request.end &&
           last > sim_log_tree_position(s->rec->tree, s->tip_before).index &&
           changes_log_for_request(s) &&
           rules__report(s->how,
                         ", though the request has entries up to %" PRIu64
                         " only",
                         s->request.end) &&
           sim_show_index(s->evidence, "it appends up to", last) &&
           sim_show_index(s->evidence, "the request ends at", s->request.end);
}

static bool undoes_failed_write(const struct rule_step *s)
{
    return s->r->exempt.failed_write &&
           sim_log_tree_contains(s->rec->tree, s->tip_before, s->r->tip);
}

/* Returns whether entries are deleted though none conflicts with a request. */
static bool deletes_match(const struct rule_step *s)
{
    const struct sim_log_tree *tree = s->rec->tree;
    if (s->request.expected == SIM_NO_TIP ||
        sim_log_tree_contains(tree, s->r->tip, s->tip_before)) {
        return false;
    }
    uint64_t end = sim_log_tree_position(tree, s->tip_before).index;
    end = s->request.end < end ? s->request.end : end;
    return sim_log_tree_ancestor(tree, s->tip_before, end) ==
               sim_log_tree_ancestor(tree, s->request.expected, end) &&
           changes_log_for_request(s) &&
           rules__report(s->how,
                         ", though none of them conflicted with the request") &&
           sim_show_tip(s->evidence, "it deletes up to", tree, s->tip_before) &&
           sim_show_tip(s->evidence, "the request ends with", tree,
                        s->request.expected) &&
           sim_show_text(s->evidence, "in conflict", "no entry");
}

/* --- by itself ----------------------------------------------------------- */

static bool leader_deletes(const struct rule_step *s)
{
    return changes_log(s) && s->after->role == SIM_LEADER &&
           sim_rec_has_role(s->before, SIM_LEADER, s->after->hard_state.term) &&
           !sim_log_tree_contains(s->rec->tree, s->r->tip, s->tip_before) &&
           rules__report(s->how, ", though it is the leader") &&
           sim_show_tip(s->evidence, "its log ends with", s->rec->tree,
                        s->r->tip) &&
           sim_show_tip(s->evidence, "it ended with", s->rec->tree,
                        s->tip_before);
}

static bool deletes_committed(const struct rule_step *s)
{
    if (!changes_log(s) || s->before->commit_index == 0) {
        return false;
    }
    sim_tip committed = sim_rec_commit_tip(s->rec, s->r->before);
    if (sim_log_tree_contains(s->rec->tree, s->r->tip, committed)) {
        return false;
    }
    return rules__report(
               s->how, ", though %s was already committed",
               sim_phrase_entry(sim_log_tree_position(s->rec->tree, committed))
                   .text) &&
           sim_show_tip(s->evidence, "it deletes", s->rec->tree, committed) &&
           sim_show_index(s->evidence, "its commit index",
                          s->before->commit_index);
}

/* --- members ------------------------------------------------------------- */

/* A membership change, from the old configuration to the new one. */
struct change {
    sim_tip former; /* the log entry with the old configuration */
    const struct sim_configuration *from, *to; /* Each is NULL if unreadable. */
};

/* Returns false if `entry` changes only learners, which decide nothing. */
static bool changes_voters(const struct sim_recorder *rec, sim_tip entry,
                           struct change *change)
{
    change->former = sim_log_tree_configuration(
        rec->tree, sim_log_tree_parent(rec->tree, entry));
    change->from = sim_rec_members(rec, change->former);
    change->to = sim_rec_members(rec, entry);
    return change->from == NULL || change->to == NULL ||
           !sim_configuration_same_voters(change->from, change->to);
}

/* Returns whether a leader begins a change of the voters in the step. */
static bool begins_change(const struct rule_step *s, struct change *change)
{
    if (!changes_log(s) || s->after->role != SIM_LEADER) {
        return false;
    }
    sim_tip latest = sim_log_tree_configuration(s->rec->tree, s->r->tip);
    return latest != sim_log_tree_configuration(s->rec->tree, s->tip_before) &&
           latest != SIM_ROOT && changes_voters(s->rec, latest, change);
}

/* Returns whether a leader begins an unsafe change of the voters. */
static bool changes_too_much(const struct rule_step *s)
{
    struct change change;
    if (!begins_change(s, &change) || change.from == NULL ||
        change.to == NULL) {
        return false;
    }
    const char *wrong = sim_configuration_misstep(change.from, change.to);
    if (wrong == NULL) {
        return false;
    }
    sim_show_members(s->evidence, "new members", change.to);
    sim_show_members(s->evidence, "members before", change.from);
    sim_show_text(s->evidence, "not allowed", wrong);
    sim_text_put(s->how, ", though the previous members are ");
    sim_rec_add_members(s->how, change.from);
    return rules__report(s->how, ": %s", wrong);
}

static bool overlaps_change(const struct rule_step *s)
{
    struct change change;
    if (!begins_change(s, &change)) {
        return false;
    }
    struct sim_position position;
    do {
        position = sim_log_tree_position(s->rec->tree, change.former);
        if (position.index <= s->after->commit_index) {
            return false;
        }
    } while (!changes_voters(s->rec, change.former, &change));
    return rules__report(s->how,
                         ", though the previous change, %s, is not committed "
                         "(commit index %" PRIu64 ")",
                         sim_phrase_entry(position).text,
                         s->after->commit_index) &&
           sim_show_tip(s->evidence, "new change", s->rec->tree,
                        sim_log_tree_configuration(s->rec->tree, s->r->tip)) &&
           sim_show_entry(s->evidence, "change before it", position) &&
           sim_show_index(s->evidence, "its commit index",
                          s->after->commit_index);
}

static bool changes_before_own_entry(const struct rule_step *s)
{
    struct change change;
    return begins_change(s, &change) && rules__lacks_own_commit(s);
}

static bool uses_other_members(const struct rule_step *s)
{
    struct sim_position shown = s->after->configuration;
    struct sim_position latest = sim_rec_change_in(s->rec, s->r->tip);
    if (sim_position_compare(shown, latest) == 0) {
        return false;
    }
    return rules__report(
               s->how,
               ", and uses the configuration of %s, though the latest "
               "one in its log is that of %s",
               sim_phrase_position(shown).text,
               sim_phrase_position(latest).text) &&
           sim_show_entry(s->evidence, "it uses the members of", shown) &&
           sim_show_entry(s->evidence, "the latest in its log", latest);
}

/* A fast filter: false if the step cannot break a safety rule of this file. */
static bool may_violate(const struct rule_step *s)
{
    return changes_log(s) ||
           sim_position_compare(s->before->configuration,
                                s->after->configuration) != 0 ||
           s->r->input == SIM_INPUT_START ||
           (s->request.expected != SIM_NO_TIP &&
            (s->request.expected != s->r->tip ||
             s->input->message.n_entries > 0 ||
             sim_position_compare(
                 s->request.prev,
                 sim_log_tree_position(s->rec->tree, s->r->tip)) != 0));
}

/* After a failed save, a node may keep the entries in memory, and save them in
 * a step whose request has nothing to do with them. */
static bool may_save_late(const struct rule_step *s)
{
    return s->r->exempt.failed_call;
}

static const struct sim_rule rules[] = {
    {"leader_appends", SIM_SAFETY, REC_FACT_LOG,
     "A leader never overwrites or deletes entries in its own log (paper, "
     "5.3).",
     .fault = "deletes entries as the leader", .step = leader_deletes},
    {"consistency_check", SIM_SAFETY, REC_FACT_LOG,
     "A follower rejects new entries if its log has no entry at the preceding "
     "index with the term that the leader names, and keeps the entries before "
     "that index (paper, 5.3).",
     .fault = "accepts a request that does not fit its log",
     .step = skips_consistency_check, .is_exempt = may_save_late,
     .trusts_position = true, .off_with = SIM_OFF_NO_MESSAGE_READ},
    {"conflict_is_deleted", SIM_SAFETY, REC_FACT_LOG,
     "A follower deletes an entry that conflicts with a new one, and all that "
     "follow it, and appends the entries that it lacks (paper, Figure 2).",
     .fault = "does not take over the leader's entries", .step = keeps_conflict,
     .is_exempt = may_save_late, .trusts_position = true,
     .by_states = rules__keeps_other_entry, .off_with = SIM_OFF_ONLY_STATES},
    {"appends_what_is_sent", SIM_SAFETY, REC_FACT_LOG,
     "A follower appends the entries of a request that its log does not have, "
     "each at its own index (paper, Figure 2).",
     .fault = "appends more than it was sent", .step = appends_beyond_request,
     .is_exempt = may_save_late, .trusts_position = true,
     .by_states = rules__appends_as_follower,
     .off_with = SIM_OFF_NO_MESSAGE_READ},
    {"no_match_is_deleted", SIM_SAFETY, REC_FACT_LOG,
     "A follower deletes entries only if one of them conflicts with a new one "
     "(paper, Figure 2).",
     .fault = "deletes entries that do not conflict", .step = deletes_match,
     .trusts_position = true, .by_states = rules__deletes_leaders_entry,
     .is_exempt = undoes_failed_write},
    {"committed_stays", SIM_SAFETY, REC_FACT_LOG,
     "A committed entry stays in the log, or in a snapshot that replaces it "
     "(paper, 5.4; dissertation, 5.1).",
     .fault = "deletes a committed entry", .step = deletes_committed,
     .checks = {{SIM_CHECK_COMMITTED_ENTRY_DROPPED,
                 ", though one of the deleted entries was committed"}}},
    {"change_by_majorities", SIM_SAFETY, REC_FACT_LOG,
     "A membership change adds or removes one voter (dissertation, 4.1), or "
     "enters a joint configuration of the old and new voters and then leaves "
     "it for the new ones (4.3).",
     .fault = "makes an unsafe change of members", .step = changes_too_much},
    {"changes_one_by_one", SIM_SAFETY, REC_FACT_LOG,
     "A leader begins a membership change only when the previous one is "
     "committed (dissertation, 4.1).",
     .fault = "changes members while a change is open",
     .step = overlaps_change},
    {"change_after_own_entry", SIM_SAFETY, REC_FACT_LOG,
     "A leader begins a membership change only when an entry of its own term "
     "is committed (the correction of 2015 to the dissertation, 4.1).",
     .fault = "changes members before a commit in its term",
     .step = changes_before_own_entry, .off_with = SIM_OFF_MEMBERS_AT_COMMIT},
    {"latest_members", SIM_SAFETY, REC_FACT_LOG,
     "A server uses the latest configuration in its log, committed or not "
     "(dissertation, 4.1).",
     .fault = "does not use its latest configuration",
     .step = uses_other_members,
     .off_with = SIM_OFF_MEMBERS_AT_COMMIT | SIM_OFF_HIDES_MEMBERS},
    {"logs_what_is_asked", SIM_SAFETY, REC_FACT_LOG,
     "A leader appends a client's command as it was sent, with its session and "
     "number, and appends none that it rejects (dissertation, 6.3).",
     .fault = "logs a request that was not accepted for that index",
     .checks = {{SIM_CHECK_LOGGED_WITHOUT_REQUEST,
                 ", though no request was accepted for that index"},
                {SIM_CHECK_LOGGED_DIFFERENT_REQUEST,
                 ", though the client requested something else"}}},
    {"change_as_asked", SIM_SAFETY, REC_FACT_LOG,
     "A leader changes the members only as it was asked to (dissertation, "
     "4.1).",
     .fault = "chooses members that were not requested",
     .checks = {{SIM_CHECK_UNREQUESTED_MEMBERS,
                 ", though nobody requested these members"}}},
};

const struct sim_rule_group rules__log = {
    "Logs and members", rules, sizeof rules / sizeof *rules, may_violate};
