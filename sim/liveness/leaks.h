/* Looks for descriptors and threads of programs that grow without bound.
 *
 * With "no_leaks", the cluster is left alone after the audit, with the faults
 * that stay. No client asks anything, so no thread can be waiting for a request
 * of its own. The search ends with the first period in which no count grows,
 * and none falls to a new low. For most Rafts, that is the first one.
 *
 * Pools fill and timeouts end, so a count has to grow in each period until it
 * has gained more than Linux's usual limit of descriptors. It also has to
 * outlast the program's longest timeout, and that of a connect(). The latter
 * does not matter if few streams are open or pending, for descriptors and for
 * as many threads as the kits can hold. For so many descriptors without
 * streams, neither matters, and so many sockets whose connection has ended need
 * not even grow. Anything less is a remark.
 */
#ifndef SIM_LEAKS_H
#define SIM_LEAKS_H

#include "sim/clients/clients.h"
#include "sim/world/cluster.h"

enum sim_resource { SIM_DESCRIPTORS, SIM_THREADS, SIM_RESOURCES };

/* How one node's count of a resource has grown.
 * Invariant: lowest <= last, and first <= last. */
struct sim_growth {
    uint32_t last, lowest; /* Counts at the ends of periods. */
    uint32_t first;        /* The count since which it grew in each period. */
    uint64_t since_us;     /* The time of that count. */
};

/* The search for leaks. All zero means that it has not begun. */
struct sim_leaks {
    bool has_begun, is_over;
    uint64_t began_us, period_from_us, next_look_us, last_step;
    struct sim_growth of[SIM_MAX_NODES + 1][SIM_RESOURCES];
    char remark[256]; /* Empty if nothing has piled up. */
};

/* Returns whether the run has to go on. It is called before each event after
 * the audit, and reports a leak as a violation of the contract. */
bool sim_leaks_look(struct sim_leaks *leaks, struct sim_cluster *cluster,
                    struct sim_clients *clients);

#endif
