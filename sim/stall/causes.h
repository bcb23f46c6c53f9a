/* Why a run made no progress (a stall) or missed an expectation, as data. */
#ifndef SIM_STALL_CAUSES_H
#define SIM_STALL_CAUSES_H

#include "sim/stall/rounds.h"

/* One constant for each row of causes.def. */
enum sim_cause_kind {
    SIM_CAUSE_NONE,
#define CAUSE(constant, sentence) constant,
#include "sim/stall/causes.def"
#undef CAUSE
    SIM_CAUSE_KIND_COUNT
};

/* The values for a sentence of causes.def, which names the fields that its kind
 * uses: "; {ppm} of the messages {way} were lost". */
struct sim_cause {
    enum sim_cause_kind kind;
    struct sim_interval time;      /* when the cause held, in virtual time */
    uint32_t node, other;          /* the node concerned, and its peer */
    struct sim_set nodes;          /* the nodes concerned, if several */
    struct sim_position entry;     /* the log entry concerned */
    uint64_t count, total;         /* it happened `count` of `total` times */
    uint64_t limit;                /* a setting, such as "max_sessions" */
    uint64_t restarts, per_second; /* node restarts; requests or bytes per s */
    /* A log index, or the 2 of a scenario's /network/links/2; a Raft term. */
    uint64_t index, term;
    uint64_t priority, other_priority; /* election priorities of both nodes */
    uint64_t ppm;     /* message loss or clock drift, in parts per million */
    uint64_t took_us; /* a measured duration */
    uint64_t timeout_us, max_timeout_us; /* a configured timeout or range */
    uint64_t period_us;            /* the heartbeat interval, or the lease */
    uint64_t needs_us;             /* a round trip's time, by the settings */
    uint32_t record;               /* the number of a recorded node step */
    enum sim_vote_outcome vote;    /* why votes were not granted */
    enum sim_message_kind message; /* the kind of the messages concerned */
    const struct sim_wait_counts *waits; /* clients' late waits, by reason */
};

#define SIM_MAX_CAUSES 16u

/* The main cause comes first, and each is followed by its details. */
struct sim_diagnosis {
    size_t count; /* the number of `causes` in use */
    struct sim_cause causes[SIM_MAX_CAUSES];
};

#endif
