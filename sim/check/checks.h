/* The checks: every way in which a run can violate a property, and every way in
 * which a node can break the contract of sim/node.h.
 *
 * Each check has an identifier, such as "election_safety.second_leader_in_term"
 * or "contract.two_writes_in_step". Two runs failed in the same way if the same
 * check failed. Saved failures hold identifiers: never rename one or use it for
 * something else. Messages can be reworded at any time.
 *
 * To add a check, add it to both lists, here and in checks.c, without released
 * words, and give it a line in headlines.c. Only a check that is written in
 * properties.c names itself there.
 */
#ifndef SIM_CHECKS_H
#define SIM_CHECKS_H

#include "sim/check/checker.h"
#include "sim/check/evidence.h"

enum sim_check {
    SIM_CHECK_SECOND_LEADER_IN_TERM,
    SIM_CHECK_LEADER_WITHOUT_MAJORITY,
    SIM_CHECK_LOG_OVERWRITTEN,
    SIM_CHECK_DIFFERENT_ENTRIES_BEFORE,
    SIM_CHECK_DIFFERENT_ENTRY,
    SIM_CHECK_TERM_DECREASES,
    SIM_CHECK_MEMORY_DIFFERS_FROM_WRITES,
    SIM_CHECK_ENTRY_OF_LATER_TERM,
    SIM_CHECK_NEW_LEADER_LACKS_ENTRY,
    SIM_CHECK_LATER_LEADER_LACKS_ENTRY,
    SIM_CHECK_COMMITTED_DIFFERENT_ENTRY,
    SIM_CHECK_APPLIED_DIFFERENT_ENTRY,
    SIM_CHECK_APPLIED_UNCOMMITTED_ENTRY,
    SIM_CHECK_APPLIED_OUT_OF_ORDER,
    SIM_CHECK_APPLIED_DISCARDED_ENTRY,
    SIM_CHECK_APPLIED_WITHOUT_PAYLOAD,
    SIM_CHECK_DIFFERENT_STATE,
    SIM_CHECK_RESTORED_OUT_OF_RANGE,
    SIM_CHECK_RESTORED_DISCARDED_STATE,
    SIM_CHECK_RESTORED_DIFFERENT_ENTRY,
    SIM_CHECK_SECOND_VOTE_IN_TERM,
    SIM_CHECK_TERM_WENT_BACK,
    SIM_CHECK_DURABLE_TERM_WENT_BACK,
    SIM_CHECK_COMMIT_INDEX_WENT_BACK,
    SIM_CHECK_COMMIT_INDEX_BEYOND_LOG,
    SIM_CHECK_VOTE_NOT_DURABLE,
    SIM_CHECK_TERM_NOT_DURABLE,
    SIM_CHECK_TERM_FORGOTTEN,
    SIM_CHECK_VOTE_FORGOTTEN,
    SIM_CHECK_ENTRIES_FORGOTTEN,
    SIM_CHECK_ACKNOWLEDGED_IN_OLD_TERM,
    SIM_CHECK_ENTRIES_NOT_DURABLE,
    SIM_CHECK_ACKNOWLEDGED_TO_NON_LEADER,
    SIM_CHECK_ACKNOWLEDGED_DIFFERENT_ENTRY,
    SIM_CHECK_COMMITTED_BY_MINORITY,
    SIM_CHECK_COMMITTED_BY_WITNESSES,
    SIM_CHECK_COMMITTED_ENTRY_DROPPED,
    SIM_CHECK_DROPPED_BY_MAJORITY,
    SIM_CHECK_DROPPED_BY_ALL_BUT_WITNESSES,
    SIM_CHECK_INVALID_CHANGE,
    SIM_CHECK_EARLIER_CHANGE_UNCOMMITTED,
    SIM_CHECK_NOTHING_COMMITTED_IN_OWN_TERM,
    SIM_CHECK_UNREQUESTED_MEMBERS,
    SIM_CHECK_UNREADABLE_CONFIGURATION,
    SIM_CHECK_UNCOMMITTED_MEMBERS,
    SIM_CHECK_OUTDATED_CONFIGURATION,
    SIM_CHECK_DIFFERENT_MEMBERS,
    SIM_CHECK_SNAPSHOT_WENT_BACK,
    SIM_CHECK_SNAPSHOT_OF_UNCOMMITTED_ENTRY,
    SIM_CHECK_SNAPSHOT_DIFFERS_FROM_LOG,
    SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_MEMBERS,
    SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_STATE,
    SIM_CHECK_RESTORED_UNAPPLIED_ENTRY,
    SIM_CHECK_RESTORED_UNKNOWN_STATE,
    SIM_CHECK_RESTORED_DIFFERENT_STATE,
    SIM_CHECK_CLOSED_UNKNOWN_SESSION,
    SIM_CHECK_CLOSED_DIFFERENT_SESSION,
    SIM_CHECK_WRONG_COMMAND_STATUS,
    SIM_CHECK_LOGGED_WITHOUT_REQUEST,
    SIM_CHECK_LOGGED_DIFFERENT_REQUEST,
    SIM_CHECK_NO_VALID_ORDER,
    SIM_CHECK_NOT_RECOVERED_IN_TIME,
    SIM_CHECK_CLIENTS_NOT_SERVED,
    SIM_CHECK_LEADERS_DO_NOT_STAY,
    SIM_CHECK_REQUEST_NOT_ANSWERED,
    SIM_CHECK_READS_DO_NOT_WORK,
    SIM_CHECK_LEASES_DO_NOT_WORK,
    SIM_CHECK_TRANSFER_DOES_NOT_WORK,
    SIM_CHECK_CHANGE_DOES_NOT_WORK,
    SIM_CHECK_SLOW_AFTER_FAULTS,
    SIM_CHECK_WAITS_FOR_TIMER,
    SIM_CHECK_NO_TAKEOVER,
    SIM_CHECK_MINORITY_NOT_TOLERATED,
    SIM_CHECK_FOLLOWER_LEFT_BEHIND,
    SIM_CHECK_TIMEOUT_TOO_SHORT,
    SIM_CHECK_TIMEOUT_TOO_LONG,
    SIM_CHECK_HEARTBEAT_LATE,
    SIM_CHECK_PRE_VOTE_IGNORED,
    SIM_CHECK_PRE_VOTE_DISTURBS,
    SIM_CHECK_QUORUM_NOT_CHECKED,
    SIM_CHECK_LEADS_WITHOUT_DISK,
    SIM_CHECK_STEPS_DOWN_WITHOUT_CAUSE,
    SIM_CHECK_VOTER_NOT_CAUGHT_UP,
    SIM_CHECK_MESSAGE_TOO_LARGE,
    SIM_CHECK_TOO_MUCH_IN_FLIGHT,
    SIM_CHECK_TOO_MUCH_UNCOMMITTED,
    SIM_CHECK_TOO_MANY_READS,
    SIM_CHECK_TOO_MANY_SESSIONS,
    SIM_CHECK_LEASE_TOO_LONG,
    SIM_CHECK_TRANSFER_TO_ANOTHER,
    SIM_CHECK_TIME_STANDS_STILL,
    SIM_CHECK_TIMER_NEVER_ADVANCES,
    SIM_CHECK_BOOTSTRAP_TOO_LARGE,
    SIM_CHECK_REFUSED_DURABLE_STATE,
    SIM_CHECK_STEP_WITHOUT_MEMORY,
    SIM_CHECK_STEP_REFUSED_INPUT,
    SIM_CHECK_STOPPED_WITHOUT_WRITE_ERROR,
    SIM_CHECK_STEP_UNKNOWN_STATUS,
    SIM_CHECK_OUTPUTS_WHEN_STOPPED,
    SIM_CHECK_OUTPUTS_NULL,
    SIM_CHECK_TOO_MANY_OUTPUTS,
    SIM_CHECK_UNKNOWN_OUTPUT_KIND,
    SIM_CHECK_NULL_BYTES,
    SIM_CHECK_TOO_MANY_BYTES,
    SIM_CHECK_NULL_ENTRIES,
    SIM_CHECK_TOO_MANY_ENTRIES,
    SIM_CHECK_UNKNOWN_ENTRY_KIND,
    SIM_CHECK_OMITTED_PAYLOAD_PRESENT,
    SIM_CHECK_UNKNOWN_VOTE,
    SIM_CHECK_UNKNOWN_REASON,
    SIM_CHECK_UNKNOWN_LEADER,
    SIM_CHECK_VIEW_UNKNOWN_ROLE,
    SIM_CHECK_VIEW_UNKNOWN_LEADER,
    SIM_CHECK_VIEW_UNKNOWN_VOTE,
    SIM_CHECK_UNKNOWN_MEMBERS,
    SIM_CHECK_UNKNOWN_MESSAGE_KIND,
    SIM_CHECK_SEND_TO_NON_PEER,
    SIM_CHECK_SEND_AFTER_UNKNOWN_WRITE,
    SIM_CHECK_MESSAGES_WITHOUT_END,
    SIM_CHECK_TWO_WRITES_IN_STEP,
    SIM_CHECK_WRONG_WRITE_ID,
    SIM_CHECK_SNAPSHOT_OF_UNKNOWN_LOG,
    SIM_CHECK_SNAPSHOT_BESIDE_OTHER_LOG,
    SIM_CHECK_TRUNCATES_BEYOND_LOG,
    SIM_CHECK_TRUNCATES_BEFORE_LOG,
    SIM_CHECK_DROPS_BEYOND_SNAPSHOT,
    SIM_CHECK_ENTRIES_AFTER_REPLACED_LOG,
    SIM_CHECK_GAP_IN_LOG,
    SIM_CHECK_RESTORE_WITHOUT_PAYLOAD,
    SIM_CHECK_RESTORE_UNREADABLE_IMAGE,
    SIM_CHECK_RESTORE_WENT_BACK,
    SIM_CHECK_RESTORE_OF_UNKNOWN_LOG,
    SIM_CHECK_RESTORE_BEFORE_DURABLE,
    SIM_CHECK_APPLY_WITHOUT_PAYLOAD,
    SIM_CHECK_APPLY_OUT_OF_ORDER,
    SIM_CHECK_APPLY_BEFORE_DURABLE,
    SIM_CHECK_ANSWER_NOT_ASKED,
    SIM_CHECK_ANSWERED_TWICE,
    SIM_CHECK_NO_ANSWER,
    SIM_CHECK_READY_BEFORE_APPLIED,
    SIM_CHECK_READY_WITHOUT_STATE,
    SIM_CHECK_READY_NOT_ASKED,
    SIM_CHECK_COUNT
};

