/* The rules in words. */
#undef NDEBUG
#include <assert.h>

#include "sim/rules/rules.h"

/* What is at risk if it is broken. */
enum guards { SAFETY, AVAILABILITY };

static const struct {
    const char *name, *text;
    enum guards guards;
} rules[WHY_RULE_COUNT] = {
    [WHY_ONE_VOTE] = {"one_vote",
                      "A server votes for at most one candidate in a term, "
                      "also across crashes (paper, 5.2).",
                      SAFETY},
    [WHY_NO_VOTE_IN_NEW_TERM] = {"no_vote_in_new_term",
                                 "A server that adopts a new term has not "
                                 "voted in it yet (paper, 5.2).",
                                 SAFETY},
    [WHY_VOTE_FOR_NEWER_LOG] =
        {"vote_for_newer_log",
         "A server denies its vote if its own log is more up-to-date than the "
         "candidate's: if it ends with a later term, or with the same term and "
         "is longer (paper, 5.4.1).",
         SAFETY},
    [WHY_MAJORITY_ELECTS] =
        {"majority_elects",
         "A candidate wins an election with votes of its term from a majority "
         "of the voters (paper, 5.2), and during joint consensus also from a "
         "majority of the old voters (dissertation, 4.3).",
         SAFETY},
    [WHY_HIGHER_TERM_WINS] = {"higher_term_wins",
                              "A server that learns of a higher term adopts it "
                              "and becomes a follower (paper, 5.1).",
                              SAFETY},
    [WHY_TERM_NEVER_FALLS] =
        {"term_never_falls",
         "A server's current term increases monotonically (paper, 5.1).",
         SAFETY},
    [WHY_CONSISTENCY_CHECK] =
        {"consistency_check",
         "A follower rejects new entries if its log has no entry at the "
         "preceding index with the term that the leader names (paper, 5.3).",
         SAFETY},
    [WHY_ACKNOWLEDGES_MATCH] =
        {"acknowledges_match",
         "A follower acknowledges only entries that its log shares with the "
         "leader's: those covered by a request that passed the consistency "
         "check (paper, 5.3).",
         SAFETY},
    [WHY_APPENDS_WHAT_IS_SENT] =
        {"appends_what_is_sent",
         "A follower appends the entries of a request that its log does not "
         "have, each at its own index (paper, Figure 2).",
         SAFETY},
    [WHY_CONFLICT_IS_DELETED] =
        {"conflict_is_deleted",
         "A follower deletes an entry that conflicts with a new one, and all "
         "that follow it, and appends the entries that it lacks (paper, Figure "
         "2).",
         SAFETY},
    [WHY_NO_MATCH_IS_DELETED] =
        {"no_match_is_deleted",
         "A follower deletes entries only if one of them conflicts with a new "
         "one (paper, Figure 2).",
         SAFETY},
    [WHY_LEADER_APPENDS] = {"leader_appends",
                            "A leader never overwrites or deletes entries in "
                            "its own log (paper, 5.3).",
                            SAFETY},
    [WHY_LOG_AS_WRITTEN] =
        {"log_as_written",
         "A server's log and term are what it has written to stable storage, "
         "or is writing (paper, Figure 2).",
         SAFETY},
    [WHY_DURABLE_FIRST] = {"durable_first",
                           "A server updates its term, vote and log on stable "
                           "storage before it answers (paper, Figure 2).",
                           SAFETY},
    [WHY_MAJORITY_COMMITS] =
        {"majority_commits",
         "A leader commits an entry once it is stored on a majority of the "
         "voters (paper, 5.3), and during joint consensus also on a majority "
         "of the old voters (dissertation, 4.3).",
         SAFETY},
    [WHY_OWN_TERM_COMMITS] =
        {"own_term_commits",
         "A leader commits by counting replicas only an entry of its own term; "
         "earlier entries are committed with it (paper, 5.4.2).",
         SAFETY},
    [WHY_COMMIT_WITHIN_REQUEST] =
        {"commit_within_request",
         "A follower sets its commit index to the leader's, but not beyond the "
         "last entry that the leader's request covers (paper, Figure 2).",
         SAFETY},
    [WHY_COMMIT_NEVER_FALLS] =
        {"commit_never_falls",
         "A server's commit index increases monotonically (paper, Figure 2).",
         SAFETY},
    [WHY_COMMITTED_STAYS] =
        {"committed_stays",
         "A committed entry stays in the log, or in a snapshot that replaces "
         "it (paper, 5.4; dissertation, 5.1).",
         SAFETY},
    [WHY_APPLIES_COMMITTED] =
        {"applies_committed",
         "A server applies an entry only once it is committed (paper, 5.3).",
         SAFETY},
    [WHY_CHANGES_ONE_BY_ONE] =
        {"changes_one_by_one",
         "A leader begins a membership change only when the previous one is "
         "committed (dissertation, 4.1).",
         SAFETY},
    [WHY_CHANGE_AFTER_OWN_ENTRY] =
        {"change_after_own_entry",
         "A leader begins a membership change only when an entry of its own "
         "term is committed (the correction of 2015 to the dissertation, 4.1).",
         SAFETY},
    [WHY_CHANGE_BY_MAJORITIES] =
        {"change_by_majorities",
         "A membership change adds or removes one voter (dissertation, 4.1), "
         "or enters a joint configuration of the old and new voters and then "
         "leaves it for the new ones (4.3).",
         SAFETY},
    [WHY_LATEST_MEMBERS] = {"latest_members",
                            "A server uses the latest configuration in its "
                            "log, committed or not (dissertation, 4.1).",
                            SAFETY},
    [WHY_SNAPSHOT_OF_APPLIED] = {"snapshot_of_applied",
                                 "A server's snapshot covers only entries that "
                                 "it has applied (dissertation, 5.1).",
                                 SAFETY},
    [WHY_SNAPSHOT_BY_TERM] =
        {"snapshot_by_term",
         "A server that receives a snapshot keeps its log only if the log has "
         "the snapshot's last entry, with the same index and term "
         "(dissertation, 5.3).",
         SAFETY},
    [WHY_BEGINS_WITH_SNAPSHOT] =
        {"begins_with_snapshot",
         "A server that starts restores the state of its snapshot and applies "
         "its log from there on (dissertation, 5.1).",
         SAFETY},
    [WHY_TRANSFER_TO_COMPLETE_LOG] =
        {"transfer_to_complete_log",
         "A leader tells a server to campaign only when that server's log is "
         "as long as its own (dissertation, 3.10).",
         AVAILABILITY},
    [WHY_READ_AFTER_OWN_ENTRY] =
        {"read_after_own_entry",
         "A leader serves reads only once an entry of its own term is "
         "committed (dissertation, 6.4).",
         SAFETY},
    [WHY_READ_OF_APPLIED] =
        {"read_of_applied",
         "A read waits until the state machine has applied everything that was "
         "committed when the read arrived (dissertation, 6.4).",
         SAFETY},
    [WHY_READ_CONFIRMED] =
        {"read_confirmed",
         "A leader answers a read only after a majority has answered a message "
         "that it sent after the read arrived (dissertation, 6.4).",
         SAFETY},
    [WHY_LEASE_EXCLUDES_LEADERS] =
        {"lease_excludes_leaders",
         "A lease lasts no longer than other servers certainly refuse to elect "
         "another leader (dissertation, 6.4.1).",
         SAFETY},
    [WHY_APPLIES_DURABLE] = {"applies_durable",
                             "A state machine may keep its state on disk, so "
                             "it never runs ahead of the log and the snapshot "
                             "on the disk of its server (dissertation, 3.8).",
                             SAFETY},
    [WHY_LOGS_WHAT_IS_ASKED] =
        {"logs_what_is_asked",
         "A leader appends a client's command as it was sent, with its session "
         "and number, and appends none that it rejects (dissertation, 6.3).",
         SAFETY},
    [WHY_SESSIONS_ARE_REPLICATED] =
        {"sessions_are_replicated",
         "Each server keeps the sessions and their latest numbers as part of "
         "the replicated state, also as a follower and across snapshots, so "
         "all servers agree on whether a command was applied before "
         "(dissertation, 6.3).",
         SAFETY},
    [WHY_SNAPSHOT_IS_REPLAY] =
        {"snapshot_is_replay",
         "A snapshot is the state, with members and sessions, that results "
         "from the committed log up to its position (dissertation, 5.1).",
         SAFETY},
    [WHY_CHANGE_AS_ASKED] = {"change_as_asked",
                             "A leader changes the members only as it was "
                             "asked to (dissertation, 4.1).",
                             SAFETY},
    [WHY_PRE_VOTES_SUFFICE] = {"pre_votes_suffice",
                               "A server that has the pre-votes of a majority "
                               "of the voters campaigns (dissertation, 9.6).",
                               AVAILABILITY},
    [WHY_HEEDS_LEADER] =
        {"heeds_leader",
         "A server that has heard from its leader within the shortest election "
         "timeout grants no vote and no pre-vote, unless that leader transfers "
         "its leadership (dissertation, 4.2.3 and 9.6). Leases rely on that, "
         "also across crashes (6.4.1).",
         SAFETY},
    [WHY_TIMER_RUNS_ON] =
        {"timer_runs_on",
         "A follower's election timeout starts again only when it hears from "
         "the current leader or grants a vote (paper, Figure 2).",
         AVAILABILITY},
    [WHY_CAMPAIGNS_WHEN_TOLD] =
        {"campaigns_when_told",
         "A server that its leader tells to campaign starts an election at "
         "once (dissertation, 3.10).",
         AVAILABILITY},
    [WHY_SNAPSHOT_IS_INSTALLED] =
        {"snapshot_is_installed",
         "A follower stores the snapshot that its leader sends, if that covers "
         "more than it has committed (paper, Figure 13).",
         AVAILABILITY},
    [WHY_TAKES_COMMANDS] = {"takes_commands",
                            "A leader appends the commands of its clients to "
                            "its log (paper, 5.3).",
                            AVAILABILITY},
    [WHY_TRANSFER_ENDS] =
        {"transfer_ends",
         "A leader aborts a transfer of its leadership after about an election "
         "timeout, and takes commands again (dissertation, 3.10).",
         AVAILABILITY},
    [WHY_TRANSFER_IS_CARRIED_OUT] =
        {"transfer_is_carried_out",
         "A leader that transfers its leadership tells the other server to "
         "campaign as soon as that has the leader's whole log (dissertation, "
         "3.10).",
         AVAILABILITY},
    [WHY_STEPS_DOWN_UNHEARD] =
        {"steps_down_unheard",
         "A leader steps down if an election timeout passes without answers "
         "from a majority (dissertation, 6.2).",
         AVAILABILITY},
    [WHY_REMOVED_LEADER_STEPS_DOWN] =
        {"removed_leader_steps_down",
         "A leader that is not among the new voters steps down once that "
         "configuration is committed (dissertation, 4.2.2).",
         AVAILABILITY},
    [WHY_ANSWERS_READS] = {"answers_reads",
                           "A server answers a read once a leader has "
                           "confirmed it, or rejects it (dissertation, 6.4).",
                           AVAILABILITY},
    [WHY_FOLLOWER_ASKS] =
        {"follower_asks",
         "A follower answers a read only after it has asked the leader how far "
         "it has to apply the log for that (dissertation, 6.4).",
         SAFETY},
    [WHY_NAMES_PREVIOUS] =
        {"names_previous",
         "A leader's request names the entry that immediately precedes those "
         "it carries (paper, Figure 2).",
         SAFETY},
    [WHY_SENDS_WHAT_IS_MISSING] =
        {"sends_what_is_missing",
         "A leader sends a follower the entries that it lacks until it has "
         "stored them, and goes further back after each rejection (paper, "
         "5.3).",
         AVAILABILITY},
    [WHY_WITNESS_FOLLOWS] =
        {"witness_follows",
         "A witness has no commands to pass on, so a leader sends it only "
         "entries that a voter with the whole log has stored: else they could "
         "be lost while the witness still refuses its vote to everyone without "
         "them (paper, 5.4.1).",
         AVAILABILITY},
    [WHY_WITNESS_HAS_NO_STATE] =
        {"witness_has_no_state",
         "Reads are answered from the state machine (dissertation, 6.4), which "
         "a witness does not have.",
         SAFETY},
    [WHY_SNAPSHOT_REPLACES_LOG] =
        {"snapshot_replaces_log",
         "A server whose log does not have the last entry of its snapshot "
         "discards the whole log (paper, Figure 13).",
         SAFETY},
    [WHY_TOLD_BY_LEADER] =
        {"told_by_leader",
         "A candidate asks voters to forget the leader that they hear only if "
         "its leader told it to campaign (dissertation, 3.10 and 4.2.3).",
         SAFETY},
};

const char *why__rule_name(enum why_rule rule)
{
    assert((unsigned)rule < WHY_RULE_COUNT);
    return rules[rule].name;
}

const char *why__rule_text(enum why_rule rule)
{
    assert((unsigned)rule < WHY_RULE_COUNT);
    return rules[rule].text;
}

bool why__rule_guards_safety(enum why_rule rule)
{
    assert((unsigned)rule < WHY_RULE_COUNT);
    return rules[rule].guards == SAFETY;
}
