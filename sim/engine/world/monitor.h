/* Tells the program around the simulator when the code of nodes runs, so that
 * it can attribute a crash, a hang or a printed line to a node and a step.
 *
 * A process has at most one monitor, because signals and standard streams
 * belong to the process too. A monitor has no effect on the simulator. */
#ifndef SIM_MONITOR_H
#define SIM_MONITOR_H

#include <stdint.h>

enum sim_node_function {
    SIM_FUNCTION_NONE, /* The call has returned. */
    SIM_FUNCTION_CREATE,
    SIM_FUNCTION_STEP, /* Or begin_snapshot(). */
    SIM_FUNCTION_DESTROY,
};

/* The latest call of a function that changes a node. */
struct sim_node_call {
    uint64_t number;  /* Counts the calls of all runs. */
    uint64_t step;    /* The run's latest step; 0 before the first. */
    uint64_t time_us; /* Virtual time. */
    uintptr_t run;    /* Tells apart the runs that exist at once. */
    uint32_t node;
    uint32_t function; /* An enum sim_node_function. */
};

struct sim_monitor {
    /* A node's code runs only between these two calls, which come when a run is
     * made and when it is freed. Several runs may exist at once. */
    void (*begin_run)(void);
    void (*end_run)(void);
    volatile struct sim_node_call *call; /* The runs keep this up to date. */
    /* These may be NULL. One comes just before a node's create(), and the other
     * after each call, while `call` still describes that. */
    void (*begin_node)(uint64_t random_seed);
    void (*end_call)(void);
};

/* NULL by default. Set it only while no run exists. */
extern const struct sim_monitor *sim_monitor;

#endif