/* "election_safety.second_leader_in_term": the property, or "contract", then
 * what happened. */
const char *sim_check_name(enum sim_check check);

/* The reverse; SIM_CHECK_COUNT for any other name, and for NULL. */
enum sim_check sim_check_named(const char *name);

/* The property that is violated when the check fails, or SIM_CONTRACT. */
#define SIM_CONTRACT ((enum sim_property)SIM_MAX_PROPERTIES)
enum sim_property sim_check_property(enum sim_check check);

/* What identified the failure before there were identifiers: the message of
 * revision 7f2cc16, with "_" for each value. Several checks can share one. It
 * is the identifier if the check is newer. */
const char *sim_check_kind(enum sim_check check);

/* Its line in headlines.c; NULL for a check of the contract. */
const char *sim_check_headline(enum sim_check check);

/* The headline and the exhibits of the violation. What judges for the checker
 * may add to them. */
struct sim_evidence *sim_checker_evidence(struct sim_checker *checker);

/* The same for a violation that is about to be reported; NULL if one was. */
struct sim_evidence *sim_checker_new_evidence(struct sim_checker *checker);

/* Clients were not served, or not well: `check` is one of the checks of
 * Progress that say so, and `text` is the whole sentence. */
void sim_checker_unserved(struct sim_checker *checker, enum sim_check check,
                          const char *text);

/* The check that failed first. Only after a violation. */
const char *sim_checker_failed_name(const struct sim_checker *checker);
enum sim_check sim_checker_failed(const struct sim_checker *checker);

#endif
