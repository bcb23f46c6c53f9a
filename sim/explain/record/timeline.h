/* The timeline of a run is a series of epochs: spans of time with the same
 * faults, leader and members. sim/explain/stall/observer.h fills it in every
 * run.
 *
 * A run with a recorder keeps all of it. A bounded timeline keeps at least the
 * last SIM_TIMELINE_RECENT epochs; the oldest then stands for all time before
 * it. */
#ifndef SIM_TIMELINE_H
#define SIM_TIMELINE_H

#include "sim/configuration.h"

#define SIM_TIMELINE_RECENT 256u

/* The half-open time span [from_us, until_us). */
struct sim_interval {
    uint64_t from_us, until_us;
};

static inline uint64_t sim_length_us(struct sim_interval time)
{
    return time.until_us - time.from_us;
}

static inline uint64_t sim_middle_us(struct sim_interval time)
{
    return time.from_us + sim_length_us(time) / 2;
}

static inline bool sim_is_within(struct sim_interval time, uint64_t time_us)
{
    return time_us >= time.from_us && time_us < time.until_us;
}

/* What can be true of a node, as bits. */
enum sim_state {
    SIM_STATE_DOWN = 1 << 0,
    SIM_STATE_REFUSING = 1 << 1, /* won't start from its corrupted disk */
    SIM_STATE_PAUSED = 1 << 2,
    SIM_STATE_DISK_FAULTY = 1 << 3, /* its disk hangs, is slow or fails */
    SIM_STATE_DISK_HUNG = 1 << 4,   /* its disk finishes no write */
    SIM_STATE_CLOCK_FAULTY = 1 << 5,
    SIM_STATE_NO_CLIENTS = 1 << 6,   /* its link with clients is cut */
    SIM_STATE_CUT_OFF = 1 << 7,      /* from a majority, or from the leader */
    SIM_STATE_LINKS_FAULTY = 1 << 8, /* slow or lossy links to a majority */
    SIM_STATE_LEADING = 1 << 9,      /* a leader in its own view */
    /* the epoch's `leader`; the cluster (SIM_NONE) has it if none leads */
    SIM_STATE_LEADER = 1 << 10,

    /* These are for SIM_NONE, which stands for the cluster: */
    SIM_STATE_NO_MAJORITY = 1 << 12,    /* no node can lead */
    SIM_STATE_ONLY_WITNESSES = 1 << 13, /* only witnesses reach a majority */
    /* a node can lead, but clients reach no node that is connected to a
     * majority */
    SIM_STATE_OUT_OF_REACH = 1 << 14,

    /* These are for a node again: */
    SIM_STATE_BUSY = 1 << 15,       /* paused by its busy state machine */
    SIM_STATE_CALLS_FAIL = 1 << 16, /* its saves, sends or allocations do */

    /* A node works unless it has one of these. */
    SIM_STATES_NOT_WORKING =
        SIM_STATE_DOWN | SIM_STATE_PAUSED | SIM_STATE_DISK_HUNG,
};

struct sim_epoch_node {
    uint32_t states;         /* bits of enum sim_state */
    int32_t rate_ppm;        /* its clock's gain, in parts per million */
    struct sim_set blocked;  /* nodes to which its link lets nothing pass */
    struct sim_set degraded; /* nodes to which its link has other faults */
};

/* A span of time in which no state, link, leader or membership changed. */
struct sim_epoch {
    uint64_t from_us;
    uint32_t n;                       /* nodes */
    uint32_t leader;                  /* live, of highest term; or SIM_NONE */
    struct sim_configuration members; /* in a working node's newest log */
    struct sim_epoch_node of[];       /* by node; [0] is the cluster */
};

struct sim_timeline {
    uint32_t n_nodes;
    bool is_bounded;        /* it may drop old epochs */
    unsigned char *epochs;  /* packed struct sim_epoch, oldest first */
    size_t count, capacity; /* used and allocated epochs */
};

/* Returns a timeline with one epoch, which has no faults and no leader. */
struct sim_timeline sim_timeline_new(uint32_t n_nodes, bool is_bounded);
void sim_timeline_free(struct sim_timeline *timeline);

/* Returns an empty epoch to fill in. sim_timeline_commit() then keeps it unless
 * it is like the one before. Both invalidate pointers to epochs. */
struct sim_epoch *sim_timeline_draft(struct sim_timeline *timeline,
                                     uint64_t now_us);
void sim_timeline_commit(struct sim_timeline *timeline);

/* Returns the epoch with this number, which must be below `count`. */
const struct sim_epoch *sim_timeline_get(const struct sim_timeline *timeline,
                                         size_t number);
/* Returns the number of the epoch that contains the instant `time_us`. */
size_t sim_timeline_find(const struct sim_timeline *timeline, uint64_t time_us);
/* Returns the epoch that contains the instant `time_us`. */
const struct sim_epoch *sim_timeline_at(const struct sim_timeline *timeline,
                                        uint64_t time_us);

/* When something was true within an interval. All zero: never. */
struct sim_extent {
    uint64_t us;                 /* the total time */
    struct sim_interval longest; /* the longest unbroken span */
    uint64_t last_us;            /* when it last ended */
};

/* Returns when, within `time`, the node had all these SIM_STATE_... bits. */
struct sim_extent sim_timeline_extent(const struct sim_timeline *timeline,
                                      struct sim_interval time, uint32_t node,
                                      uint32_t states);

/* Returns the nodes that had all these states for `least_us` of `time` or
 * more. */
struct sim_set sim_timeline_nodes(const struct sim_timeline *timeline,
                                  struct sim_interval time, uint32_t states,
                                  uint64_t least_us);

/* Returns the nodes that have any of these states; for 0, all nodes. */
struct sim_set sim_epoch_nodes(const struct sim_epoch *epoch, uint32_t states);

/* Returns the nodes of `among` that are up and not paused. */
struct sim_set sim_epoch_running(const struct sim_epoch *epoch,
                                 const struct sim_set *among);

/* Returns whether the node's clock runs 5% or more too fast or too slow. */
bool sim_epoch_has_wrong_clock(const struct sim_epoch *epoch, uint32_t node);

/* Returns whether anything is wrong with these nodes, or the links between
 * them. */
bool sim_epoch_has_faults(const struct sim_epoch *epoch,
                          const struct sim_set *among);

#endif
