/* What a correct node does, and who did not. */
#include "sim/rules/rules.h"

#include <inttypes.h>
#include <string.h>

#include "sim/check/checks.h"

/* Checks that a single step fails by itself: the rule that it breaks, and how.
 */
static const struct {
    enum sim_check check;
    enum why_rule rule;
    const char *how;
} checks[] = {
    {SIM_CHECK_APPLY_BEFORE_DURABLE, WHY_APPLIES_DURABLE,
     ", though its disk does not have all of them"},
    {SIM_CHECK_RESTORE_BEFORE_DURABLE, WHY_APPLIES_DURABLE,
     ", though its disk does not have that snapshot"},
    {SIM_CHECK_READY_WITHOUT_STATE, WHY_WITNESS_HAS_NO_STATE,
     ", though it does not have all commands, like a witness"},
    {SIM_CHECK_ENTRIES_AFTER_REPLACED_LOG, WHY_SNAPSHOT_REPLACES_LOG,
     ", though part of the log that its snapshot replaced is still on its "
     "disk"},
    {SIM_CHECK_LOGGED_WITHOUT_REQUEST, WHY_LOGS_WHAT_IS_ASKED,
     ", though no client requested that, or it was rejected"},
    {SIM_CHECK_LOGGED_DIFFERENT_REQUEST, WHY_LOGS_WHAT_IS_ASKED,
     ", though the client requested something else"},
    {SIM_CHECK_UNREQUESTED_MEMBERS, WHY_CHANGE_AS_ASKED,
     ", though nobody requested these members"},
    {SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_MEMBERS, WHY_SNAPSHOT_IS_REPLAY,
     ", though that has other members than the log gives"},
    {SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_STATE, WHY_SNAPSHOT_IS_REPLAY,
     ", though that has another state than the log gives"},
    {SIM_CHECK_RESTORED_DIFFERENT_STATE, WHY_SNAPSHOT_IS_REPLAY,
     ", though that is another state than the log gives"},
    {SIM_CHECK_CLOSED_UNKNOWN_SESSION, WHY_SESSIONS_ARE_REPLICATED,
     ", though there is no such session"},
    {SIM_CHECK_CLOSED_DIFFERENT_SESSION, WHY_SESSIONS_ARE_REPLICATED,
     ", though another session was used least recently"},
    {SIM_CHECK_WRONG_COMMAND_STATUS, WHY_SESSIONS_ARE_REPLICATED,
     ", though the log says otherwise of a command"},
};

static enum why_rule of_check(const struct sim_recorder *rec,
                              struct sim_text *text)
{
    for (size_t i = 0; rec->check != NULL && i < sizeof checks / sizeof *checks;
         i++) {
        if (strcmp(sim_check_name(checks[i].check), rec->check) == 0) {
            sim_text_add(text, "%s", checks[i].how);
            return checks[i].rule;
        }
    }
    return WHY_KEEPS_RULES;
}

/* Entries that the disk has twice are easily counted twice. */
static void add_overlap(struct sim_text *text, const struct sim_recorder *rec,
                        uint32_t record)
{
    const struct rec_record *r = rec__get(rec, record);
    uint64_t last = sim_log_tree_position(rec->tree, r->tip).index;
    last = r->view.snapshot.index < last ? r->view.snapshot.index : last;
    if (r->first_index > 0 && r->first_index <= last) {
        sim_text_add(text, "; its snapshot and its log both cover ");
        rec__add_indexes(text, r->first_index, last);
    }
}

/* A life that begins with something else than what is on the disk. */
static enum why_rule of_life(const struct sim_recorder *rec, uint32_t record,
                             struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    if (r->view.hard_state.term < r->disk.term) {
        sim_text_add(text, ", but starts with term %" PRIu64,
                     r->view.hard_state.term);
        return WHY_TERM_NEVER_FALLS;
    }
    if (r->view.hard_state.term == r->disk.term &&
        r->view.hard_state.vote != r->disk.vote) {
        sim_text_add(text, ", but starts without that vote");
        return WHY_ONE_VOTE;
    }
    enum why_rule rule = why__breach_of_end(rec, record, text);
    if (rule != WHY_KEEPS_RULES) {
        add_overlap(text, rec, record);
    }
    return rule;
}

/* What a type may assume (SIM_ASSUMES_...) so that its steps do not tell
 * whether it keeps the rule. */
static uint32_t hidden_by(enum why_rule rule)
{
    switch (rule) {
    case WHY_LATEST_MEMBERS:
    case WHY_CHANGE_AFTER_OWN_ENTRY:
    case WHY_MAJORITY_COMMITS: /* of the members before, until it applies */
        return SIM_ASSUMES_MEMBERS_AT_COMMIT;
    case WHY_HEEDS_LEADER: /* its time-outs are shorter, by less than a tick */
        return SIM_ASSUMES_TICKS;
    case WHY_HIGHER_TERM_WINS:
    case WHY_MAJORITY_ELECTS:
    case WHY_TOLD_BY_LEADER:
    case WHY_NO_VOTE_IN_NEW_TERM:
    case WHY_CONFLICT_IS_DELETED:
    case WHY_COMMIT_WITHIN_REQUEST:
    case WHY_SNAPSHOT_OF_APPLIED:
    case WHY_STEPS_DOWN_UNHEARD:
    case WHY_REMOVED_LEADER_STEPS_DOWN:
        /* What came of several messages shows in one later step. */
        return SIM_ASSUMES_LATE_MESSAGES;
    default:
        return 0;
    }
}

