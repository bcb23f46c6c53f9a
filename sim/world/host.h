/* Simulates delays in a node's host, which is the application that embeds the
 * Raft. A machine has a host only if the scenario asks for such delays.
 *
 *   timers     fire after their deadline. Not those of a node that counts
 *              ticks: for it, late ticks would be a slow clock.
 *   writes     are reported after they became durable, with all that have
 *              finished by then.
 *   messages   leave later than they could. They are checked at the earlier
 *              time, which is stricter, and a crash does not take them back.
 *   snapshots  are handed in after their image was taken, if the node has
 *              begin_snapshot(); there is one at a time.
 *   work       The state machine takes time to apply and to restore. Messages,
 *              timers, reports and clients' requests wait for it, in their
 *              order, and so do answers to clients. The disk goes on, and the
 *              operator and a failed write do not wait.
 *
 * No new delay begins once the scenario's duration is over.
 */
#ifndef SIM_HOST_H
#define SIM_HOST_H

#include "sim/world/cluster.h"

struct sim_host {
    const struct sim_host_settings *settings; /* the scenario's */
    struct sim_prng prng;
    uint64_t longest_us;    /* its longest delay so far */
    uint64_t late_until_us; /* when its latest delay ends */
    /* Ring of inputs that wait for the state machine. */
    struct sim_event *inbox;
    size_t inbox_capacity;
    uint8_t *image; /* The image in `state.snapshot`. */
    size_t image_capacity;

    struct sim_host_state {
        uint64_t timer_us;          /* when the late timer fires */
        uint64_t timer_local_us;    /* its deadline, by the node's clock */
        uint64_t reported_write_id; /* latest write reported to the node */
        bool owes_report;           /* later writes are not reported yet */
        uint64_t report_us;         /* when that report is due */
        bool is_saving;             /* `snapshot` is not handed in yet */
        struct sim_input snapshot;
        uint64_t busy_until_us;    /* the state machine works until then */
        uint64_t stalled_until_us; /* end of work that outlasts a heartbeat */
        size_t inbox_first, inbox_count;
        bool is_serving; /* an input from the inbox is being handled */
    } state;             /* all zero while the machine is down */
};

/* Returns a host, or NULL if the scenario never makes this one late. */
struct sim_host *host__new(const struct sim_cluster *cluster, uint32_t node,
                           uint64_t seed);
void host__free(struct sim_host *host);

/* The functions below need a machine that has a host. */

/* Drops all that waited when the machine goes down. */
void host__reset(struct sim_cluster *cluster, uint32_t node);

/* Does the delayed task of a SIM_QUEUE_HOST. The machine must not be paused. */
void host__event(struct sim_cluster *cluster, const struct sim_event *event);

/* Queues an input for the node and returns true, if its state machine is busy
 * or other inputs wait. The event is handled again later. */
bool host__defer_input(struct sim_cluster *cluster, uint32_t node,
                       const struct sim_event *event);

/* Returns when the node's timer, which is due, fires: now, or later. */
uint64_t host__timer_us(struct sim_cluster *cluster, uint32_t node);

/* Schedules the report to the node that a batch of writes is durable. Call it
 * before the messages that waited for the batch leave. */
void host__owe_report(struct sim_cluster *cluster, uint32_t node);

/* Returns the departure time of a message that waited for `after_write`. */
uint64_t host__departure_us(struct sim_cluster *cluster, uint32_t node,
                            uint64_t after_write);

/* Copies a SNAPSHOT input and returns true, if the node is to get it later. */
bool host__defer_snapshot(struct sim_cluster *cluster, uint32_t node,
                          const struct sim_input *input);

/* Keeps the state machine busy with an APPLY or a RESTORE. */
void host__work(struct sim_cluster *cluster, uint32_t node,
                const struct sim_output *output);

#endif
