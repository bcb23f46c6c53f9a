/* What each situation is called, and what it is. */
#include <assert.h>

#include "sim/checks/coverage/situations.h"

struct words {
    const char *heading; /* of the group that begins here; else NULL */
    const char *name;
    const char *text;
};

static const struct words all_words[] = {
    [SIM_SPLIT_VOTE] = {"Elections", "split_vote",
                        "Two or more candidates of a term gave up, and no "
                        "server was elected in it (paper, 5.2)."},
    [SIM_VOTE_REFUSED_FOR_OLDER_LOG] =
        {NULL, "vote_refused_for_older_log",
         "A voter that was free to vote refused because the candidate's log "
         "ended before its own (5.4.1)."},
    [SIM_VOTE_REFUSED_AS_GIVEN] =
        {NULL, "vote_refused_as_given",
         "A follower was asked for its vote in a term in which it had voted "
         "for another server (5.2)."},
    [SIM_PRE_VOTE_REFUSED] =
        {NULL, "pre_vote_refused",
         "A pre-candidate was refused a pre-vote (dissertation, 9.6)."},
    [SIM_ELECTION_BY_BARE_MAJORITY] =
        {NULL, "election_by_bare_majority",
         "A leader was elected while every voter that did not vote for it was "
         "down, in a later term, or had voted for another candidate (5.2)."},
    [SIM_LEADER_BESIDE_OLDER_LEADER] =
        {NULL, "leader_beside_older_leader",
         "A leader was elected while the leader of an older term was still "
         "active (5.2)."},
    [SIM_LEADER_DEPOSED_BY_CHECK_QUORUM] =
        {NULL, "leader_deposed_by_check_quorum",
         "A leader got no answers from a majority and stepped down in its own "
         "term (dissertation, 6.2)."},
    [SIM_LEADER_DEPOSED_BY_HIGHER_TERM] =
        {NULL, "leader_deposed_by_higher_term",
         "A leader learned of a higher term from a message and stepped down "
         "(5.1)."},
    [SIM_CANDIDATE_YIELDS_TO_LEADER] =
        {NULL, "candidate_yields_to_leader",
         "A candidate heard from the leader of its own term and followed it "
         "(5.2)."},
    [SIM_PRE_CANDIDATE_YIELDS_TO_LEADER] =
        {NULL, "pre_candidate_yields_to_leader",
         "A pre-candidate heard from the leader of its term again, and "
         "disturbed no server (dissertation, 9.6)."},
    [SIM_CANDIDATE_OVERTAKEN] =
        {NULL, "candidate_overtaken",
         "A candidate learned of a higher term from a message and gave up "
         "(5.1)."},
    [SIM_LATE_VOTE] =
        {NULL, "late_vote",
         "A vote for an older term arrived, which must not count (5.2)."},

    [SIM_TRUNCATION] = {"Replication", "truncation",
                        "A follower dropped an entry that conflicted with the "
                        "leader's (5.3)."},
    [SIM_TRUNCATION_OF_SEVERAL] =
        {NULL, "truncation_of_several",
         "A follower dropped more than one entry at once (5.3, Figure 7)."},
    [SIM_BACK_OFF_IN_STEPS] = {NULL, "back_off_in_steps",
                               "A follower refused entries again, because of "
                               "another term further back in its log, before "
                               "the leader found where the logs agree (5.3)."},
    [SIM_OLD_ENTRY_COMMITTED_BY_NEW] =
        {NULL, "old_entry_committed_by_new",
         "A leader committed an entry of an older term, together with one of "
         "its own (5.4.2, Figure 8)."},
    [SIM_COMMIT_BEFORE_OWN_DISK] =
        {NULL, "commit_before_own_disk",
         "A leader committed an entry that was not yet on its own disk "
         "(dissertation, 10.2.1)."},
    [SIM_COMMIT_BY_OWN_DISK] =
        {NULL, "commit_by_own_disk",
         "Of several voters, the leader's own disk completed the majority "
         "(dissertation, 10.2.1)."},
    [SIM_APPEND_REPEATED] =
        {NULL, "append_repeated",
         "An AppendEntries held only entries that the follower already had, "
         "not all of them committed (5.3)."},
    [SIM_APPEND_BELOW_COMMIT] = {NULL, "append_below_commit",
                                 "An AppendEntries arrived so late that all "
                                 "its entries were already committed (5.3)."},
    [SIM_APPEND_BEYOND_END] =
        {NULL, "append_beyond_end",
         "An AppendEntries began beyond the end of the follower's log, because "
         "an earlier one was lost or still in flight (5.3)."},
    [SIM_APPEND_OF_DEPOSED_LEADER] =
        {NULL, "append_of_deposed_leader",
         "An AppendEntries of an older term arrived (5.1)."},
    [SIM_WINDOW_FULL] =
        {NULL, "window_full",
         "Entries waited, with others in flight, until an acknowledgement made "
         "room for them (dissertation, 10.2.2)."},
    [SIM_BACK_PRESSURE] =
        {NULL, "back_pressure",
         "A leader refused a command because too much of its log was "
         "uncommitted (dissertation, 10.2)."},

    [SIM_SNAPSHOT_MADE] = {"Snapshots", "snapshot_made",
                           "A server compacted its log (dissertation, 5.1)."},
    [SIM_SNAPSHOT_INSTALLED] =
        {NULL, "snapshot_installed",
         "A follower installed a leader's snapshot (5.1; paper, Figure 13)."},
    [SIM_SNAPSHOT_INSTALLED_IN_CHUNKS] =
        {NULL, "snapshot_installed_in_chunks",
         "A follower installed a snapshot that arrived in more than one chunk "
         "(paper, Figure 13)."},
    [SIM_SNAPSHOT_INSTALLED_AFTER_CRASH] =
        {NULL, "snapshot_installed_after_crash",
         "A follower crashed between the chunks of a snapshot, and installed "
         "one later (paper, Figure 13)."},
    [SIM_SNAPSHOT_CONTINUED_BY_NEXT_LEADER] =
        {NULL, "snapshot_continued_by_next_leader",
         "A new leader continued a snapshot where the previous leader had "
         "stopped (paper, Figure 13)."},
    [SIM_SNAPSHOT_SUPERSEDED] =
        {NULL, "snapshot_superseded",
         "A newer snapshot began to arrive before the previous one was "
         "complete (paper, section 7)."},
    [SIM_SNAPSHOT_NOT_NEEDED] =
        {NULL, "snapshot_not_needed",
         "A snapshot was offered to a server that had already committed all of "
         "it (paper, Figure 13, step 6)."},
    [SIM_SNAPSHOT_TWICE_IN_A_ROW] =
        {NULL, "snapshot_twice_in_a_row",
         "A follower installed a second snapshot before it got a single entry "
         "after the first (paper, section 7)."},
    [SIM_LOG_COMPACTED_WHILE_SENDING] =
        {NULL, "log_compacted_while_sending",
         "A leader compacted its log while a snapshot was in flight to a "
         "follower (dissertation, 5.1.3)."},
    [SIM_RESTART_FROM_SNAPSHOT] = {NULL, "restart_from_snapshot",
                                   "A server started from a snapshot that "
                                   "replaces entries (dissertation, 5.1)."},
    [SIM_SNAPSHOT_LOST_IN_CRASH] =
        {NULL, "snapshot_lost_in_crash",
         "A server crashed while it wrote a snapshot, and restarted with the "
         "previous one (dissertation, 5.1)."},

    [SIM_JOINT_ENTERED] = {"Members", "joint_entered",
                           "A leader appended a joint configuration "
                           "(dissertation, 4.3)."},
    [SIM_JOINT_LEFT] = {NULL, "joint_left",
                        "A leader appended the configuration that ends a joint "
                        "one (dissertation, 4.3)."},
    [SIM_JOINT_LEFT_BY_LATER_LEADER] =
        {NULL, "joint_left_by_later_leader",
         "A leader ended a joint configuration that a leader of an earlier "
         "term had begun (dissertation, 4.3)."},
    [SIM_JOINT_SPANS_LEADER_CHANGE] =
        {NULL, "joint_spans_leader_change",
         "A leader was elected by a joint configuration (dissertation, 4.3)."},
    [SIM_JOINT_ROLLED_BACK] =
        {NULL, "joint_rolled_back",
         "A server dropped a joint configuration from its log (dissertation, "
         "4.1)."},
    [SIM_CONFIGURATION_ROLLED_BACK] =
        {NULL, "configuration_rolled_back",
         "A server dropped a configuration from its log, and returned to the "
         "previous members (dissertation, 4.1)."},
    [SIM_CHANGE_REFUSED_BEFORE_NO_OP] =
        {NULL, "change_refused_before_no_op",
         "A leader that had not committed an entry of its term refused to "
         "change the members (dissertation, 4.1; the correction of 2015)."},
    [SIM_CHANGE_REFUSED_AS_PENDING] =
        {NULL, "change_refused_as_pending",
         "A change of the members was refused because the previous one was not "
         "complete (dissertation, 4.1)."},
    [SIM_LEARNER_PROMOTED] =
        {NULL, "learner_promoted",
         "A leader promoted a learner to a voter (dissertation, 4.2.1)."},
    [SIM_PROMOTION_REFUSED] = {NULL, "promotion_refused",
                               "A server that lags, or is not yet a learner, "
                               "was not made a voter (dissertation, 4.2.1)."},
    [SIM_LEADER_REMOVES_ITSELF] =
        {NULL, "leader_removes_itself",
         "A leader appended a configuration in which it does not vote "
         "(dissertation, 4.2.2)."},
    [SIM_REMOVED_LEADER_HANDS_OVER] =
        {NULL, "removed_leader_hands_over",
         "A removed leader told its successor to campaign, and the successor "
         "was elected (dissertation, 4.2.2 and 3.10)."},
    [SIM_OUTSIDER_CAMPAIGNS_IN_VAIN] =
        {NULL, "outsider_campaigns_in_vain",
         "A non-member asked a voter for its vote in a higher term, and "
         "neither got the vote nor raised the voter's term (dissertation, "
         "4.2.3)."},
    [SIM_STRANGER_GETS_FIRST_ENTRIES] =
        {NULL, "stranger_gets_first_entries",
         "A server with an empty log, which by its own knowledge is not a "
         "member, got its first entries (dissertation, 4.2.1)."},
    [SIM_LEADER_OF_UNCOMMITTED_MEMBERS] =
        {NULL, "leader_of_uncommitted_members",
         "A leader was elected by a configuration that it did not know to be "
         "committed (dissertation, 4.1)."},
    [SIM_WITNESS_DECIDES_VOTE] =
        {NULL, "witness_decides_vote",
         "A leader was elected with the vote of a witness, and would not have "
         "been elected without it."},
    [SIM_WITNESS_DECIDES_COMMIT] =
        {NULL, "witness_decides_commit",
         "An entry was committed with the acknowledgement of a witness, and "
         "would not have been committed without it."},

    [SIM_READ_CONFIRMED_BY_ROUND] =
        {"Reads, sessions, transfer", "read_confirmed_by_round",
         "A leader answered a read once another server had answered the leader "
         "(dissertation, 6.4)."},
    [SIM_READ_REFUSED_WITHOUT_QUORUM] =
        {NULL, "read_refused_without_quorum",
         "A read waited at a leader that stepped down because it had no "
         "majority (dissertation, 6.4 and 6.2)."},
    [SIM_READ_REFUSED_LEADER_LOST] =
        {NULL, "read_refused_leader_lost",
         "A read waited at a leader that learned of a higher term "
         "(dissertation, 6.4)."},
    [SIM_READ_WAITS_FOR_NO_OP] =
        {NULL, "read_waits_for_no_op",
         "A leader was asked for a read before an entry of its term was "
         "committed, and let the read wait (dissertation, 6.4)."},
    [SIM_READ_FORWARDED] =
        {NULL, "read_forwarded",
         "A follower answered a read after asking the leader how far it must "
         "apply first (dissertation, 6.4)."},
    [SIM_FORWARDED_READ_LOST] =
        {NULL, "forwarded_read_lost",
         "A follower dropped a read because its leader was silent, refused, or "
         "had stepped down (dissertation, 6.4)."},
    [SIM_LEASE_READ_SERVED] =
        {NULL, "lease_read_served",
         "A leader of several voters answered a read under its lease, in the "
         "step in which it was asked (dissertation, 6.4.1)."},
    [SIM_LEASE_READ_ASKS] =
        {NULL, "lease_read_asks",
         "A leader without a valid lease got a lease read, and had to ask the "
         "other servers (dissertation, 6.4.1)."},
    [SIM_SESSION_OPENED] = {NULL, "session_opened",
                            "A leader applied the opening of a client's "
                            "session (dissertation, 6.3)."},
    [SIM_SESSION_EXPIRED] =
        {NULL, "session_expired",
         "A session was closed to make room for another (dissertation, 6.3)."},
    [SIM_RETRY_REPEATED] = {NULL, "retry_repeated",
                            "A command reached the state machine again after "
                            "it had been applied (dissertation, 6.3)."},
    [SIM_COMMAND_OF_EXPIRED_SESSION] =
        {NULL, "command_of_expired_session",
         "A command reached the state machine after its session was closed "
         "(dissertation, 6.3)."},
    [SIM_TRANSFER_SUCCEEDED] =
        {NULL, "transfer_succeeded",
         "The target of a transfer campaigned at once and was elected "
         "(dissertation, 3.10)."},
    [SIM_TRANSFER_ABORTED] = {NULL, "transfer_aborted",
                              "A leader gave up a transfer of leadership and "
                              "accepted commands again (dissertation, 3.10)."},
    [SIM_TRANSFER_TARGET_BEHIND] =
        {NULL, "transfer_target_behind",
         "A leadership transfer began whose target first had to catch up "
         "(dissertation, 3.10)."},
    [SIM_PROPOSAL_REFUSED_IN_TRANSFER] =
        {NULL, "proposal_refused_in_transfer",
         "A command was refused because a leadership transfer was in progress "
         "(dissertation, 3.10)."},
    [SIM_TAKEOVER_BY_PRIORITY] =
        {NULL, "takeover_by_priority",
         "A leader transferred leadership on its own to a voter with a higher "
         "priority, and that voter was elected."},

    [SIM_VOTE_STORED_BUT_NEVER_SENT] =
        {"Storage, clocks, links", "vote_stored_but_never_sent",
         "A vote for another server reached the disk, but a crash kept the "
         "answer from being sent (paper, Figure 2)."},
    [SIM_VOTE_LOST_IN_CRASH] = {NULL, "vote_lost_in_crash",
                                "A vote for another server was only in memory, "
                                "and was lost in a crash (paper, Figure 2)."},
    [SIM_WRITES_PARTLY_SURVIVE] =
        {NULL, "writes_partly_survive",
         "Some of the entries that were being written survived a crash, and "
         "some did not."},
    [SIM_WRITES_LOST] =
        {NULL, "writes_lost",
         "All the entries that were being written were lost in a crash."},
    [SIM_FORMER_LEADER_RESTARTS] =
        {NULL, "former_leader_restarts",
         "A server that had crashed as a leader restarted."},
    [SIM_ALL_DOWN] = {NULL, "all_down",
                      "All servers, two or more, were down at once."},
    [SIM_CLOCK_JUMP_FIRES_TIMER] =
        {NULL, "clock_jump_fires_timer",
         "A clock jumped past the deadline of a timer."},
    [SIM_MAIL_TO_LATER_LIFE] = {NULL, "mail_to_later_life",
                                "A message was delivered to a server that had "
                                "crashed and restarted since it was sent."},
    [SIM_MAIL_OF_EARLIER_LIFE] = {NULL, "mail_of_earlier_life",
                                  "A message was delivered whose sender had "
                                  "crashed and restarted since it was sent."},
    [SIM_MAIL_AFTER_CUT] = {NULL, "mail_after_cut",
                            "A message was delivered over a link that had lost "
                            "an earlier one in a partition."},
    [SIM_WRITE_FAILED_AT_LEADER] =
        {NULL, "write_failed_at_leader",
         "A leader learned that one of its writes had failed."},
    [SIM_VOTE_WRITE_FAILED] = {NULL, "vote_write_failed",
                               "The write of a vote failed, for the server "
                               "itself or for another (paper, Figure 2)."},
    [SIM_TORN_ENTRY_DROPPED] = {NULL, "torn_entry_dropped",
                                "A server dropped, at its start, the record of "
                                "an entry that a crash had torn."},
    [SIM_LOG_VOID_AFTER_CRASH] =
        {NULL, "log_void_after_crash",
         "A server started from a new snapshot beside entries of an old log "
         "that the snapshot makes void: the crash came before these were "
         "truncated (dissertation, 5.1)."},
    [SIM_START_REFUSED_BY_ROT] = {NULL, "start_refused_by_rot",
                                  "A server refused to start because a "
                                  "checksum on its disk did not match."},
    [SIM_ROT_OVERWRITTEN_UNSEEN] =
        {NULL, "rot_overwritten_unseen",
         "A corrupted record was overwritten or dropped before a start read "
         "it, so the corruption went unnoticed."},
};
static_assert(sizeof all_words / sizeof *all_words == SIM_SITUATION_COUNT);

const char *sim_situation_name(enum sim_situation situation)
{
    assert((unsigned)situation < SIM_SITUATION_COUNT);
    return all_words[situation].name;
}

const char *sim_situation_text(enum sim_situation situation)
{
    assert((unsigned)situation < SIM_SITUATION_COUNT);
    return all_words[situation].text;
}

const char *sim_situation_heading(enum sim_situation situation)
{
    assert((unsigned)situation < SIM_SITUATION_COUNT);
    return all_words[situation].heading;
}