/* What was in force or in use is looked at in the order in which one thing
 * leads to another. */
enum why_rule why__breach_of_step(const struct sim_recorder *rec,
                                  uint32_t record, struct sim_text *text)
{
    if (rec__get(rec, record)->kind == REC_START) {
        return of_life(rec, record, text);
    }
    if (rec__get(rec, record)->kind != REC_STEP) {
        return WHY_KEEPS_RULES;
    }
    if (rec->refused && record == rec->failed) {
        return of_check(rec, text); /* what it wrote is not in its log */
    }
    typedef enum why_rule part(const struct sim_recorder *rec, uint32_t record,
                               struct sim_text *text);
    bool commits_first = rec__commits_first(rec, record);
    part *const parts[] = {
        why__breach_of_vote,
        commits_first ? why__breach_of_commit : why__breach_of_log,
        commits_first ? why__breach_of_log : why__breach_of_commit,
        why__breach_of_read,
        why__breach_of_follower,
        why__breach_of_leader,
        why__breach_of_sending,
        why__breach_of_end,
    };
    uint32_t node = rec__get(rec, record)->node;
    enum why_rule rule = WHY_KEEPS_RULES;
    size_t used = text->size;
    for (size_t i = 0;
         rule == WHY_KEEPS_RULES && i < sizeof parts / sizeof *parts; i++) {
        rule = parts[i](rec, record, text);
        if (rec__assumes(rec, node, hidden_by(rule))) {
            rule = WHY_KEEPS_RULES;
            text->size = used;
            text->bytes[used] = '\0';
        }
    }
    return rule == WHY_KEEPS_RULES && record == rec->failed
               ? of_check(rec, text)
               : rule;
}

/* --- where they show ------------------------------------------------------ */

enum rec_aspect why__aspect_of_rule(enum why_rule rule)
{
    switch (rule) {
    case WHY_ONE_VOTE:
    case WHY_VOTE_FOR_NEWER_LOG:
        return REC_OF_VOTE;
    case WHY_NO_VOTE_IN_NEW_TERM:
    case WHY_MAJORITY_ELECTS:
    case WHY_CAMPAIGNS_WHEN_TOLD:
    case WHY_TOLD_BY_LEADER:
        return REC_OF_ROLE;
    case WHY_CONSISTENCY_CHECK:
    case WHY_APPENDS_WHAT_IS_SENT:
    case WHY_CONFLICT_IS_DELETED:
    case WHY_NO_MATCH_IS_DELETED:
    case WHY_LEADER_APPENDS:
    case WHY_LOG_AS_WRITTEN:
    case WHY_COMMITTED_STAYS:
    case WHY_CHANGES_ONE_BY_ONE:
    case WHY_CHANGE_AFTER_OWN_ENTRY:
    case WHY_CHANGE_BY_MAJORITIES:
    case WHY_LATEST_MEMBERS:
    case WHY_SNAPSHOT_REPLACES_LOG:
    case WHY_LOGS_WHAT_IS_ASKED:
    case WHY_CHANGE_AS_ASKED:
        return REC_OF_LOG;
    case WHY_MAJORITY_COMMITS:
    case WHY_OWN_TERM_COMMITS:
    case WHY_COMMIT_WITHIN_REQUEST:
    case WHY_COMMIT_NEVER_FALLS:
    case WHY_SNAPSHOT_BY_TERM:
        return REC_OF_COMMIT;
    case WHY_SNAPSHOT_OF_APPLIED:
    case WHY_BEGINS_WITH_SNAPSHOT:
    case WHY_SNAPSHOT_IS_REPLAY:
        return REC_OF_SNAPSHOT;
    case WHY_APPLIES_COMMITTED:
    case WHY_APPLIES_DURABLE:
    case WHY_SESSIONS_ARE_REPLICATED:
        return REC_OF_APPLY;
    case WHY_READ_AFTER_OWN_ENTRY:
    case WHY_READ_OF_APPLIED:
    case WHY_READ_CONFIRMED:
    case WHY_LEASE_EXCLUDES_LEADERS:
    case WHY_WITNESS_HAS_NO_STATE:
    case WHY_FOLLOWER_ASKS:
        return REC_OF_ANSWER;
    case WHY_ANSWERS_READS:
        return REC_OF_QUESTION;
    case WHY_ACKNOWLEDGES_MATCH:
    case WHY_DURABLE_FIRST:
    case WHY_TRANSFER_TO_COMPLETE_LOG:
    case WHY_WITNESS_FOLLOWS:
    case WHY_NAMES_PREVIOUS:
        return REC_OF_MESSAGE;
    case WHY_KEEPS_RULES:
    case WHY_HIGHER_TERM_WINS:
    case WHY_TERM_NEVER_FALLS:
    case WHY_PRE_VOTES_SUFFICE:
    case WHY_HEEDS_LEADER:
    case WHY_TIMER_RUNS_ON:
    case WHY_SNAPSHOT_IS_INSTALLED:
    case WHY_TAKES_COMMANDS:
    case WHY_TRANSFER_ENDS:
    case WHY_TRANSFER_IS_CARRIED_OUT:
    case WHY_STEPS_DOWN_UNHEARD:
    case WHY_REMOVED_LEADER_STEPS_DOWN:
    case WHY_SENDS_WHAT_IS_MISSING:
    case WHY_RULE_COUNT:
        break;
    }
    return REC_OF_BREACH;
}
