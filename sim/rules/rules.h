/* What a correct node does, as far as it can be seen from outside, and which
 * steps and messages of a run were otherwise.
 *
 * A rule is one of the paper or the dissertation that a single step can break.
 * A step is held against it by what was observed up to then; where that does
 * not tell, it is no breach. So a sound library has none, whatever happens to
 * it.
 */
#ifndef SIM_WHY_RULES_H
#define SIM_WHY_RULES_H

#include "sim/record/queries.h"
#include "sim/record/words.h"

/* Room for the words of a breach. */
#define RULES_TEXT_SIZE 1024u

/* What a record is in a story: one side of a step, or what it stands for. */
enum rec_aspect {
    REC_OF_START,
    REC_OF_CRASH,
    REC_OF_ROLE, /* a candidate, a leader, none any more; a term */
    REC_OF_VOTE, /* for another */
    REC_OF_LOG,  /* entries appended, stored, cut off; `entry` is the one it is
                    about */
    REC_OF_COMMIT,
    REC_OF_APPLY,
    REC_OF_SNAPSHOT,  /* made, sent by another, or taken over */
    REC_OF_QUESTION,  /* a read is asked for */
    REC_OF_ANSWER,    /* reads may be answered */
    REC_OF_BREACH,    /* nothing but that */
    REC_OF_MESSAGE,   /* `number`: a message leaves */
    REC_OF_OPERATION, /* `number`: of the history, answered */
    REC_OF_EVENT,
    REC_OF_STATE, /* `number`: what a node is at the end */
    REC_ASPECT_COUNT
};

enum why_rule {
    WHY_KEEPS_RULES,
    WHY_ONE_VOTE,
    WHY_NO_VOTE_IN_NEW_TERM,
    WHY_VOTE_FOR_NEWER_LOG,
    WHY_MAJORITY_ELECTS,
    WHY_HIGHER_TERM_WINS,
    WHY_TERM_NEVER_FALLS,
    WHY_CONSISTENCY_CHECK,
    WHY_ACKNOWLEDGES_MATCH,
    WHY_APPENDS_WHAT_IS_SENT,
    WHY_CONFLICT_IS_DELETED,
    WHY_NO_MATCH_IS_DELETED,
    WHY_LEADER_APPENDS,
    WHY_LOG_AS_WRITTEN,
    WHY_DURABLE_FIRST,
    WHY_MAJORITY_COMMITS,
    WHY_OWN_TERM_COMMITS,
    WHY_COMMIT_WITHIN_REQUEST,
    WHY_COMMIT_NEVER_FALLS,
    WHY_COMMITTED_STAYS,
    WHY_APPLIES_COMMITTED,
    WHY_CHANGES_ONE_BY_ONE,
    WHY_CHANGE_AFTER_OWN_ENTRY,
    WHY_CHANGE_BY_MAJORITIES,
    WHY_LATEST_MEMBERS,
    WHY_SNAPSHOT_OF_APPLIED,
    WHY_SNAPSHOT_BY_TERM,
    WHY_BEGINS_WITH_SNAPSHOT,
    WHY_TRANSFER_TO_COMPLETE_LOG,
    WHY_READ_AFTER_OWN_ENTRY,
    WHY_READ_OF_APPLIED,
    WHY_READ_CONFIRMED,
    WHY_LEASE_EXCLUDES_LEADERS,
    WHY_APPLIES_DURABLE,
    WHY_LOGS_WHAT_IS_ASKED,
    WHY_SESSIONS_ARE_REPLICATED,
    WHY_SNAPSHOT_IS_REPLAY,
    WHY_CHANGE_AS_ASKED,
    WHY_PRE_VOTES_SUFFICE,
    WHY_HEEDS_LEADER,
    WHY_TIMER_RUNS_ON,
    WHY_CAMPAIGNS_WHEN_TOLD,
    WHY_SNAPSHOT_IS_INSTALLED,
    WHY_TAKES_COMMANDS,
    WHY_TRANSFER_ENDS,
    WHY_TRANSFER_IS_CARRIED_OUT,
    WHY_STEPS_DOWN_UNHEARD,
    WHY_REMOVED_LEADER_STEPS_DOWN,
    WHY_ANSWERS_READS,
    WHY_FOLLOWER_ASKS,
    WHY_NAMES_PREVIOUS,
    WHY_SENDS_WHAT_IS_MISSING,
    WHY_WITNESS_FOLLOWS,
    WHY_WITNESS_HAS_NO_STATE,
    WHY_SNAPSHOT_REPLACES_LOG,
    WHY_TOLD_BY_LEADER,
    WHY_RULE_COUNT
};

/* "one_vote": the name of the rule for programs, which never changes. */
const char *why__rule_name(enum why_rule rule);

/* The rule and its section, in one sentence; NULL for WHY_KEEPS_RULES. */
const char *why__rule_text(enum why_rule rule);

/* Whether it protects the log, the state or the reads; else it is about what a
 * node owes others in time, and what comes of a breach is missing progress. */
bool why__rule_guards_safety(enum why_rule rule);

/* Whether the step, or the message as it left, is one that the paper forbids.
 * If so, the words for how are added to `text`, to go on a line about it:
 * "though it had voted for 2 in this term". */
enum why_rule why__breach_of_step(const struct sim_recorder *rec,
                                  uint32_t record, struct sim_text *text);
enum why_rule why__breach_of_message(const struct sim_recorder *rec,
                                     uint32_t number, struct sim_text *text);

/* Whether a follower stored what a request carries exactly where that says, and
 * the leader has the same entries elsewhere. */
bool why__is_misplaced(const struct sim_recorder *rec,
                       const struct rec_message *sent);

/* Its parts, of a STEP, by file: rules_votes.c, rules_log.c, rules_commit.c,
 * rules_reads.c, rules_followers.c, rules_leaders.c, rules_sending.c. */
enum why_rule why__breach_of_vote(const struct sim_recorder *rec,
                                  uint32_t record, struct sim_text *text);
enum why_rule why__breach_of_log(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text);
enum why_rule why__breach_of_commit(const struct sim_recorder *rec,
                                    uint32_t record, struct sim_text *text);
enum why_rule why__breach_of_read(const struct sim_recorder *rec,
                                  uint32_t record, struct sim_text *text);

enum why_rule why__breach_of_follower(const struct sim_recorder *rec,
                                      uint32_t record, struct sim_text *text);
enum why_rule why__breach_of_leader(const struct sim_recorder *rec,
                                    uint32_t record, struct sim_text *text);
enum why_rule why__breach_of_sending(const struct sim_recorder *rec,
                                     uint32_t record, struct sim_text *text);

/* Whether what the node shows as its log's end is not what it wrote. */
enum why_rule why__breach_of_end(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text);

/* Which side of a step a rule is about. */
enum rec_aspect why__aspect_of_rule(enum why_rule rule);

#endif
