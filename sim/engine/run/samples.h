/* Measures the waits of one run, each by itself (a sample), within the
 * scenario's duration. The run is the same without it.
 *
 * A leader *works* if it runs, and exchanges messages with a majority of voters
 * that run; a disk that hangs counts as a node that does not run.
 *
 * To the next leader: from when the leader stops working, or a fault strikes
 * while there is none, until one is elected. A leader that works again before
 * it is replaced gives no sample. If a working one is deposed after a fault,
 * and no other ever comes, the wait begins when it is deposed.
 * To the next answer: from each fault until a client has an answer to a request
 * that it sent after the fault. Faults before the first leader, or the first
 * answer, give a sample only if neither ever comes.
 * Latency: from a client's first request for an operation until its answer.
 *
 * An election is needless if the leader before worked until it lost its
 * leadership, and neither transferred it nor was removed. */
#ifndef SIM_SAMPLES_H
#define SIM_SAMPLES_H

#include "sim/engine/clients/histogram.h"
#include "sim/engine/clients/waits.h"
#include "sim/engine/faults/faults.h"

/* A number of waits of the same length. */
struct sim_sample {
    uint64_t us; /* The length of each wait. */
    uint64_t count;
    bool is_censored; /* The waits had not ended when the observation did. */
};

struct sim_sample_list {
    struct sim_sample *items;
    size_t count, capacity;
};

enum sim_sampled {
    SIM_SAMPLED_TO_LEADER,   /* The wait for the next leader. */
    SIM_SAMPLED_TO_RESPONSE, /* The wait for the next answer. */
    SIM_SAMPLED_LATENCY,     /* Latency, rounded to a histogram's buckets. */
    SIM_SAMPLED_COUNT,       /* The number of these kinds. */
};

/* The samples of one run. All zero is the empty set. */
struct sim_samples {
    struct sim_sample_list waits[SIM_SAMPLED_COUNT]; /* By enum sim_sampled. */
    bool shows_commits; /* The nodes report their commit indexes. */
    uint64_t commits;   /* The entries committed; valid if `shows_commits`. */
    bool shows_leaders; /* The nodes report who leads, so that is sampled. */
    uint64_t needless_elections;
};

void sim_sample_list_add(struct sim_sample_list *list,
                         struct sim_sample sample);

/* Frees the lists, and zeroes `samples`. */
void sim_samples_clear(struct sim_samples *samples);

struct sim_simulation;

/* Lets the run fill `samples`, which are complete once it has a verdict. Call
 * it before the first event. It is defined in simulation.c. */
void sim_simulation_sample(struct sim_simulation *simulation,
                           struct sim_samples *samples);

/* --- for the simulation --------------------------------------------------- */

struct sim_sampler;

/* Returns a new sampler. All arguments must outlive it. */
struct sim_sampler *sim_sampler_new(struct sim_cluster *cluster,
                                    struct sim_clients *clients,
                                    const struct sim_injector *injector,
                                    const struct sim_faults *faults,
                                    struct sim_samples *samples);

/* Takes samples after an event; `fault_ended` says that it ended a fault. */
void sim_sampler_update(struct sim_sampler *sampler, bool fault_ended);

/* Records open waits as censored, and frees the sampler, which may be NULL. */
void sim_sampler_end(struct sim_sampler *sampler);

#endif
