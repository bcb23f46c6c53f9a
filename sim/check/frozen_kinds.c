/* Maps each check to its kind: the message, with "_" for each value, by which
 * the first release (7f2cc16) identified it in saved failures. Do not edit this
 * table. A newer check needs no row: its kind is its name. */
#include "sim/check/checks.h"

#include <assert.h>

static const char *const kinds[SIM_CHECK_COUNT] = {
    [SIM_CHECK_SECOND_LEADER_IN_TERM] =
        "node _ became leader of term _, in which node _ was elected at _.",
    [SIM_CHECK_LOG_OVERWRITTEN] =
        "node _, leader of term _, overwrote or deleted its log from index _ "
        "on: it ended with _, and now it ends with _.",
    [SIM_CHECK_DIFFERENT_ENTRIES_BEFORE] =
        "two logs have _, but differ before it: it follows _ in _, and _ in _.",
    [SIM_CHECK_DIFFERENT_ENTRY] = "_ is not the same in two logs: one _ of "
                                  "size _ in _, another _ of size _ in _.",
    [SIM_CHECK_TERM_DECREASES] = "the terms in _ decrease: _ follows _.",
    [SIM_CHECK_MEMORY_DIFFERS_FROM_WRITES] =
        "the log of node _ in memory is not the one it writes: it shows entry "
        "_ of term _ as its last, but what it wrote ends with _.",
    [SIM_CHECK_ENTRY_OF_LATER_TERM] =
        "the log of node _ ends with _, but the node is in term _ only.",
    [SIM_CHECK_NEW_LEADER_LACKS_ENTRY] =
        "node _ became leader of term _ without _, which node _ held committed "
        "in term _; node _ has _ there.",
    [SIM_CHECK_LATER_LEADER_LACKS_ENTRY] =
        "node _ holds _ committed in term _, but node _ became leader of term "
        "_ at _ without it: it had _ there.",
    [SIM_CHECK_COMMITTED_DIFFERENT_ENTRY] =
        "node _ holds its log committed up to _, but the log has _ where node "
        "_ held _ committed in term _.",
    [SIM_CHECK_APPLIED_DIFFERENT_ENTRY] =
        "node _ applied another entry at _ than the committed one: its own is "
        "of term _ with _ bytes; node _ held _ with _ bytes committed in term "
        "_.",
    [SIM_CHECK_APPLIED_UNCOMMITTED_ENTRY] =
        "node _ applied entry _, but holds its log committed up to _ only.",
    [SIM_CHECK_APPLIED_OUT_OF_ORDER] =
        "node _ applied entry _ after entry _, out of order.",
    [SIM_CHECK_APPLIED_DISCARDED_ENTRY] =
        "node _ applied entry _, which it can have from nowhere: all servers "
        "have replaced the entries up to _ at least by snapshots.",
    [SIM_CHECK_APPLIED_WITHOUT_PAYLOAD] =
        "node _ applied entry _ without its payload, but never was a witness.",
    [SIM_CHECK_DIFFERENT_STATE] = "node _ has another state than node _ had, "
                                  "after both applied the entries up to _.",
    [SIM_CHECK_RESTORED_OUT_OF_RANGE] =
        "node _ took the state after entry _, when it had applied entries up "
        "to _ and held its log committed up to _.",
    [SIM_CHECK_RESTORED_DISCARDED_STATE] =
        "node _ took the state after _, which it can have from nowhere: all "
        "servers have snapshots up to _ at least.",
    [SIM_CHECK_RESTORED_DIFFERENT_ENTRY] =
        "node _ took the state after _, where _ is committed.",
    [SIM_CHECK_SECOND_VOTE_IN_TERM] =
        "node _ voted twice in term _: for node _ before, and now for node _.",
    [SIM_CHECK_TERM_WENT_BACK] = "node _ went back from term _ to term _.",
    [SIM_CHECK_DURABLE_TERM_WENT_BACK] =
        "node _ had term _ on its disk and now goes on from term _ there.",
    [SIM_CHECK_COMMIT_INDEX_WENT_BACK] =
        "node _ held its log committed up to _ and now up to _ only.",
    [SIM_CHECK_COMMIT_INDEX_BEYOND_LOG] =
        "node _ holds its log committed up to _, but the log ends at _.",
    [SIM_CHECK_VOTE_NOT_DURABLE] =
        "node _ _ in term _, but its disk does not hold the vote for node _ "
        "that this takes: it holds _.",
    [SIM_CHECK_TERM_NOT_DURABLE] =
        "a message of term _ from node _ to node _ left, but its disk holds _.",
    [SIM_CHECK_ACKNOWLEDGED_IN_OLD_TERM] =
        "node _ acknowledged entries to node _ in term _, but its disk holds _ "
        "by then.",
    [SIM_CHECK_ENTRIES_NOT_DURABLE] =
        "node _ acknowledged entries up to _ to node _ in term _, but the log "
        "on its disk ends with _.",
    [SIM_CHECK_ACKNOWLEDGED_TO_NON_LEADER] =
        "node _ acknowledged entries to node _ in term _, in which that was "
        "never leader.",
    [SIM_CHECK_ACKNOWLEDGED_DIFFERENT_ENTRY] =
        "node _ acknowledged entries up to _ to node _, the leader of term _, "
        "but its disk has _ where the leader has _.",
    [SIM_CHECK_COMMITTED_BY_MINORITY] =
        "node _ _ _, which only _ of the disks of _ _ hold (__) where _ must.",
    [SIM_CHECK_COMMITTED_BY_WITNESSES] =
        "node _ _ _, which of the disks of voters only those of witnesses "
        "hold: none of them has the command.",
    [SIM_CHECK_DROPPED_BY_MAJORITY] =
        "node _ _ _, which only _ of the disks of _ _ hold (__) where _ must.",
    [SIM_CHECK_DROPPED_BY_ALL_BUT_WITNESSES] =
        "node _ _ _, which of the disks of voters only those of witnesses "
        "hold: none of them has the command.",
    [SIM_CHECK_INVALID_CHANGE] = "node _, leader of term _, changed the "
                                 "members with _ after those of _: _.",
    [SIM_CHECK_EARLIER_CHANGE_UNCOMMITTED] =
        "node _, leader of term _, changed the members with _ while the change "
        "before, with _, was not committed: it held its log committed up to _.",
    [SIM_CHECK_NOTHING_COMMITTED_IN_OWN_TERM] =
        "node _, leader of term _, changed the members with _ before anything "
        "of its own term was committed: the last that it held committed was _.",
    [SIM_CHECK_UNREADABLE_CONFIGURATION] =
        "the log of node _ has a configuration that nobody can read: _.",
    [SIM_CHECK_OUTDATED_CONFIGURATION] =
        "the latest configuration in the log of node _ is that of _, but the "
        "node goes by that of _.",
    [SIM_CHECK_DIFFERENT_MEMBERS] =
        "the members are _ by the latest configuration in the log of node _, "
        "that of _, but the node has __.",
    [SIM_CHECK_SNAPSHOT_WENT_BACK] = "node _ had a snapshot up to entry _ and "
                                     "now has one up to entry _ only.",
    [SIM_CHECK_SNAPSHOT_OF_UNCOMMITTED_ENTRY] =
        "node _ has a snapshot up to _, which is not committed: up to _ "
        "entries are, the last of them _.",
    [SIM_CHECK_SNAPSHOT_DIFFERS_FROM_LOG] =
        "node _ begins with a snapshot up to _, where its log has _.",
    [SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_MEMBERS] =
        "the members after _ are _ by the log, but _ by the snapshot of node "
        "__.",
    [SIM_CHECK_RESTORED_UNAPPLIED_ENTRY] =
        "node _ took the state after entry _, which nobody applied: up to _ "
        "entries were.",
    [SIM_CHECK_RESTORED_UNKNOWN_STATE] =
        "node _ took the state after entry _ from a snapshot, but no state "
        "machine ever had that: they came to _.",
    [SIM_CHECK_RESTORED_DIFFERENT_STATE] =
        "node _ has another state by its snapshot than node _ had by its log, "
        "after entry _.",
    [SIM_CHECK_CLOSED_UNKNOWN_SESSION] =
        "node _ closed session _ when it applied entry _, but there is no such "
        "session, or it was closed before.",
    [SIM_CHECK_CLOSED_DIFFERENT_SESSION] =
        "node _ closed session _ when it applied entry _, where the first that "
        "applied it closed session _ (0 is none).",
    [SIM_CHECK_WRONG_COMMAND_STATUS] =
        "node _ took entry _, command _ of session _, _; by the log before it, "
        "it is to be taken _.",
    [SIM_CHECK_NO_VALID_ORDER] = "_.",
    [SIM_CHECK_NOT_RECOVERED_IN_TIME] = "when the time to recover was over: _.",
    [SIM_CHECK_TIME_STANDS_STILL] =
        "virtual time stands still at _ us: clients, links and disks answer, "
        "or timers come, without any delay",
    [SIM_CHECK_TIMER_NEVER_ADVANCES] =
        "node _: TIMER is set more than _ times for the moment at which it is "
        "due: time stands still",
    [SIM_CHECK_BOOTSTRAP_TOO_LARGE] = "bootstrap() wants _ bytes",
    [SIM_CHECK_REFUSED_DURABLE_STATE] =
        "node _: create() refused what was durable",
    [SIM_CHECK_STEP_WITHOUT_MEMORY] = "node _: step() _",
    [SIM_CHECK_STEP_REFUSED_INPUT] = "node _: step() _",
    [SIM_CHECK_STOPPED_WITHOUT_WRITE_ERROR] = "node _: step() _",
    [SIM_CHECK_STEP_UNKNOWN_STATUS] = "node _: step() _",
    [SIM_CHECK_OUTPUTS_WHEN_STOPPED] = "node _: stopped, and answered",
    [SIM_CHECK_OUTPUTS_NULL] = "node _: step() answers with _",
    [SIM_CHECK_TOO_MANY_OUTPUTS] = "node _: step() answers with _",
    [SIM_CHECK_UNKNOWN_OUTPUT_KIND] = "node _: _ with _",
    [SIM_CHECK_NULL_BYTES] = "node _: _ with _",
    [SIM_CHECK_TOO_MANY_BYTES] = "node _: _ with _",
    [SIM_CHECK_NULL_ENTRIES] = "node _: _ with _",
    [SIM_CHECK_TOO_MANY_ENTRIES] = "node _: _ with _",
    [SIM_CHECK_UNKNOWN_ENTRY_KIND] = "node _: _ with _",
    [SIM_CHECK_OMITTED_PAYLOAD_PRESENT] = "node _: _ with _",
    [SIM_CHECK_UNKNOWN_VOTE] = "node _: _ with _",
    [SIM_CHECK_UNKNOWN_REASON] = "node _: _ with _",
    [SIM_CHECK_UNKNOWN_LEADER] = "node _: _ with _",
    [SIM_CHECK_VIEW_UNKNOWN_ROLE] = "node _: inspect() shows _",
    [SIM_CHECK_VIEW_UNKNOWN_LEADER] = "node _: inspect() shows _",
    [SIM_CHECK_VIEW_UNKNOWN_VOTE] = "node _: inspect() shows _",
    [SIM_CHECK_UNKNOWN_MEMBERS] =
        "node _: members() has nodes that there are not",
    [SIM_CHECK_UNKNOWN_MESSAGE_KIND] =
        "node _: classify() knows a kind of message that there is not",
    [SIM_CHECK_SEND_TO_NON_PEER] = "node _: SEND to _, which is no peer",
    [SIM_CHECK_SEND_AFTER_UNKNOWN_WRITE] =
        "node _: SEND after write _, the last one is _",
    [SIM_CHECK_MESSAGES_WITHOUT_END] = "node _: SEND, with _ messages under "
                                       "way: they make each other, without end",
    [SIM_CHECK_TWO_WRITES_IN_STEP] = "node _: two WRITEs in a step",
    [SIM_CHECK_WRONG_WRITE_ID] = "node _: WRITE has id _, expected _",
    [SIM_CHECK_SNAPSHOT_OF_UNKNOWN_LOG] =
        "node _: WRITE has a snapshot of entry _ of term _, which no log has",
    [SIM_CHECK_SNAPSHOT_BESIDE_OTHER_LOG] =
        "node _: WRITE has a snapshot of entry _ of term _, which its log does "
        "not contain, and keeps the log",
    [SIM_CHECK_TRUNCATES_BEYOND_LOG] =
        "node _: WRITE truncates from _, its log ends at _",
    [SIM_CHECK_TRUNCATES_BEFORE_LOG] =
        "node _: WRITE truncates from _, its log begins at _",
    [SIM_CHECK_DROPS_BEYOND_SNAPSHOT] =
        "node _: WRITE drops entries before _, its snapshot ends at _",
    [SIM_CHECK_ENTRIES_AFTER_REPLACED_LOG] =
        "node _: WRITE has entries, and does not truncate the log that its "
        "snapshot replaced, of which the disk still has some",
    [SIM_CHECK_GAP_IN_LOG] = "node _: WRITE begins at _, its log ends at _",
    [SIM_CHECK_RESTORE_WITHOUT_PAYLOAD] =
        "node _: _ _ without its payload, and the node is no witness",
    [SIM_CHECK_RESTORE_UNREADABLE_IMAGE] =
        "node _: RESTORE up to _ with _ bytes that are no image",
    [SIM_CHECK_RESTORE_WENT_BACK] =
        "node _: RESTORE up to _, applied was up to _",
    [SIM_CHECK_RESTORE_OF_UNKNOWN_LOG] =
        "node _: RESTORE of entry _ of term _, which no log has",
    [SIM_CHECK_RESTORE_BEFORE_DURABLE] = "node _: RESTORE of entry _ of term "
                                         "_, which is not durable on its disk",
    [SIM_CHECK_APPLY_WITHOUT_PAYLOAD] =
        "node _: _ _ without its payload, and the node is no witness",
    [SIM_CHECK_APPLY_OUT_OF_ORDER] =
        "node _: APPLY begins at _, the last one ended at _",
    [SIM_CHECK_APPLY_BEFORE_DURABLE] =
        "node _: APPLY up to _, which is not durable on its disk",
    [SIM_CHECK_ANSWER_NOT_ASKED] = "node _: _ _ _",
    [SIM_CHECK_ANSWERED_TWICE] = "node _: _ _ _",
    [SIM_CHECK_NO_ANSWER] =
        "node _: neither ACCEPTED nor REJECTED what it was asked with tag _",
    [SIM_CHECK_READY_BEFORE_APPLIED] = "node _: READY at _, applied is up to _",
    [SIM_CHECK_READY_WITHOUT_STATE] =
        "node _: READY _, but its state lacks commands, as a witness'",
    [SIM_CHECK_READY_NOT_ASKED] = "node _: READY _, which nobody waits for",
};

const char *sim_check_kind(enum sim_check check)
{
    assert((unsigned)check < SIM_CHECK_COUNT);
    return kinds[check] != NULL ? kinds[check] : sim_check_name(check);
}
