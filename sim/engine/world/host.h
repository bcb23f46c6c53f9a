/* Simulates delays in a node's host, which is the application that embeds the
 * Raft. A machine has a host only if the scenario asks for such delays.
 *
 *   timers     fire after their deadline. Not those of a node that counts
 *              ticks: for it, late ticks would be a slow clock.
 *   writes     are reported to the node (a WRITTEN input) some time after they
 *              became durable, with all that have finished by then.
 *   messages   leave later than they could. They are checked at the earlier
 *              time, which is stricter, and a crash does not take them back.
 *   snapshots  reach the node some time after their image (the state machine's
 *              data) was taken, if it has begin_snapshot(); one at a time.
 *   work       The state machine takes time to apply and to restore. Messages,
 *              timers, reports and clients' requests wait for it, in their
 *              order, and so do answers to clients. The disk goes on, and the
 *              operator's requests and a failed write do not wait.
 *
 * No delay begins after the scenario's duration. Times are virtual instants.
 */
#ifndef SIM_HOST_H
#define SIM_HOST_H

#include "sim/engine/world/cluster.h"

struct sim_host {
    const struct sim_host_settings *settings; /* the scenario's */
    struct sim_prng prng;                     /* draws the delays */
    uint64_t longest_us;    /* duration of its longest delay so far */
    uint64_t late_until_us; /* when all delays begun so far have ended */
    /* Ring of inputs that wait for the state machine. */
    struct sim_event *inbox;
    size_t inbox_capacity;
    uint8_t *image; /* owned copy of the image in `state.snapshot` */
    size_t image_capacity;

    struct sim_host_state {
        uint64_t timer_us;          /* when the late timer fires */
        uint64_t timer_local_us;    /* its deadline, by the node's clock */
        uint64_t reported_write_id; /* latest write reported to the node */
        bool owes_report;           /* later writes are not reported yet */
        uint64_t report_us;         /* when those writes will be reported */
        bool is_saving;             /* the node has yet to get `snapshot` */
        struct sim_input snapshot;  /* the delayed SNAPSHOT input */
        uint64_t busy_until_us;     /* when the state machine is idle again */
        uint64_t stalled_until_us; /* `busy_until_us` after the latest work that
                                      took over a heartbeat interval */
        size_t inbox_first, inbox_count; /* ring's head index, and length */
        bool is_serving; /* an input from the inbox is being handled */
    } state;             /* all zero while the machine is down */
};

/* Returns a host, or NULL if the scenario never makes this one late. */
struct sim_host *host__new(const struct sim_cluster *cluster, uint32_t node,
                           uint64_t seed);
void host__free(struct sim_host *host);

/* The functions below need a machine that has a host. */

/* Drops the waiting inputs, report and snapshot when the machine goes down. */
void host__reset(struct sim_cluster *cluster, uint32_t node);

/* Handles a SIM_QUEUE_HOST event: gives the node the report, snapshot or
 * waiting input that is due, if any. The machine must not be paused. */
void host__event(struct sim_cluster *cluster, const struct sim_event *event);

/* If the state machine is busy or other inputs wait, queues the input `event`
 * to be handled later, and returns true. */
bool host__defer_input(struct sim_cluster *cluster, uint32_t node,
                       const struct sim_event *event);

/* Returns when the node's timer, which is due, fires: now, or later. */
uint64_t host__timer_us(struct sim_cluster *cluster, uint32_t node);

/* Schedules the report to the node that a batch of writes is durable. Call it
 * before the messages that waited for the batch leave. */
void host__owe_report(struct sim_cluster *cluster, uint32_t node);

/* Returns when a message leaves that needed write `after_write` (0: none). */
uint64_t host__departure_us(struct sim_cluster *cluster, uint32_t node,
                            uint64_t after_write);

/* Copies a SNAPSHOT input and returns true, if the node is to get it later. */
bool host__defer_snapshot(struct sim_cluster *cluster, uint32_t node,
                          const struct sim_input *input);

/* Makes the state machine busy for the time of an APPLY or RESTORE output. */
void host__work(struct sim_cluster *cluster, uint32_t node,
                const struct sim_output *output);

#endif
