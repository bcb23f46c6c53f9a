/* Checks that clients are served while a majority works.
 *
 * This looks at the clients of the run, and changes nothing in it. Time counts
 * from the last moment at which anything was broken or mended, a node went down
 * or came up, a state machine was busy, or the operator was granted something.
 * When a majority has worked for progress_within since then (for 10 s if that
 * is less), and the clients had the time to ask every server twice,
 *   - no client has waited for all that time while no other client got an
 *     answer to the same kind of request;
 *   - no more leaders are elected than there are nodes.
 */
#ifndef SIM_SERVED_H
#define SIM_SERVED_H

#include "sim/faults/operator.h"
#include "sim/liveness/progress.h"

struct sim_served {
    struct sim_progress *progress;
    const struct sim_operator *op;
    bool on;               /* The check applies to this run. */
    uint64_t grace_us;     /* After this time, leaders have to stay. */
    uint64_t within_us;    /* After this time, clients have to have answers. */
    uint64_t seen_changes; /* Sum of the counts of faults and changes. */
    uint32_t seen_running; /* Number of running nodes. */
    /* When either last changed. Invariant: since_us <= now. */
    uint64_t since_us;
    uint64_t committed_before; /* The highest commit index then. */
    uint64_t elections_before; /* Number of elections then. */
    uint64_t next_look_us;
    bool counts_elections; /* The time `grace_us` is over. */
    uint64_t elections;    /* Number of elections when it ended. */
};

/* Returns the initial state. All arguments must outlive it. */
struct sim_served sim_served_new(struct sim_progress *progress,
                                 const struct sim_operator *op);

/* Reports to the checker if clients are not served. Call it after each event
 * if `on` is set; `fault_ended` says that a fault ended in it. */
void sim_served_look(struct sim_served *served, bool fault_ended);

#endif
