/* What each kind of cause says. The punctuation at the start joins it to the
 * cause before it. A name in braces stands for a part of the cause:
 *
 *   {node} {other} {nodes} {from} {until} {message} {ballot} {waits}
 *   {0} {1} {2}    a figure; {0s} in seconds, {0d} as a scenario writes a
 *                  duration, {0%} from parts per million
 *   {0?one|many}   by whether the figure is 1; {nodes?one|many} likewise
 *   {entry}        the index and the term that are the first two figures
 *   {log}          "ends with" that entry, or "is empty"
 *   {way}          "from node `other` to node `node`", as far as they are set
 *   {faults}       those among the nodes, at `from`
 *   {voters}       at `until`
 *   {deed}         "at `from`, node `node` ", unless the line says that already
 *   {round} {commit}   what the record does
 */
#include "sim/explain/obstacles.h"

const char *const why__cause_words[SIM_CAUSE_KIND_COUNT] = {
    [SIM_CAUSE_FAULTS] = ": {faults}",
    [SIM_CAUSE_FAULTS_MEANWHILE] = "; meanwhile, {faults}",
    [SIM_CAUSE_FAULTS_BEFORE] = "; just before, {faults}",
    [SIM_CAUSE_FAULTS_AT_END] = "; at the end, {faults}",
    [SIM_CAUSE_REFUSED_START] =
        "; node {node} refused to start from its corrupted disk",

    [SIM_CAUSE_EXCHANGE] =
        "; an exchange repeats without effect from {from} to {until}: node "
        "{node} gets {0} {message} messages from node {other}",
    [SIM_CAUSE_EXCHANGE_EMPTY] = ", all without entries",
    [SIM_CAUSE_EXCHANGE_ENTRIES] = ", the last with entries from {0} on",
    [SIM_CAUSE_EXCHANGE_ACCEPTED] = ", and accepts {0}",
    [SIM_CAUSE_EXCHANGE_DECLINED] = ", and declines {0}",
    [SIM_CAUSE_EXCHANGE_INCOMPLETE] =
        ", and answers {0} without installing a snapshot",
    [SIM_CAUSE_EXCHANGE_UNANSWERED] = ", and answers none",
    [SIM_CAUSE_EXCHANGE_STATE] =
        "; the log of node {node} {log} (commit index {2})",

    [SIM_CAUSE_NO_MAJORITY] = "; no majority of the voters was working and "
                              "connected from {from} to {until}",
    [SIM_CAUSE_NO_FULL_VOTER] = "; no server that can lead was connected to a "
                                "majority from {from} to {until}",
    [SIM_CAUSE_WITNESSES] = "; {nodes} {nodes?is a witness, which never "
                            "leads|are witnesses, which never lead}",
    [SIM_CAUSE_VOTERS_REMOVED] =
        "; after the removal of {nodes} at {from}, the voters were {voters}",
    [SIM_CAUSE_VOTERS_ADDED] =
        "; after the addition of {nodes} at {from}, the voters were {voters}",
    [SIM_CAUSE_MEMBERS_FORGOTTEN] = "; {nodes} {nodes?does|do} not know the "
                                    "members, which only a log tells",

    [SIM_CAUSE_LEADERLESS] =
        "; there was no leader for most of the time from {from} to {until}",
    [SIM_CAUSE_LEADERLESS_IN_ALL] = "; there was no leader for {0s} in all",
    [SIM_CAUSE_LOST_ROUNDS] =
        "; {0} of {1} election rounds failed, most because {ballot}",
    [SIM_CAUSE_OTHER_BALLOTS] = " and {ballot}",
    [SIM_CAUSE_LOST_ROUND] = "; {deed}{round}",
    [SIM_CAUSE_SHORT_TIMEOUTS] = "; a message took {2s} on average, and "
                                 "\"election_timeout\" is {0d} to {1d}",
    [SIM_CAUSE_FAILED_CAMPAIGNS] =
        "; {0} campaigns began from {from} to {until}, while no node led",
    [SIM_CAUSE_LEADER_HEARD] = "; after {from}, no node campaigned, because "
                               "{nodes} heard from node {node}, which led",
    [SIM_CAUSE_NO_CHECK_QUORUM] =
        "; without \"check_quorum\", node {node} goes on leading although it "
        "does not hear from a majority",
    [SIM_CAUSE_NO_TIMEOUT] = "; no election timeout expired from {from} to "
                             "{until} (\"election_timeout\" is {0d} to {1d})",
    [SIM_CAUSE_NO_DEADLINE] =
        "; no node ever set a deadline (deadline_us), so no timer could expire",
    [SIM_CAUSE_NEXT_CAMPAIGN] =
        "; the next node to campaign was {node}, at {from}",
    [SIM_CAUSE_NO_CAMPAIGN] =
        "; timers expired from {from} to {until}, but no node campaigned "
        "(\"election_timeout\" is {0d} to {1d})",

    [SIM_CAUSE_CAMPAIGN] = "; node {node} campaigned in term {0} at {from}",
    [SIM_CAUSE_TOLD_TO_CAMPAIGN] =
        ", because leader {node} told it to at {from}",
    [SIM_CAUSE_NEVER_HEARD_LEADER] = "; it had never heard from a leader",
    [SIM_CAUSE_LAST_HEARD_LEADER] =
        "; it had last heard from leader {node} at {from}",
    [SIM_CAUSE_RARE_HEARTBEATS] = ", which sends heartbeats every {0d}, while "
                                  "node {node} waits for {1d} or little more",
    [SIM_CAUSE_NO_PRE_VOTE] =
        "; without \"pre_vote\", each campaign begins a new term, and a leader "
        "that hears of it steps down",

    [SIM_CAUSE_OTHER_LEADER] =
        "; node {node} was elected at {from} and still led at {until}",
    [SIM_CAUSE_LED_UNTIL] = "; node {node} had led until {from}",
    [SIM_CAUSE_NEWER_TERM] = ", when node {node} was in term {0}",
    [SIM_CAUSE_HANDED_OVER] =
        "; node {node} had led, and told node {other} to campaign at {from}",
    [SIM_CAUSE_HIGHER_PRIORITY] = ", because node {other} has a higher "
                                  "priority ({0}, and node {node} has {1})",
    [SIM_CAUSE_NO_TAKEOVER] =
        "; the higher priority of node {node} does not make it lead, because "
        "\"priority_takeover\" is off on leader {other}",
    [SIM_CAUSE_NEVER_CAMPAIGNED] = "; node {node} never campaigned",
    [SIM_CAUSE_NO_CAMPAIGN_SINCE] =
        "; node {node} has not campaigned since {from}",
    [SIM_CAUSE_LEARNER] = "; node {node} is a learner, and only voters lead",
    [SIM_CAUSE_NOT_MEMBER] =
        "; node {node} is not a member, so it gets no entries and cannot lead",
    [SIM_CAUSE_TRANSFER_FAILED] =
        "; leader {other} was asked at {from} to transfer its leadership to "
        "node {node}, and that failed",

    [SIM_CAUSE_NO_COMMITS] =
        "; {deed}leads, but nothing is committed until {until}",
    [SIM_CAUSE_NO_READS] =
        "; {deed}leads, but no read is answered until {until}",
    [SIM_CAUSE_NO_SERVICE] =
        "; {deed}leads, but nothing is committed or read until {until}",
    [SIM_CAUSE_NO_ANSWERS] = "; {deed}leads and serves requests, but no client "
                             "gets an answer until {until}",
    [SIM_CAUSE_NO_COMMANDS] =
        "; {deed}leads, and no new command reaches it until {until}",
    [SIM_CAUSE_NO_READ_REQUESTS] = "; {deed}leads, and no read other than "
                                   "through the log reaches it until {until}",
    [SIM_CAUSE_NO_REQUESTS] =
        "; {deed}leads, and no client's request reaches it until {until}",
    [SIM_CAUSE_PUTS_OFF] =
        "; {deed}leads, but puts off all commands until {until}",
    [SIM_CAUSE_TRANSFERRING] =
        ", because it is to transfer its leadership to {other}",
    [SIM_CAUSE_NO_CLIENTS] = ": it is cut off from clients",
    [SIM_CAUSE_SILENT_SINCE] = "; no answer from {nodes} since {from}",
    [SIM_CAUSE_SILENT] = "; no answer ever from {nodes}",
    [SIM_CAUSE_REJECTING] = "; its entries are rejected by {nodes}",
    [SIM_CAUSE_LOG_STUCK] =
        "; {node} answers, but its log {log}, and has not changed since {from}",

    [SIM_CAUSE_FEW_COMMANDS] =
        "; leaders were asked for {0} new {0?entry|entries} in that time "
        "(reads need none), and {1} {1?was|were} committed",
    [SIM_CAUSE_FEW_READS] = "; servers were asked for {0} {0?read|reads} in "
                            "that time, and {1} {1?was|were} answered",
    [SIM_CAUSE_COMMIT_TIME] = "; it took {0s} on average to commit an entry",
    [SIM_CAUSE_CLIENTS_WAIT] =
        "; {0} {0?client|clients} waited {1s} on average for each answer, and "
        "sent the next request only then: about {2} a second",
    [SIM_CAUSE_MESSAGE_TIME] = "; a message {way} took {0s} on average",
    [SIM_CAUSE_BANDWIDTH] = " (the bandwidth is {0} bytes a second)",
    [SIM_CAUSE_WRITE_TIME] =
        "; storing an entry took {0s} on {nodes?node|nodes} {nodes}",
    [SIM_CAUSE_PIPELINE] =
        "; a leader sends a follower at most {0} {0?message|messages} at a "
        "time (\"max_inflight_messages\"), with up to {1} {1?entry|entries} in "
        "each (\"max_entries_per_message\"), so entries wait for each other",
    [SIM_CAUSE_COMMANDS_REFUSED] =
        "; leaders refused {0} {0?command|commands}: they take one only if it "
        "and the entries that are not committed yet have at most {1} bytes "
        "together, or there are none (\"max_uncommitted_bytes\")",
    [SIM_CAUSE_READS_REFUSED] =
        "; leaders refused {0} {0?read|reads}: a server keeps at most {1} of "
        "them waiting (\"max_pending_reads\")",
    [SIM_CAUSE_CLIENTS_GAVE_UP] =
        "; clients gave up {0} of {1} commands, each after {2d} (\"give_up\")",
    [SIM_CAUSE_CLIENTS_IMPATIENT] =
        "; a request and its answer take {0d} between a client and a server "
        "(\"delay\"), but after {1d} a client turns to another one "
        "(\"timeout\")",
    [SIM_CAUSE_CLIENTS_TIMED_OUT] =
        "; clients waited {0d} (\"timeout\") for a server that did not answer, "
        "{1} {1?time|times} in this run",
    [SIM_CAUSE_SESSIONS_CLOSED] =
        "; {0} of {1} commands were not applied, because their sessions had "
        "been closed: the cluster keeps only {2} (\"max_sessions\")",
    [SIM_CAUSE_READS_THROUGH_LOG] =
        "; {0} {0?read|reads} of this run went through the log (\"read_log\"), "
        "and \"reads_at_least\" does not count those",
    [SIM_CAUSE_SHORT_LEASES] =
        "; no read was answered by lease: with \"clock_drift\" at {0%}, a "
        "lease ends {1d} after a leader asked for it, and answers take {2d}, "
        "so each read asks a majority",
    [SIM_CAUSE_LATE_HOST] =
        "; the host of node {node} was late by up to {0s} in this run",
    [SIM_CAUSE_LATE_ANSWERS] = "; why they all waited: {waits}",

    [SIM_CAUSE_MESSAGES_LOST] = "; {0}% of the messages {way} were lost",
    [SIM_CAUSE_KIND_LOST] = "; every {message} {way} was lost ({0} in all)",
    [SIM_CAUSE_KIND_NOT_SENT] = "; no {message} was sent {way} since {from}",
    [SIM_CAUSE_KIND_NOT_ARRIVED] =
        "; {0} {message} {0?was|were} sent {way} since {from}, and {0?it did "
        "not arrive|none arrived}",
    [SIM_CAUSE_IN_FLIGHT] = "; {0} messages {way} were still in flight",
    [SIM_CAUSE_LOSSY_LINK] = "; /network/links/{0} loses {1%} of its messages",
    [SIM_CAUSE_LOSSY_RULE] = "; the rule /network/messages/{0} loses messages",

    [SIM_CAUSE_LOG_END] = "; the log of node {node} {log}",
    [SIM_CAUSE_HAS_ENTRY] = "; node {node} has had {entry} since {from}",
    [SIM_CAUSE_FROM_LEADER] = ", from leader {node}",
    [SIM_CAUSE_EXTRA_COMMIT] =
        "; the first too many: at {from}, node {node} {commit}",
    [SIM_CAUSE_SNAPSHOT_INCOMPLETE] =
        "; leader {other} began to send node {node} a snapshot up to entry {0} "
        "at {from}, and it was not complete there at {until}",
    [SIM_CAUSE_SNAPSHOTS_OUTDATED] = "; it was sent {0} snapshots in all",
    [SIM_CAUSE_LEADERLESS_AT_END] =
        "; there was no leader at the end of that time",
    [SIM_CAUSE_NO_CHANGE] = "; no leader appended a change of the members",
    [SIM_CAUSE_LAST_CHANGE] = "; the last change of the members was {entry}, "
                              "which leader {node} appended at {from}",
    [SIM_CAUSE_STILL_LEARNER] =
        "; node {node} is still a learner, although it has caught up",
    [SIM_CAUSE_NOT_JOINT] =
        "; no change of the members was joint since then: a change of a single "
        "voter is not, unless its step has \"joint\": true",

    [SIM_CAUSE_SNAPSHOTS_OFF] =
        "; the scenario sets no \"snapshots\", so a node makes one only for "
        "the action \"compact\"",
    [SIM_CAUSE_SNAPSHOT_INTERVAL] =
        "; a node makes a snapshot for every {0} entries, and only {1} "
        "{1?was|were} committed",
    [SIM_CAUSE_NO_SNAPSHOT_NEEDED] =
        "; a follower gets a snapshot only if it needs entries that the leader "
        "has dropped",
    [SIM_CAUSE_SNAPSHOT_NEEDED] =
        "; a follower needed entries that the leader had dropped",
    [SIM_CAUSE_ENTRIES_KEPT] = "; after each snapshot, nodes keep the last {0} "
                               "{0?entry|entries} before it (\"keep\")",
    [SIM_CAUSE_FEW_WRITE_ERRORS] =
        "; writes fail only by \"fsync_errors\" or by a fault of a disk "
        "(failed writes in this run: {0})",
    [SIM_CAUSE_FEW_TORN_RECORDS] =
        "; a crash in the middle of a write leaves them, and the next start "
        "finds them (crashes in this run: {0}, restarts: {1})",
    [SIM_CAUSE_FEW_REFUSED_STARTS] =
        "; a node refuses to start only from a corrupted disk (attempts to "
        "start a node again in this run: {0})",
    [SIM_CAUSE_PROPERTY_HELD] =
        "; the property held each time that it was evaluated",
    [SIM_CAUSE_PROPERTY_NOT_EVALUATED] =
        "; the property was never evaluated in this run",
    [SIM_CAUSE_LEASES_OFF] =
        "; \"lease_reads\" is off, so a majority was asked for each read",
    [SIM_CAUSE_LEASES_SAFE] = "; the clocks differ by no more than "
                              "\"clock_drift\" says, so leases end in time",
};
