/* Causes: what was in the way of something that was expected, as data.
 *
 * The row of each kind in sim/explain/obstacle_words.c shows what it says, and
 * so which fields it uses. */
#ifndef SIM_STALL_CAUSES_H
#define SIM_STALL_CAUSES_H

#include "sim/stall/rounds.h"

enum sim_cause_kind {
    SIM_CAUSE_NONE,

    /* Faults, at `time.from_us` and among `nodes`: */
    SIM_CAUSE_FAULTS,
    SIM_CAUSE_FAULTS_MEANWHILE,
    SIM_CAUSE_FAULTS_BEFORE,
    SIM_CAUSE_FAULTS_AT_END,
    SIM_CAUSE_REFUSED_START,

    /* The majority: */
    SIM_CAUSE_NO_MAJORITY,
    SIM_CAUSE_NO_FULL_VOTER,
    SIM_CAUSE_WITNESSES,
    SIM_CAUSE_VOTERS_REMOVED,
    SIM_CAUSE_VOTERS_ADDED,
    SIM_CAUSE_MEMBERS_FORGOTTEN,

    /* Too few elections: */
    SIM_CAUSE_LEADERLESS,
    SIM_CAUSE_LEADERLESS_IN_ALL,
    SIM_CAUSE_LOST_ROUND,
    SIM_CAUSE_LOST_ROUNDS,
    SIM_CAUSE_OTHER_BALLOTS,
    SIM_CAUSE_SHORT_TIMEOUTS,
    SIM_CAUSE_FAILED_CAMPAIGNS,
    SIM_CAUSE_LEADER_HEARD,
    SIM_CAUSE_NO_CHECK_QUORUM,
    SIM_CAUSE_NO_TIMEOUT,
    SIM_CAUSE_NO_DEADLINE,
    SIM_CAUSE_NEXT_CAMPAIGN,
    SIM_CAUSE_NO_CAMPAIGN,

    /* Too many: */
    SIM_CAUSE_CAMPAIGN,
    SIM_CAUSE_TOLD_TO_CAMPAIGN,
    SIM_CAUSE_NEVER_HEARD_LEADER,
    SIM_CAUSE_LAST_HEARD_LEADER,
    SIM_CAUSE_RARE_HEARTBEATS,
    SIM_CAUSE_NO_PRE_VOTE,

    /* Another leader: */
    SIM_CAUSE_OTHER_LEADER,
    SIM_CAUSE_LED_UNTIL,
    SIM_CAUSE_NEWER_TERM,
    SIM_CAUSE_HANDED_OVER,
    SIM_CAUSE_HIGHER_PRIORITY,
    SIM_CAUSE_NO_TAKEOVER,
    SIM_CAUSE_NEVER_CAMPAIGNED,
    SIM_CAUSE_NO_CAMPAIGN_SINCE,
    SIM_CAUSE_LEARNER,
    SIM_CAUSE_NOT_MEMBER,
    SIM_CAUSE_TRANSFER_FAILED,

    /* A leader that serves nothing: */
    SIM_CAUSE_NO_COMMITS,
    SIM_CAUSE_NO_READS,
    SIM_CAUSE_NO_SERVICE,
    SIM_CAUSE_NO_ANSWERS,
    SIM_CAUSE_NO_COMMANDS,
    SIM_CAUSE_NO_READ_REQUESTS,
    SIM_CAUSE_NO_REQUESTS,
    SIM_CAUSE_PUTS_OFF,
    SIM_CAUSE_TRANSFERRING,
    SIM_CAUSE_NO_CLIENTS,
    SIM_CAUSE_SILENT_SINCE,
    SIM_CAUSE_SILENT,
    SIM_CAUSE_REJECTING,
    SIM_CAUSE_LOG_STUCK,

    /* A cluster that is slow: */
    SIM_CAUSE_FEW_COMMANDS,
    SIM_CAUSE_FEW_READS,
    SIM_CAUSE_COMMIT_TIME,
    SIM_CAUSE_CLIENTS_WAIT,
    SIM_CAUSE_MESSAGE_TIME,
    SIM_CAUSE_WRITE_TIME,
    SIM_CAUSE_BANDWIDTH,
    SIM_CAUSE_PIPELINE,
    SIM_CAUSE_COMMANDS_REFUSED,
    SIM_CAUSE_READS_REFUSED,
    SIM_CAUSE_CLIENTS_GAVE_UP,
    SIM_CAUSE_CLIENTS_IMPATIENT,
    SIM_CAUSE_CLIENTS_TIMED_OUT,
    SIM_CAUSE_SESSIONS_CLOSED,
    SIM_CAUSE_READS_THROUGH_LOG,
    SIM_CAUSE_SHORT_LEASES,
    SIM_CAUSE_LATE_ANSWERS,
    SIM_CAUSE_LATE_HOST,

    /* Messages, from `other` to `node`; SIM_NONE: any. */
    SIM_CAUSE_MESSAGES_LOST,
    SIM_CAUSE_KIND_LOST,
    SIM_CAUSE_KIND_NOT_SENT,
    SIM_CAUSE_KIND_NOT_ARRIVED,
    SIM_CAUSE_IN_FLIGHT,
    SIM_CAUSE_LOSSY_LINK,
    SIM_CAUSE_LOSSY_RULE,

    /* Logs, snapshots and members: */
    SIM_CAUSE_LOG_END,
    SIM_CAUSE_HAS_ENTRY,
    SIM_CAUSE_FROM_LEADER,
    SIM_CAUSE_EXTRA_COMMIT,
    SIM_CAUSE_SNAPSHOT_INCOMPLETE,
    SIM_CAUSE_SNAPSHOTS_OUTDATED,
    SIM_CAUSE_LEADERLESS_AT_END,
    SIM_CAUSE_NO_CHANGE,
    SIM_CAUSE_LAST_CHANGE,
    SIM_CAUSE_STILL_LEARNER,
    SIM_CAUSE_NOT_JOINT,

    /* What the scenario did not bring about: */
    SIM_CAUSE_SNAPSHOTS_OFF,
    SIM_CAUSE_SNAPSHOT_INTERVAL,
    SIM_CAUSE_NO_SNAPSHOT_NEEDED,
    SIM_CAUSE_SNAPSHOT_NEEDED,
    SIM_CAUSE_ENTRIES_KEPT,
    SIM_CAUSE_FEW_WRITE_ERRORS,
    SIM_CAUSE_FEW_TORN_RECORDS,
    SIM_CAUSE_FEW_REFUSED_STARTS,
    SIM_CAUSE_PROPERTY_HELD,
    SIM_CAUSE_PROPERTY_NOT_EVALUATED,
    SIM_CAUSE_LEASES_OFF,
    SIM_CAUSE_LEASES_SAFE,

    SIM_CAUSE_KIND_COUNT
};

struct sim_cause {
    enum sim_cause_kind kind;
    struct sim_interval time;
    uint32_t node, other;
    struct sim_set nodes;
    uint64_t figures[3]; /* counts, indexes, terms and microseconds */
    uint32_t record;     /* of the recorder */
    enum sim_ballot ballot;
    enum sim_message_kind message;
    const struct sim_wait_counts *waits;
};

#define SIM_MAX_CAUSES 16u

/* The main cause comes first, and each is followed by its details. */
struct sim_diagnosis {
    size_t count;
    struct sim_cause causes[SIM_MAX_CAUSES];
};

#endif
