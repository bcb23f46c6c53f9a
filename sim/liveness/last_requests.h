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
#include "sim/liveness/majority.h"
#include "sim/stall/stall.h"
#include "sim/stall/turn.h"
#include "sim/world/cluster.h"

/* The owner sets the pointers; the other fields begin as zero. */
struct sim_last_requests {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct sim_tolerance *tolerance;
    bool go_on; /* the probe waits for an answer */
    enum sim_probe_request request;
    uint64_t asked_us;
    struct sim_turn turn;       /* sampled when the deadline was set */
    uint64_t number;            /* identifies the deadline */
    struct sim_question missed; /* why one got no answer; all zero: none */
};

/* Makes the first request. The other clients must be silent. */
void sim_last_requests_begin(struct sim_last_requests *last);

/* Goes on to the next request if the last event has answered this one. */
void sim_last_requests_look(struct sim_last_requests *last);

/* Handles the SIM_QUEUE_DEADLINE of this number: reports to the checker if the
 * request that it was set for still waits. */
void sim_last_requests_deadline(struct sim_last_requests *last,
                                uint64_t number);

#endif
