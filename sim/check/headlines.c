/* What each check says in one line, which fits a phone. {a} and {b} are the
 * nodes of the violation, and {entry} is the index of its first exhibit. */
#include <inttypes.h>
#include <string.h>

#include "sim/check/internal.h"

static const char *const headlines[SIM_CHECK_COUNT] = {
    [SIM_CHECK_SECOND_LEADER_IN_TERM] = "Nodes {a} and {b} both led one term",
    [SIM_CHECK_LEADER_WITHOUT_MAJORITY] =
        "Node {a} became leader without a majority",
    [SIM_CHECK_LOG_OVERWRITTEN] = "Leader {a} overwrote its own entry {entry}",
    [SIM_CHECK_DIFFERENT_ENTRIES_BEFORE] =
        "Two logs share an entry but differ before it",
    [SIM_CHECK_DIFFERENT_ENTRY] =
        "Two logs differ in entry {entry} of the same term",
    [SIM_CHECK_TERM_DECREASES] = "The terms in a log decrease at entry {entry}",
    [SIM_CHECK_MEMORY_DIFFERS_FROM_WRITES] =
        "The log of node {a} is not the one it wrote",
    [SIM_CHECK_ENTRY_OF_LATER_TERM] =
        "Node {a} has an entry of a term after its own",
    [SIM_CHECK_NEW_LEADER_LACKS_ENTRY] =
        "Node {a} became leader without committed entry {entry}",
    [SIM_CHECK_LATER_LEADER_LACKS_ENTRY] =
        "Node {a} committed entry {entry}, which leader {b} lacks",
    [SIM_CHECK_COMMITTED_DIFFERENT_ENTRY] =
        "Node {a} committed a second, different entry {entry}",
    [SIM_CHECK_APPLIED_DIFFERENT_ENTRY] =
        "Node {a} applied a wrong entry at index {entry}",
    [SIM_CHECK_APPLIED_UNCOMMITTED_ENTRY] =
        "Node {a} applied entry {entry} before its commit",
    [SIM_CHECK_APPLIED_OUT_OF_ORDER] =
        "Node {a} applied entry {entry} out of order",
    [SIM_CHECK_APPLIED_DISCARDED_ENTRY] =
        "Node {a} applied entry {entry}, which no log has",
    [SIM_CHECK_APPLIED_WITHOUT_PAYLOAD] =
        "Node {a} applied entry {entry} without its payload",
    [SIM_CHECK_DIFFERENT_STATE] =
        "The state of node {a} diverged at entry {entry}",
    [SIM_CHECK_RESTORED_OUT_OF_RANGE] =
        "Node {a} restored a state that is out of range",
    [SIM_CHECK_RESTORED_DISCARDED_STATE] =
        "Node {a} restored a state that no server has",
    [SIM_CHECK_RESTORED_DIFFERENT_ENTRY] =
        "Node {a} restored a snapshot of another log",
    [SIM_CHECK_SECOND_VOTE_IN_TERM] = "Node {a} voted twice in one term",
    [SIM_CHECK_TERM_WENT_BACK] = "The term of node {a} went back",
    [SIM_CHECK_DURABLE_TERM_WENT_BACK] =
        "The term on the disk of node {a} went back",
    [SIM_CHECK_COMMIT_INDEX_WENT_BACK] =
        "The commit index of node {a} went back",
    [SIM_CHECK_COMMIT_INDEX_BEYOND_LOG] =
        "Node {a} committed beyond the end of its log",
    [SIM_CHECK_VOTE_NOT_DURABLE] =
        "Node {a} used a vote that is not on its disk",
    [SIM_CHECK_TERM_NOT_DURABLE] =
        "Node {a} used a term that is not on its disk",
    [SIM_CHECK_TERM_FORGOTTEN] = "Node {a} forgot its term in a crash",
    [SIM_CHECK_VOTE_FORGOTTEN] = "Node {a} restarted without its vote",
    [SIM_CHECK_ENTRIES_FORGOTTEN] =
        "Node {a} lost acknowledged entry {entry} in a crash",
    [SIM_CHECK_ACKNOWLEDGED_IN_OLD_TERM] =
        "Node {a} acknowledged entries in an old term",
    [SIM_CHECK_ENTRIES_NOT_DURABLE] =
        "Node {a} acknowledged entry {entry} before storing it",
    [SIM_CHECK_ACKNOWLEDGED_TO_NON_LEADER] =
        "Node {a} acknowledged entries to a non-leader",
    [SIM_CHECK_ACKNOWLEDGED_DIFFERENT_ENTRY] =
        "Node {a} acknowledged a wrong entry at index {entry}",
    [SIM_CHECK_COMMITTED_BY_MINORITY] =
        "Node {a} committed entry {entry} without a majority",
    [SIM_CHECK_COMMITTED_BY_WITNESSES] =
        "Committed entry {entry} is stored only by witnesses",
    [SIM_CHECK_COMMITTED_ENTRY_DROPPED] =
        "Node {a} dropped committed entry {entry}",
    [SIM_CHECK_DROPPED_BY_MAJORITY] =
        "Committed entry {entry} is no longer on a majority",
    [SIM_CHECK_DROPPED_BY_ALL_BUT_WITNESSES] =
        "Committed entry {entry} is left only on witnesses",
    [SIM_CHECK_INVALID_CHANGE] = "Leader {a} made an unsafe change of members",
    [SIM_CHECK_EARLIER_CHANGE_UNCOMMITTED] =
        "Leader {a} began two changes of members at once",
    [SIM_CHECK_NOTHING_COMMITTED_IN_OWN_TERM] =
        "Leader {a} changed members too early in its term",
    [SIM_CHECK_UNREQUESTED_MEMBERS] =
        "Leader {a} chose members that were not requested",
    [SIM_CHECK_UNREADABLE_CONFIGURATION] =
        "Node {a} has an unreadable configuration",
    [SIM_CHECK_UNCOMMITTED_MEMBERS] =
        "Node {a} uses members that are not committed",
    [SIM_CHECK_OUTDATED_CONFIGURATION] =
        "Node {a} does not use its latest configuration",
    [SIM_CHECK_DIFFERENT_MEMBERS] = "Node {a} has other members than its log",
    [SIM_CHECK_SNAPSHOT_WENT_BACK] =
        "Node {a} replaced its snapshot with an older one",
    [SIM_CHECK_SNAPSHOT_OF_UNCOMMITTED_ENTRY] =
        "Node {a} has a snapshot of uncommitted entry {entry}",
    [SIM_CHECK_SNAPSHOT_DIFFERS_FROM_LOG] =
        "The snapshot of node {a} does not fit its log",
    [SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_MEMBERS] =
        "The snapshot of node {a} has the wrong members",
    [SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_STATE] =
        "The snapshot of node {a} has the wrong state",
    [SIM_CHECK_RESTORED_UNAPPLIED_ENTRY] =
        "Node {a} restored entries that no node applied",
    [SIM_CHECK_RESTORED_UNKNOWN_STATE] =
        "Node {a} restored a state that no node had",
    [SIM_CHECK_RESTORED_DIFFERENT_STATE] = "Node {a} restored the wrong state",
    [SIM_CHECK_CLOSED_UNKNOWN_SESSION] =
        "Node {a} closed a session that is not open",
    [SIM_CHECK_CLOSED_DIFFERENT_SESSION] = "Node {a} closed the wrong session",
    [SIM_CHECK_WRONG_COMMAND_STATUS] =
        "Node {a} misjudged the session of entry {entry}",
    [SIM_CHECK_LOGGED_WITHOUT_REQUEST] =
        "Entry {entry} is in a log, but was never accepted",
    [SIM_CHECK_LOGGED_DIFFERENT_REQUEST] =
        "Entry {entry} is not what the client sent",
    [SIM_CHECK_NO_VALID_ORDER] = "Clients got results that fit no order",
    [SIM_CHECK_NOT_RECOVERED_IN_TIME] = "The cluster did not recover in time",
    [SIM_CHECK_CLIENTS_NOT_SERVED] =
        "Clients were not served by a working majority",
    [SIM_CHECK_LEADERS_DO_NOT_STAY] = "Leaders keep changing without a fault",
    [SIM_CHECK_REQUEST_NOT_ANSWERED] = "A request was never answered",
    [SIM_CHECK_READS_DO_NOT_WORK] = "Reads do not work in a healthy cluster",
    [SIM_CHECK_LEASES_DO_NOT_WORK] = "Leases do not work in a healthy cluster",
    [SIM_CHECK_TRANSFER_DOES_NOT_WORK] = "Leadership cannot be transferred",
    [SIM_CHECK_CHANGE_DOES_NOT_WORK] = "Members cannot be changed",
    [SIM_CHECK_SLOW_AFTER_FAULTS] = "The cluster stays slow after the faults",
    [SIM_CHECK_WAITS_FOR_TIMER] = "A request waits for a timer without need",
    [SIM_CHECK_NO_TAKEOVER] = "The node of the highest priority does not lead",
    [SIM_CHECK_MINORITY_NOT_TOLERATED] =
        "The failure of a minority stops the majority",
    [SIM_CHECK_FOLLOWER_LEFT_BEHIND] = "A follower does not catch up",
    [SIM_CHECK_TIMEOUT_TOO_SHORT] =
        "Node {a} campaigned before its election timeout",
    [SIM_CHECK_TIMEOUT_TOO_LONG] =
        "Node {a} waits longer than its election timeout",
    [SIM_CHECK_HEARTBEAT_LATE] = "Leader {a} is late with a heartbeat",
    [SIM_CHECK_PRE_VOTE_IGNORED] =
        "Node {a} campaigned without a pre-vote majority",
    [SIM_CHECK_PRE_VOTE_DISTURBS] =
        "Node {a} granted a pre-vote while it has a leader",
    [SIM_CHECK_QUORUM_NOT_CHECKED] =
        "Node {a} leads on without hearing a majority",
    [SIM_CHECK_LEADS_WITHOUT_DISK] = "Node {a} leads on while its disk hangs",
    [SIM_CHECK_STEPS_DOWN_WITHOUT_CAUSE] =
        "Leader {a} stepped down without a cause",
    [SIM_CHECK_VOTER_NOT_CAUGHT_UP] =
        "Node {b} became a voter before it caught up",
    [SIM_CHECK_MESSAGE_TOO_LARGE] = "Node {a} sent a message above its limit",
    [SIM_CHECK_TOO_MUCH_IN_FLIGHT] =
        "Node {a} has more in flight than its limit",
    [SIM_CHECK_TOO_MUCH_UNCOMMITTED] =
        "Node {a} has more uncommitted than its limit",
    [SIM_CHECK_TOO_MANY_READS] = "Node {a} keeps more reads than its limit",
    [SIM_CHECK_TOO_MANY_SESSIONS] =
        "Node {a} keeps more sessions than its limit",
    [SIM_CHECK_LEASE_TOO_LONG] = "Leader {a} relies on a lease that is too old",
    [SIM_CHECK_TRANSFER_TO_ANOTHER] =
        "Leader {a} transfers to node {b}, not the one asked for",
};

const char *sim_check_headline(enum sim_check check)
{
    return headlines[check];
}

void checker__headline(struct sim_checker *checker, enum sim_check check,
                       uint32_t a, uint32_t b)
{
    struct sim_evidence *evidence = &checker->evidence;
    const char *rest = headlines[check];
    if (rest == NULL) {
        return;
    }
    struct sim_text text =
        sim_text_in(evidence->headline, sizeof evidence->headline);
    for (const char *brace = strchr(rest, '{'); brace != NULL;
         brace = strchr(rest, '{')) {
        uint64_t value = brace[1] == 'a' ? a
                         : brace[1] == 'b'
                             ? b
                             : evidence->exhibits[0].position.index;
        sim_text_add(&text, "%.*s%" PRIu64, (int)(brace - rest), rest, value);
        rest = strchr(brace, '}') + 1;
    }
    sim_text_put(&text, rest);
}
