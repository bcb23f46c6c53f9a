/* The state of the fault injector (injector.h), and the calls between its
 * files. An action is what a scenario asks for, such as a crash or a partition,
 * and a fault is one application of it. injector.c applies and undoes faults,
 * handlers.c implements each action, stop.c stops machines cleanly, and
 * effect.c finds out whether a fault affected any node. */
#ifndef SIM_INJECTOR_INTERNAL_H
#define SIM_INJECTOR_INTERNAL_H

#include "sim/engine/faults/injector.h"
#include "sim/engine/faults/reach.h"

/* The boots of some nodes, and their disk writes since their last boots, both
 * summed. A change during a fault shows that the fault affected one of them. */
struct fault_use {
    uint64_t starts, writes;
    uint64_t failed_calls; /* Their calls that faults have failed. */
};

/* Whether an action's faults had an effect, to report those without one. */
struct fault_note {
    bool had_effect;  /* one of them affected a node */
    const char *idle; /* why the latest one affected no node, or NULL */
};

struct active_fault {
    const struct sim_action *action; /* NULL: the slot is free */
    /* The fault's nodes and links, owned by the slot until that is reused. */
    struct sim_world_event *event;
    uint64_t serial;        /* unique, unlike the slot; counted from 1 */
    uint64_t until_us;      /* its end; SIM_UNLIMITED: when it is healed */
    const char *idle;       /* why it has affected no node so far, or NULL */
    struct sim_set awaited; /* nodes that it affects if they start or write */
    struct fault_use used;  /* the sums for `awaited` at the fault's start */
};

/* What a lasting fault can set at a node. If several do, the latest wins. */
enum node_setting {
    SETS_DOWN, /* The machine is down. */
    SETS_PAUSED,
    SETS_CLOCK, /* The clock runs at another rate. */
    SETS_DISK,  /* Set by every disk fault, besides any of the five below. */
    SETS_WRITE_LATENCY,
    SETS_FSYNC_LATENCY,
    SETS_FSYNC_ERRORS, /* The chance that an fsync fails. */
    SETS_FULL,         /* The disk is full. */
    SETS_HUNG,         /* The disk does not complete writes. */
    SETS_CALLS, /* The first of the chances for each enum sim_call_kind. */
    NODE_SETTINGS = SETS_CALLS + SIM_CALL_KIND_COUNT
};

/* The faults with one setting at one node, oldest first. A fault that ends
 * stays until it is the last, so thousands of faults cost O(1) each.
 * Invariant: the last one has not ended. */
struct fault_stack {
    struct stacked_fault {
        uint32_t slot;   /* the fault's index in sim_injector.items */
        uint64_t serial; /* the fault's; the slot may have been reused */
    } *items;
    size_t count, capacity;
    uint64_t until_us; /* The latest end of any of them. */
};

struct sim_injector {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct sim_fault_context context; /* the current action, awaited events */
    struct active_fault *items;       /* slots for the faults that last */
    size_t capacity;
    uint32_t n_items;    /* slots, free ones included */
    uint32_t first_free; /* Invariant: no lower slot is free. */
    uint32_t n_active;   /* lasting faults, except of down or paused nodes */
    uint32_t n_on_links; /* lasting faults of links */
    struct fault_stack (*stacks)[NODE_SETTINGS]; /* The index is the node. */
    struct sim_set nodes[NODE_SETTINGS]; /* Those whose stack is not empty. */
    uint64_t last_serial;                /* that of the newest fault */
    struct sim_reach reach; /* the targets of the fault being applied */
    /* by node: when it stops even if it has not handed over leadership, or 0 */
    uint64_t stop_by_us[SIM_MAX_NODES + 1];
    uint32_t n_leaving; /* nodes with a pending stop */
    /* one per action in the scenario's `faults`, then in its `nemeses` */
    struct fault_note *notes;
};

/* How an action is carried out: at each of its nodes (`..._at`), or as a whole.
 * Applying returns whether something changed. Undoing comes after the fault has
 * ended, and has to respect the faults that remain. */
struct fault_handler {
    bool (*apply_at)(struct sim_injector *injector,
                     const struct sim_action *action, uint32_t node);
    void (*undo_at)(struct sim_injector *injector, uint32_t node);
    bool (*apply)(struct sim_injector *injector,
                  const struct active_fault *fault);
    void (*undo)(struct sim_injector *injector,
                 const struct active_fault *fault);
    bool is_silent; /* not traced; the cluster traces each node instead */
};

/* Returns the handler of an action other than a change of members or leader. */
const struct fault_handler *injector__handler(const struct sim_action *action);

/* Returns the action of the node's latest fault with the setting, or NULL. */
const struct sim_action *injector__latest(const struct sim_injector *injector,
                                          enum node_setting setting,
                                          uint32_t node);

/* Removes the node from all faults with `setting`: SETS_DOWN or SETS_PAUSED. */
void injector__release(struct sim_injector *injector, enum node_setting setting,
                       uint32_t node);

/* Returns the node's clock drift in ppm, by its faults or else the scenario. */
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

/* Records in `notes` whether a fault affects a node at once. Call it before
 * the fault is applied. */
void injector__note_effect(struct sim_injector *injector,
                           struct active_fault *fault);

/* Records in `notes` whether the fault has affected a node since it began: an
 * `awaited` node started or wrote. Call it before the fault is undone. */
void injector__judge_effect(const struct sim_injector *injector,
                            struct active_fault *fault);

#endif
