/* Checks that clients are served while a majority works.
 *
 * It only observes the run. Time counts from when a fault last began or ended,
 * a node went down or came up, a state machine was busy, or an administrative
 * request succeeded. When a majority has worked for progress_within since then
 * (for 10 s if that is less), and the clients had the time to ask every server
 * twice,
 *   - no client has waited for all that time while no other client got an
 *     answer to the same kind of request;
 *   - no more leaders are elected than there are nodes. With "settles",
 *     they count as soon as a wait for progress has succeeded, and
 *     succession.h also counts those before that.
 *
 * With "waits_for_followers", clients may wait longer while a follower gets
 * nearer (approach.h), because a commit may need that follower. */
#ifndef SIM_SERVED_H
#define SIM_SERVED_H

#include "sim/checks/liveness/progress.h"
#include "sim/checks/liveness/succession.h"

struct sim_served {
    struct sim_progress *progress; /* Gives the cluster and its faults. */
    const struct sim_operator *op; /* Counts administrative requests. */
    bool on;                       /* The check applies to this run. */
    uint64_t grace_us;             /* progress_within, but at least 10 s. */
    uint64_t within_us;            /* `grace_us` plus time to ask all twice. */
    uint64_t seen_changes;         /* Count of events that restart the time. */
    uint32_t seen_running;         /* Number of running nodes. */
    /* When the counted time began (see above). Invariant: since_us <= now. */
    uint64_t since_us;
    uint64_t committed_before; /* Highest commit index at `since_us`. */
    uint64_t elections_before; /* Number of elections at `since_us`. */
    uint64_t next_look_us;     /* When to check again. */
    bool counts_elections;     /* `grace_us` has passed since `since_us`. */
    uint64_t elections;        /* Number of elections when `grace_us` ended. */
    struct sim_succession succession; /* Used only with "settles". */
    /* These are used only with "waits_for_followers". They are renewed after
     * each quarter of `grace_us`. */
    struct sim_approach approach;
    uint64_t sampled_us;
    /* The end of the longest log at that sample, and at the one before. A
     * follower that is less far behind than that is not slow. */
    uint64_t log_end, goal;
    bool is_approaching; /* A follower got nearer in the latest quarter. */
};

/* Returns the initial state. All arguments must outlive it. */
struct sim_served sim_served_new(struct sim_progress *progress,
                                 const struct sim_operator *op);

/* Reports violations to the checker. Call it after each event if `on` is set.
 * `fault_ended` says that the event ended a fault, which restarts the time. */
void sim_served_look(struct sim_served *served, bool fault_ended);

#endif
