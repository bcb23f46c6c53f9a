/* The inside of the injector, shared by its files:
 *
 *   injector.c  the course of a fault: it is applied, lasts, and is undone
 *   handlers.c  what each action does, and what is left when it ends
 *   stop.c      machines that stop cleanly
 *   effect.c    whether a fault made a difference
 */
#ifndef SIM_INJECTOR_INTERNAL_H
#define SIM_INJECTOR_INTERNAL_H

#include "sim/faults/injector.h"
#include "sim/faults/reach.h"

/* The starts and writes of some nodes together. */
struct fault_use {
    uint64_t starts, writes;
};

/* The effect of all faults of one action. */
struct fault_note {
    bool had_effect;  /* one made a difference */
    const char *idle; /* why the latest did not, or NULL */
};

struct active_fault {
    const struct sim_action *action; /* NULL: the slot is free */
    /* Its nodes and links. The slot owns it until it is taken again. */
    struct sim_world_event *event;
    uint64_t serial;
    uint64_t until_us;      /* SIM_UNLIMITED: until something heals it */
    const char *idle;       /* why it made no difference so far; NULL: it did */
    struct sim_set awaited; /* nodes whose start or write would make one */
    struct fault_use used;  /* their counts when it began */
};

/* What a lasting fault can do to a node. The latest fault decides each. */
enum node_setting {
    SETS_DOWN,
    SETS_PAUSED,
    SETS_CLOCK,
    SETS_DISK, /* A fault of the disk may also have those below. */
    SETS_WRITE_LATENCY,
    SETS_FSYNC_LATENCY,
    SETS_FSYNC_ERRORS,
    SETS_FULL,
    SETS_HUNG,
    NODE_SETTINGS
};

/* The faults with one setting at one node, oldest first. A fault that ends
 * stays until it is the last, so thousands of faults cost O(1) each.
 * Invariant: the last one has not ended. */
struct fault_stack {
    struct stacked_fault {
        uint32_t slot;
        uint64_t serial;
    } * items;
    size_t count, capacity;
    uint64_t until_us; /* The latest end of any of them. */
};

struct sim_injector {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct sim_fault_context context;
    struct active_fault *items; /* the faults that last */
    size_t capacity;
    uint32_t n_items;
    uint32_t first_free; /* Invariant: no lower slot is free. */
    uint32_t n_active, n_on_links;
    struct fault_stack (*stacks)[NODE_SETTINGS]; /* The index is the node. */
    struct sim_set nodes[NODE_SETTINGS]; /* Those whose stack is not empty. */
    uint64_t last_serial;
    struct sim_reach reach; /* the targets of the fault being applied */
    uint64_t leaving[SIM_MAX_NODES + 1]; /* when each node goes down, even if
                                            it still leads; 0: it does not */
    uint32_t n_leaving;
    struct fault_note *notes; /* one per step, then one per nemesis */
};

/* How an action is carried out: at each of its nodes, or as a whole. `apply`
 * returns whether it changed something. In `undo` the fault has ended, and
 * others may still hold the node. */
struct fault_handler {
    bool (*apply_at)(struct sim_injector *injector,
                     const struct sim_action *action, uint32_t node);
    void (*undo_at)(struct sim_injector *injector, uint32_t node);
    bool (*apply)(struct sim_injector *injector,
                  const struct active_fault *fault);
    void (*undo)(struct sim_injector *injector,
                 const struct active_fault *fault);
    bool is_silent; /* the cluster reports an event of each node instead */
};

/* Returns the handler of an action that is not the operator's. */
const struct fault_handler *injector__handler(const struct sim_action *action);

/* Returns the action of the node's latest fault with the setting, or NULL. */
const struct sim_action *injector__latest(const struct sim_injector *injector,
                                          enum node_setting setting,
                                          uint32_t node);

/* Takes a node that is brought back out of all such faults. */
void injector__release(struct sim_injector *injector, enum node_setting setting,
                       uint32_t node);

/* Returns the rate of the node's clock by the faults, or else the scenario. */
int32_t injector__clock_rate(const struct sim_injector *injector,
                             uint32_t node);

/* Ends all faults of links. */
void injector__heal_network(struct sim_injector *injector);

/* Stops the machine, at once or when its node has transferred its leadership.
 * Returns whether it was up. */
bool injector__stop(struct sim_injector *injector,
                    const struct sim_action *action, uint32_t node);

/* Calls off a stop that waits for a transfer. */
void injector__cancel_stop(struct sim_injector *injector, uint32_t node);

/* Notes a fault that begins, before it has a slot or has changed anything. */
void injector__note(struct sim_injector *injector, struct active_fault *fault);

/* Decides whether the fault made a difference, before it is undone. */
void injector__judge_effect(const struct sim_injector *injector,
                            struct active_fault *fault);

#endif
