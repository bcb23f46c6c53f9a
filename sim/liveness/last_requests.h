/* The last requests of a run: does every kind of request get its answer?
 *
 * In the audit (audit.h), the probe asks for one thing after the other: a
 * session, a write and a read in it, and the other reads that the nodes offer.
 * Each has to be answered within the scenario's progress_within. While older
 * entries are still being committed, a request waits behind them, and its time
 * begins anew.
 */
#ifndef SIM_LAST_REQUESTS_H
#define SIM_LAST_REQUESTS_H

#include "sim/clients/clients.h"
#include "sim/faults/faults.h"
#include "sim/liveness/tolerance.h"
#include "sim/stall/stall.h"
#include "sim/stall/turn.h"
#include "sim/world/cluster.h"

struct sim_last_requests {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct sim_tolerance *tolerance;
    bool go_on; /* the probe waits for an answer */
    enum sim_probe_request request;
    uint64_t asked_us;
    struct sim_turn turn; /* looked at when the deadline was set */
    uint64_t number;      /* of the deadline */
    struct sim_question
        missed; /* about the request that got no answer; all zero: none */
};

/* Nothing is asked for yet. All three outlive it. */
struct sim_last_requests sim_last_requests_new(struct sim_cluster *cluster,
                                               struct sim_clients *clients,
                                               struct sim_tolerance *tolerance);

/* The clients are silent. */
void sim_last_requests_begin(struct sim_last_requests *last);

/* After each event: goes on to the next request when one is answered. */
void sim_last_requests_look(struct sim_last_requests *last);

/* SIM_QUEUE_DEADLINE of this number: tells the checker if the request that it
 * was set for still waits. */
void sim_last_requests_deadline(struct sim_last_requests *last,
                                uint64_t number);

#endif
