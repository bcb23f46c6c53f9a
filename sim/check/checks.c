#undef NDEBUG
#include "sim/check/checks.h"

#include <assert.h>
#include <string.h>

/* The first property without a constant. */
#define SETTINGS_OBEYED SIM_PROPERTY_COUNT

static const struct {
    enum sim_property property;
    const char *name; /* begins with that of the property, or "contract" */
    const char
        *released; /* the words of revision 7f2cc16, which saved failures
                      hold: never change them; NULL if the check is newer */
} checks[SIM_CHECK_COUNT] = {
    [SIM_CHECK_SECOND_LEADER_IN_TERM] =
        {SIM_ELECTION_SAFETY, "election_safety.second_leader_in_term",
         "node _ became leader of term _, in which node _ was elected at _."},
    [SIM_CHECK_LEADER_WITHOUT_MAJORITY] =
        {SIM_ELECTION_SAFETY, "election_safety.leader_without_majority", NULL},
    [SIM_CHECK_LOG_OVERWRITTEN] =
        {SIM_LEADER_APPEND_ONLY, "leader_append_only.log_overwritten",
         "node _, leader of term _, overwrote or deleted its log from index _ "
         "on: it ended with _, and now it ends with _."},
    [SIM_CHECK_DIFFERENT_ENTRIES_BEFORE] =
        {SIM_LOG_MATCHING, "log_matching.different_entries_before",
         "two logs have _, but differ before it: it follows _ in _, and _ in "
         "_."},
    [SIM_CHECK_DIFFERENT_ENTRY] = {SIM_LOG_MATCHING,
                                   "log_matching.different_entry",
                                   "_ is not the same in two logs: one _ of "
                                   "size _ in _, another _ of size _ in _."},
    [SIM_CHECK_TERM_DECREASES] = {SIM_LOG_MATCHING,
                                  "log_matching.term_decreases",
                                  "the terms in _ decrease: _ follows _."},
    [SIM_CHECK_MEMORY_DIFFERS_FROM_WRITES] =
        {SIM_LOG_MATCHING, "log_matching.memory_differs_from_writes",
         "the log of node _ in memory is not the one it writes: it shows entry "
         "_ of term _ as its last, but what it wrote ends with _."},
    [SIM_CHECK_ENTRY_OF_LATER_TERM] =
        {SIM_LOG_MATCHING, "log_matching.entry_of_later_term",
         "the log of node _ ends with _, but the node is in term _ only."},
    [SIM_CHECK_NEW_LEADER_LACKS_ENTRY] =
        {SIM_LEADER_COMPLETENESS, "leader_completeness.new_leader_lacks_entry",
         "node _ became leader of term _ without _, which node _ held "
         "committed in term _; node _ has _ there."},
    [SIM_CHECK_LATER_LEADER_LACKS_ENTRY] =
        {SIM_LEADER_COMPLETENESS,
         "leader_completeness.later_leader_lacks_entry",
         "node _ holds _ committed in term _, but node _ became leader of term "
         "_ at _ without it: it had _ there."},
    [SIM_CHECK_COMMITTED_DIFFERENT_ENTRY] =
        {SIM_STATE_MACHINE_SAFETY,
         "state_machine_safety.committed_different_entry",
         "node _ holds its log committed up to _, but the log has _ where node "
         "_ held _ committed in term _."},
    [SIM_CHECK_APPLIED_DIFFERENT_ENTRY] =
        {SIM_STATE_MACHINE_SAFETY,
         "state_machine_safety.applied_different_entry",
         "node _ applied another entry at _ than the committed one: its own is "
         "of term _ with _ bytes; node _ held _ with _ bytes committed in term "
         "_."},
    [SIM_CHECK_APPLIED_UNCOMMITTED_ENTRY] =
        {SIM_STATE_MACHINE_SAFETY,
         "state_machine_safety.applied_uncommitted_entry",
         "node _ applied entry _, but holds its log committed up to _ only."},
    [SIM_CHECK_APPLIED_OUT_OF_ORDER] =
        {SIM_STATE_MACHINE_SAFETY, "state_machine_safety.applied_out_of_order",
         "node _ applied entry _ after entry _, out of order."},
    [SIM_CHECK_APPLIED_DISCARDED_ENTRY] =
        {SIM_STATE_MACHINE_SAFETY,
         "state_machine_safety.applied_discarded_entry",
         "node _ applied entry _, which it can have from nowhere: all servers "
         "have replaced the entries up to _ at least by snapshots."},
    [SIM_CHECK_APPLIED_WITHOUT_PAYLOAD] =
        {SIM_STATE_MACHINE_SAFETY,
         "state_machine_safety.applied_without_payload",
         "node _ applied entry _ without its payload, but never was a "
         "witness."},
    [SIM_CHECK_DIFFERENT_STATE] = {SIM_STATE_MACHINE_SAFETY,
                                   "state_machine_safety.different_state",
                                   "node _ has another state than node _ had, "
                                   "after both applied the entries up to _."},
    [SIM_CHECK_RESTORED_OUT_OF_RANGE] =
        {SIM_STATE_MACHINE_SAFETY, "state_machine_safety.restored_out_of_range",
         "node _ took the state after entry _, when it had applied entries up "
         "to _ and held its log committed up to _."},
    [SIM_CHECK_RESTORED_DISCARDED_STATE] =
        {SIM_STATE_MACHINE_SAFETY,
         "state_machine_safety.restored_discarded_state",
         "node _ took the state after _, which it can have from nowhere: all "
         "servers have snapshots up to _ at least."},
    [SIM_CHECK_RESTORED_DIFFERENT_ENTRY] =
        {SIM_STATE_MACHINE_SAFETY,
         "state_machine_safety.restored_different_entry",
         "node _ took the state after _, where _ is committed."},
    [SIM_CHECK_SECOND_VOTE_IN_TERM] = {SIM_ONE_VOTE_PER_TERM,
                                       "one_vote_per_term.second_vote_in_term",
                                       "node _ voted twice in term _: for node "
                                       "_ before, and now for node _."},
    [SIM_CHECK_TERM_WENT_BACK] = {SIM_MONOTONIC_TERM,
                                  "monotonic_term.term_went_back",
                                  "node _ went back from term _ to term _."},
    [SIM_CHECK_DURABLE_TERM_WENT_BACK] =
        {SIM_MONOTONIC_TERM, "monotonic_term.durable_term_went_back",
         "node _ had term _ on its disk and now goes on from term _ there."},
    [SIM_CHECK_COMMIT_INDEX_WENT_BACK] =
        {SIM_MONOTONIC_COMMIT, "monotonic_commit.commit_index_went_back",
         "node _ held its log committed up to _ and now up to _ only."},
    [SIM_CHECK_COMMIT_INDEX_BEYOND_LOG] =
        {SIM_MONOTONIC_COMMIT, "monotonic_commit.commit_index_beyond_log",
         "node _ holds its log committed up to _, but the log ends at _."},
    [SIM_CHECK_VOTE_NOT_DURABLE] =
        {SIM_DURABLE_BEFORE_ACKNOWLEDGED,
         "durable_before_acknowledged.vote_not_durable",
         "node _ _ in term _, but its disk does not hold the vote for node _ "
         "that this takes: it holds _."},
    [SIM_CHECK_TERM_NOT_DURABLE] =
        {SIM_DURABLE_BEFORE_ACKNOWLEDGED,
         "durable_before_acknowledged.term_not_durable",
         "a message of term _ from node _ to node _ left, but its disk holds "
         "_."},
    [SIM_CHECK_TERM_FORGOTTEN] = {SIM_DURABLE_BEFORE_ACKNOWLEDGED,
                                  "durable_before_acknowledged.term_forgotten",
                                  NULL},
    [SIM_CHECK_VOTE_FORGOTTEN] = {SIM_DURABLE_BEFORE_ACKNOWLEDGED,
                                  "durable_before_acknowledged.vote_forgotten",
                                  NULL},
    [SIM_CHECK_ENTRIES_FORGOTTEN] =
        {SIM_DURABLE_BEFORE_ACKNOWLEDGED,
         "durable_before_acknowledged.entries_forgotten", NULL},
    [SIM_CHECK_ACKNOWLEDGED_IN_OLD_TERM] =
        {SIM_DURABLE_BEFORE_ACKNOWLEDGED,
         "durable_before_acknowledged.acknowledged_in_old_term",
         "node _ acknowledged entries to node _ in term _, but its disk holds "
         "_ by then."},
    [SIM_CHECK_ENTRIES_NOT_DURABLE] =
        {SIM_DURABLE_BEFORE_ACKNOWLEDGED,
         "durable_before_acknowledged.entries_not_durable",
         "node _ acknowledged entries up to _ to node _ in term _, but the log "
         "on its disk ends with _."},
    [SIM_CHECK_ACKNOWLEDGED_TO_NON_LEADER] =
        {SIM_DURABLE_BEFORE_ACKNOWLEDGED,
         "durable_before_acknowledged.acknowledged_to_non_leader",
         "node _ acknowledged entries to node _ in term _, in which that was "
         "never leader."},
    [SIM_CHECK_ACKNOWLEDGED_DIFFERENT_ENTRY] =
        {SIM_DURABLE_BEFORE_ACKNOWLEDGED,
         "durable_before_acknowledged.acknowledged_different_entry",
         "node _ acknowledged entries up to _ to node _, the leader of term _, "
         "but its disk has _ where the leader has _."},
    [SIM_CHECK_COMMITTED_BY_MINORITY] =
        {SIM_COMMITTED_ON_QUORUM, "committed_on_quorum.committed_by_minority",
         "node _ _ _, which only _ of the disks of _ _ hold (__) where _ "
         "must."},
    [SIM_CHECK_COMMITTED_BY_WITNESSES] =
        {SIM_COMMITTED_ON_QUORUM, "committed_on_quorum.committed_by_witnesses",
         "node _ _ _, which of the disks of voters only those of witnesses "
         "hold: none of them has the command."},
    [SIM_CHECK_COMMITTED_ENTRY_DROPPED] =
        {SIM_COMMITTED_ON_QUORUM, "committed_on_quorum.committed_entry_dropped",
         NULL},
    [SIM_CHECK_DROPPED_BY_MAJORITY] =
        {SIM_COMMITTED_ON_QUORUM, "committed_on_quorum.dropped_by_majority",
         "node _ _ _, which only _ of the disks of _ _ hold (__) where _ "
         "must."},
    [SIM_CHECK_DROPPED_BY_ALL_BUT_WITNESSES] =
        {SIM_COMMITTED_ON_QUORUM,
         "committed_on_quorum.dropped_by_all_but_witnesses",
         "node _ _ _, which of the disks of voters only those of witnesses "
         "hold: none of them has the command."},
    [SIM_CHECK_INVALID_CHANGE] = {SIM_ONE_CHANGE_AT_A_TIME,
                                  "one_change_at_a_time.invalid_change",
                                  "node _, leader of term _, changed the "
                                  "members with _ after those of _: _."},
    [SIM_CHECK_EARLIER_CHANGE_UNCOMMITTED] =
        {SIM_ONE_CHANGE_AT_A_TIME,
         "one_change_at_a_time.earlier_change_uncommitted",
         "node _, leader of term _, changed the members with _ while the "
         "change before, with _, was not committed: it held its log committed "
         "up to _."},
    [SIM_CHECK_NOTHING_COMMITTED_IN_OWN_TERM] =
        {SIM_ONE_CHANGE_AT_A_TIME,
         "one_change_at_a_time.nothing_committed_in_own_term",
         "node _, leader of term _, changed the members with _ before anything "
         "of its own term was committed: the last that it held committed was "
         "_."},
    [SIM_CHECK_UNREQUESTED_MEMBERS] =
        {SIM_ONE_CHANGE_AT_A_TIME, "one_change_at_a_time.unrequested_members",
         NULL},
    [SIM_CHECK_UNCOMMITTED_MEMBERS] =
        {SIM_CONFIGURATION_MATCHES_LOG,
         "configuration_matches_log.uncommitted_members", NULL},
    [SIM_CHECK_UNREADABLE_CONFIGURATION] =
        {SIM_CONFIGURATION_MATCHES_LOG,
         "configuration_matches_log.unreadable_configuration",
         "the log of node _ has a configuration that nobody can read: _."},
    [SIM_CHECK_OUTDATED_CONFIGURATION] =
        {SIM_CONFIGURATION_MATCHES_LOG,
         "configuration_matches_log.outdated_configuration",
         "the latest configuration in the log of node _ is that of _, but the "
         "node goes by that of _."},
    [SIM_CHECK_DIFFERENT_MEMBERS] =
        {SIM_CONFIGURATION_MATCHES_LOG,
         "configuration_matches_log.different_members",
         "the members are _ by the latest configuration in the log of node _, "
         "that of _, but the node has __."},
    [SIM_CHECK_SNAPSHOT_WENT_BACK] =
        {SIM_SNAPSHOT_OF_COMMITTED, "snapshot_of_committed.snapshot_went_back",
         "node _ had a snapshot up to entry _ and now has one up to entry _ "
         "only."},
    [SIM_CHECK_SNAPSHOT_OF_UNCOMMITTED_ENTRY] =
        {SIM_SNAPSHOT_OF_COMMITTED,
         "snapshot_of_committed.snapshot_of_uncommitted_entry",
         "node _ has a snapshot up to _, which is not committed: up to _ "
         "entries are, the last of them _."},
    [SIM_CHECK_SNAPSHOT_DIFFERS_FROM_LOG] =
        {SIM_SNAPSHOT_OF_COMMITTED,
         "snapshot_of_committed.snapshot_differs_from_log",
         "node _ begins with a snapshot up to _, where its log has _."},
    [SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_MEMBERS] =
        {SIM_SNAPSHOT_EQUALS_REPLAY,
         "snapshot_equals_replay.snapshot_has_different_members",
         "the members after _ are _ by the log, but _ by the snapshot of node "
         "__."},
    [SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_STATE] =
        {SIM_SNAPSHOT_EQUALS_REPLAY,
         "snapshot_equals_replay.snapshot_has_different_state", NULL},
    [SIM_CHECK_RESTORED_UNAPPLIED_ENTRY] =
        {SIM_SNAPSHOT_EQUALS_REPLAY,
         "snapshot_equals_replay.restored_unapplied_entry",
         "node _ took the state after entry _, which nobody applied: up to _ "
         "entries were."},
    [SIM_CHECK_RESTORED_UNKNOWN_STATE] =
        {SIM_SNAPSHOT_EQUALS_REPLAY,
         "snapshot_equals_replay.restored_unknown_state",
         "node _ took the state after entry _ from a snapshot, but no state "
         "machine ever had that: they came to _."},
    [SIM_CHECK_RESTORED_DIFFERENT_STATE] =
        {SIM_SNAPSHOT_EQUALS_REPLAY,
         "snapshot_equals_replay.restored_different_state",
         "node _ has another state by its snapshot than node _ had by its log, "
         "after entry _."},
    [SIM_CHECK_CLOSED_UNKNOWN_SESSION] =
        {SIM_EXACTLY_ONCE, "exactly_once.closed_unknown_session",
         "node _ closed session _ when it applied entry _, but there is no "
         "such session, or it was closed before."},
    [SIM_CHECK_CLOSED_DIFFERENT_SESSION] =
        {SIM_EXACTLY_ONCE, "exactly_once.closed_different_session",
         "node _ closed session _ when it applied entry _, where the first "
         "that applied it closed session _ (0 is none)."},
    [SIM_CHECK_WRONG_COMMAND_STATUS] =
        {SIM_EXACTLY_ONCE, "exactly_once.wrong_command_status",
         "node _ took entry _, command _ of session _, _; by the log before "
         "it, it is to be taken _."},
    [SIM_CHECK_LOGGED_WITHOUT_REQUEST] = {SIM_EXACTLY_ONCE,
                                          "exactly_once.logged_without_request",
                                          NULL},
    [SIM_CHECK_LOGGED_DIFFERENT_REQUEST] =
        {SIM_EXACTLY_ONCE, "exactly_once.logged_different_request", NULL},
    [SIM_CHECK_NO_VALID_ORDER] = {SIM_LINEARIZABILITY,
                                  "linearizability.no_valid_order", "_."},
    [SIM_CHECK_NOT_RECOVERED_IN_TIME] =
        {SIM_PROGRESS, "progress.not_recovered_in_time",
         "when the time to recover was over: _."},
    [SIM_CHECK_CLIENTS_NOT_SERVED] = {SIM_PROGRESS,
                                      "progress.clients_not_served", NULL},
    [SIM_CHECK_LEADERS_DO_NOT_STAY] = {SIM_PROGRESS,
                                       "progress.leaders_do_not_stay", NULL},
    [SIM_CHECK_REQUEST_NOT_ANSWERED] = {SIM_PROGRESS,
                                        "progress.request_not_answered", NULL},
    [SIM_CHECK_READS_DO_NOT_WORK] = {SIM_PROGRESS, "progress.reads_do_not_work",
                                     NULL},
    [SIM_CHECK_LEASES_DO_NOT_WORK] = {SIM_PROGRESS,
                                      "progress.leases_do_not_work", NULL},
    [SIM_CHECK_TRANSFER_DOES_NOT_WORK] = {SIM_PROGRESS,
                                          "progress.transfer_does_not_work",
                                          NULL},
    [SIM_CHECK_CHANGE_DOES_NOT_WORK] = {SIM_PROGRESS,
                                        "progress.change_does_not_work", NULL},
    [SIM_CHECK_SLOW_AFTER_FAULTS] = {SIM_PROGRESS, "progress.slow_after_faults",
                                     NULL},
    [SIM_CHECK_WAITS_FOR_TIMER] = {SIM_PROGRESS, "progress.waits_for_timer",
                                   NULL},
    [SIM_CHECK_NO_TAKEOVER] = {SIM_PROGRESS, "progress.no_takeover", NULL},
    [SIM_CHECK_MINORITY_NOT_TOLERATED] = {SIM_PROGRESS,
                                          "progress.minority_not_tolerated",
                                          NULL},
    [SIM_CHECK_FOLLOWER_LEFT_BEHIND] = {SIM_PROGRESS,
                                        "progress.follower_left_behind", NULL},
    [SIM_CHECK_TIMEOUT_TOO_SHORT] = {SETTINGS_OBEYED,
                                     "settings_obeyed.timeout_too_short", NULL},
    [SIM_CHECK_TIMEOUT_TOO_LONG] = {SETTINGS_OBEYED,
                                    "settings_obeyed.timeout_too_long", NULL},
    [SIM_CHECK_HEARTBEAT_LATE] = {SETTINGS_OBEYED,
                                  "settings_obeyed.heartbeat_late", NULL},
    [SIM_CHECK_PRE_VOTE_IGNORED] = {SETTINGS_OBEYED,
                                    "settings_obeyed.pre_vote_ignored", NULL},
    [SIM_CHECK_PRE_VOTE_DISTURBS] = {SETTINGS_OBEYED,
                                     "settings_obeyed.pre_vote_disturbs", NULL},
    [SIM_CHECK_QUORUM_NOT_CHECKED] = {SETTINGS_OBEYED,
                                      "settings_obeyed.quorum_not_checked",
                                      NULL},
    [SIM_CHECK_LEADS_WITHOUT_DISK] = {SETTINGS_OBEYED,
                                      "settings_obeyed.leads_without_disk",
                                      NULL},
    [SIM_CHECK_STEPS_DOWN_WITHOUT_CAUSE] =
        {SETTINGS_OBEYED, "settings_obeyed.steps_down_without_cause", NULL},
    [SIM_CHECK_VOTER_NOT_CAUGHT_UP] = {SETTINGS_OBEYED,
                                       "settings_obeyed.voter_not_caught_up",
                                       NULL},
    [SIM_CHECK_MESSAGE_TOO_LARGE] = {SETTINGS_OBEYED,
                                     "settings_obeyed.message_too_large", NULL},
    [SIM_CHECK_TOO_MUCH_IN_FLIGHT] = {SETTINGS_OBEYED,
                                      "settings_obeyed.too_much_in_flight",
                                      NULL},
    [SIM_CHECK_TOO_MUCH_UNCOMMITTED] = {SETTINGS_OBEYED,
                                        "settings_obeyed.too_much_uncommitted",
                                        NULL},
    [SIM_CHECK_TOO_MANY_READS] = {SETTINGS_OBEYED,
                                  "settings_obeyed.too_many_reads", NULL},
    [SIM_CHECK_TOO_MANY_SESSIONS] = {SETTINGS_OBEYED,
                                     "settings_obeyed.too_many_sessions", NULL},
    [SIM_CHECK_LEASE_TOO_LONG] = {SETTINGS_OBEYED,
                                  "settings_obeyed.lease_too_long", NULL},
    [SIM_CHECK_TRANSFER_TO_ANOTHER] = {SETTINGS_OBEYED,
                                       "settings_obeyed.transfer_to_another",
                                       NULL},
    [SIM_CHECK_TIME_STANDS_STILL] =
        {SIM_CONTRACT, "contract.time_stands_still",
         "virtual time stands still at _ us: clients, links and disks answer, "
         "or timers come, without any delay"},
    [SIM_CHECK_TIMER_NEVER_ADVANCES] =
        {SIM_CONTRACT, "contract.timer_never_advances",
         "node _: TIMER is set more than _ times for the moment at which it is "
         "due: time stands still"},
    [SIM_CHECK_BOOTSTRAP_TOO_LARGE] = {SIM_CONTRACT,
                                       "contract.bootstrap_too_large",
                                       "bootstrap() wants _ bytes"},
    [SIM_CHECK_REFUSED_DURABLE_STATE] =
        {SIM_CONTRACT, "contract.refused_durable_state",
         "node _: create() refused what was durable"},
    [SIM_CHECK_STEP_WITHOUT_MEMORY] = {SIM_CONTRACT,
                                       "contract.step_without_memory",
                                       "node _: step() _"},
    [SIM_CHECK_STEP_REFUSED_INPUT] = {SIM_CONTRACT,
                                      "contract.step_refused_input",
                                      "node _: step() _"},
    [SIM_CHECK_STOPPED_WITHOUT_WRITE_ERROR] =
        {SIM_CONTRACT, "contract.stopped_without_write_error",
         "node _: step() _"},
    [SIM_CHECK_STEP_UNKNOWN_STATUS] = {SIM_CONTRACT,
                                       "contract.step_unknown_status",
                                       "node _: step() _"},
    [SIM_CHECK_OUTPUTS_WHEN_STOPPED] = {SIM_CONTRACT,
                                        "contract.outputs_when_stopped",
                                        "node _: stopped, and answered"},
    [SIM_CHECK_OUTPUTS_NULL] = {SIM_CONTRACT, "contract.outputs_null",
                                "node _: step() answers with _"},
    [SIM_CHECK_TOO_MANY_OUTPUTS] = {SIM_CONTRACT, "contract.too_many_outputs",
                                    "node _: step() answers with _"},
    [SIM_CHECK_UNKNOWN_OUTPUT_KIND] = {SIM_CONTRACT,
                                       "contract.unknown_output_kind",
                                       "node _: _ with _"},
    [SIM_CHECK_NULL_BYTES] = {SIM_CONTRACT, "contract.null_bytes",
                              "node _: _ with _"},
    [SIM_CHECK_TOO_MANY_BYTES] = {SIM_CONTRACT, "contract.too_many_bytes",
                                  "node _: _ with _"},
    [SIM_CHECK_NULL_ENTRIES] = {SIM_CONTRACT, "contract.null_entries",
                                "node _: _ with _"},
    [SIM_CHECK_TOO_MANY_ENTRIES] = {SIM_CONTRACT, "contract.too_many_entries",
                                    "node _: _ with _"},
    [SIM_CHECK_UNKNOWN_ENTRY_KIND] = {SIM_CONTRACT,
                                      "contract.unknown_entry_kind",
                                      "node _: _ with _"},
    [SIM_CHECK_OMITTED_PAYLOAD_PRESENT] = {SIM_CONTRACT,
                                           "contract.omitted_payload_present",
                                           "node _: _ with _"},
    [SIM_CHECK_UNKNOWN_VOTE] = {SIM_CONTRACT, "contract.unknown_vote",
                                "node _: _ with _"},
    [SIM_CHECK_UNKNOWN_REASON] = {SIM_CONTRACT, "contract.unknown_reason",
                                  "node _: _ with _"},
    [SIM_CHECK_UNKNOWN_LEADER] = {SIM_CONTRACT, "contract.unknown_leader",
                                  "node _: _ with _"},
    [SIM_CHECK_VIEW_UNKNOWN_ROLE] = {SIM_CONTRACT, "contract.view_unknown_role",
                                     "node _: inspect() shows _"},
    [SIM_CHECK_VIEW_UNKNOWN_LEADER] = {SIM_CONTRACT,
                                       "contract.view_unknown_leader",
                                       "node _: inspect() shows _"},
    [SIM_CHECK_VIEW_UNKNOWN_VOTE] = {SIM_CONTRACT, "contract.view_unknown_vote",
                                     "node _: inspect() shows _"},
    [SIM_CHECK_UNKNOWN_MEMBERS] =
        {SIM_CONTRACT, "contract.unknown_members",
         "node _: members() has nodes that there are not"},
    [SIM_CHECK_UNKNOWN_MESSAGE_KIND] =
        {SIM_CONTRACT, "contract.unknown_message_kind",
         "node _: classify() knows a kind of message that there is not"},
    [SIM_CHECK_SEND_TO_NON_PEER] = {SIM_CONTRACT, "contract.send_to_non_peer",
                                    "node _: SEND to _, which is no peer"},
    [SIM_CHECK_SEND_AFTER_UNKNOWN_WRITE] =
        {SIM_CONTRACT, "contract.send_after_unknown_write",
         "node _: SEND after write _, the last one is _"},
    [SIM_CHECK_MESSAGES_WITHOUT_END] =
        {SIM_CONTRACT, "contract.messages_without_end",
         "node _: SEND, with _ messages under way: they make each other, "
         "without end"},
    [SIM_CHECK_TWO_WRITES_IN_STEP] = {SIM_CONTRACT,
                                      "contract.two_writes_in_step",
                                      "node _: two WRITEs in a step"},
    [SIM_CHECK_WRONG_WRITE_ID] = {SIM_CONTRACT, "contract.wrong_write_id",
                                  "node _: WRITE has id _, expected _"},
    [SIM_CHECK_SNAPSHOT_OF_UNKNOWN_LOG] =
        {SIM_CONTRACT, "contract.snapshot_of_unknown_log",
         "node _: WRITE has a snapshot of entry _ of term _, which no log has"},
    [SIM_CHECK_SNAPSHOT_BESIDE_OTHER_LOG] =
        {SIM_CONTRACT, "contract.snapshot_beside_other_log",
         "node _: WRITE has a snapshot of entry _ of term _, which its log "
         "does not contain, and keeps the log"},
    [SIM_CHECK_TRUNCATES_BEYOND_LOG] =
        {SIM_CONTRACT, "contract.truncates_beyond_log",
         "node _: WRITE truncates from _, its log ends at _"},
    [SIM_CHECK_TRUNCATES_BEFORE_LOG] =
        {SIM_CONTRACT, "contract.truncates_before_log",
         "node _: WRITE truncates from _, its log begins at _"},
    [SIM_CHECK_DROPS_BEYOND_SNAPSHOT] =
        {SIM_CONTRACT, "contract.drops_beyond_snapshot",
         "node _: WRITE drops entries before _, its snapshot ends at _"},
    [SIM_CHECK_ENTRIES_AFTER_REPLACED_LOG] =
        {SIM_CONTRACT, "contract.entries_after_replaced_log",
         "node _: WRITE has entries, and does not truncate the log that its "
         "snapshot replaced, of which the disk still has some"},
    [SIM_CHECK_GAP_IN_LOG] = {SIM_CONTRACT, "contract.gap_in_log",
                              "node _: WRITE begins at _, its log ends at _"},
    [SIM_CHECK_RESTORE_WITHOUT_PAYLOAD] =
        {SIM_CONTRACT, "contract.restore_without_payload",
         "node _: _ _ without its payload, and the node is no witness"},
    [SIM_CHECK_RESTORE_UNREADABLE_IMAGE] =
        {SIM_CONTRACT, "contract.restore_unreadable_image",
         "node _: RESTORE up to _ with _ bytes that are no image"},
    [SIM_CHECK_RESTORE_WENT_BACK] =
        {SIM_CONTRACT, "contract.restore_went_back",
         "node _: RESTORE up to _, applied was up to _"},
    [SIM_CHECK_RESTORE_OF_UNKNOWN_LOG] =
        {SIM_CONTRACT, "contract.restore_of_unknown_log",
         "node _: RESTORE of entry _ of term _, which no log has"},
    [SIM_CHECK_RESTORE_BEFORE_DURABLE] =
        {SIM_CONTRACT, "contract.restore_before_durable",
         "node _: RESTORE of entry _ of term _, which is not durable on its "
         "disk"},
    [SIM_CHECK_APPLY_WITHOUT_PAYLOAD] =
        {SIM_CONTRACT, "contract.apply_without_payload",
         "node _: _ _ without its payload, and the node is no witness"},
    [SIM_CHECK_APPLY_OUT_OF_ORDER] =
        {SIM_CONTRACT, "contract.apply_out_of_order",
         "node _: APPLY begins at _, the last one ended at _"},
    [SIM_CHECK_APPLY_BEFORE_DURABLE] =
        {SIM_CONTRACT, "contract.apply_before_durable",
         "node _: APPLY up to _, which is not durable on its disk"},
    [SIM_CHECK_ANSWER_NOT_ASKED] = {SIM_CONTRACT, "contract.answer_not_asked",
                                    "node _: _ _ _"},
    [SIM_CHECK_ANSWERED_TWICE] = {SIM_CONTRACT, "contract.answered_twice",
                                  "node _: _ _ _"},
    [SIM_CHECK_NO_ANSWER] =
        {SIM_CONTRACT, "contract.no_answer",
         "node _: neither ACCEPTED nor REJECTED what it was asked with tag _"},
    [SIM_CHECK_READY_BEFORE_APPLIED] =
        {SIM_CONTRACT, "contract.ready_before_applied",
         "node _: READY at _, applied is up to _"},
    [SIM_CHECK_READY_WITHOUT_STATE] =
        {SIM_CONTRACT, "contract.ready_without_state",
         "node _: READY _, but its state lacks commands, as a witness'"},
    [SIM_CHECK_READY_NOT_ASKED] = {SIM_CONTRACT, "contract.ready_not_asked",
                                   "node _: READY _, which nobody waits for"},
};

const char *sim_check_name(enum sim_check check)
{
    assert((unsigned)check < SIM_CHECK_COUNT);
    return checks[check].name;
}

enum sim_check sim_check_named(const char *name)
{
    for (int i = 0; name != NULL && i < SIM_CHECK_COUNT; i++) {
        if (strcmp(checks[i].name, name) == 0) {
            return (enum sim_check)i;
        }
    }
    return SIM_CHECK_COUNT;
}

enum sim_property sim_check_property(enum sim_check check)
{
    assert((unsigned)check < SIM_CHECK_COUNT);
    return checks[check].property;
}

const char *sim_check_kind(enum sim_check check)
{
    assert((unsigned)check < SIM_CHECK_COUNT);
    return checks[check].released != NULL ? checks[check].released
                                          : checks[check].name;
}
