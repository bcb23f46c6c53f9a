/* Finds leaks of descriptors and threads in nodes that are child processes.
 *
 * With "no_leaks", the cluster is left alone after the audit, with the faults
 * that stay. No client asks anything, so no thread can be waiting for a request
 * of its own. The search ends with the first period (at least six election
 * timeouts) in which no count grows or falls to a new low.
 *
 * A leak is a count that grows in each period, by more than 1024 in all, and
 * for longer than the process's longest timeout and that of a connect(). With
 * few live connections, the wait is shorter for descriptors and for 3000
 * threads, and 3000 descriptors need none. 3000 sockets whose connection has
 * ended are always a leak. A smaller excess only gets a remark, which is a
 * sentence in the report that does not fail the run. */
#ifndef SIM_LEAKS_H
#define SIM_LEAKS_H

#include "sim/engine/world/cluster.h"

enum sim_resource { SIM_DESCRIPTORS, SIM_THREADS, SIM_RESOURCES };

/* How one node's count of a resource has grown.
 * Invariant: lowest <= last, and first <= last. */
struct sim_growth {
    uint32_t last, lowest; /* Counts at the ends of periods. */
    uint32_t first;        /* The count since which it grew in each period. */
    uint64_t since_us;     /* When `first` was counted. */
};

/* The search for leaks. All zero means that it has not begun. */
struct sim_leaks {
    bool has_begun, is_over;
    uint64_t began_us, period_from_us; /* Starts of search and period. */
    uint64_t next_look_us;             /* When to count again. */
    uint64_t last_step; /* The run's count of node inputs at which it stops. */
    struct sim_growth of[SIM_MAX_NODES + 1][SIM_RESOURCES]; /* By node. */
    char remark[256]; /* Empty if nothing has piled up. */
};

/* Returns whether the run has to go on. It is called before each event after
 * the audit, and reports a leak as a failure of the run. */
bool sim_leaks_look(struct sim_leaks *leaks, struct sim_cluster *cluster,
                    struct sim_clients *clients);

#endif
