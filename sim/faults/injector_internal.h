/* The inside of the injector, shared by its files:
 *
 *   injector.c  the life of a fault: it is applied, lasts, and is undone
 *   handlers.c  what each action does, and what is left when it ends
 *   stop.c      machines that stop cleanly
 *   felt.c      whether a fault made a difference
 */
#ifndef SIM_INJECTOR_INTERNAL_H
#define SIM_INJECTOR_INTERNAL_H

#include "sim/faults/injector.h"
#include "sim/faults/reach.h"

/* Of some nodes together. */
struct fault_use {
    uint64_t lives, writes;
};

/* Of all faults of one action. */
struct fault_note {
    bool felt;        /* one made a difference */
    const char *idle; /* why the latest did not; NULL: it did, or there is none
                       */
};

struct active_fault {
    const struct sim_action *action; /* NULL: the slot is free */
    struct sim_world_event *
        event; /* its nodes and links; a slot owns it until it is taken again */
    uint64_t serial;
    uint64_t until_us;      /* SIM_UNLIMITED: until something heals it */
    const char *idle;       /* why it made no difference so far; NULL: it did */
    struct sim_set awaited; /* it makes one if these start, or write, */
    struct fault_use used;  /* and that is how far they were */
};

struct sim_injector {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct active_fault *items; /* the faults that last */
    size_t capacity;
    uint32_t n_items;
    uint32_t n_active;
    uint64_t last_serial;
    struct sim_reach reach;              /* of the fault being applied */
    uint64_t leaving[SIM_MAX_NODES + 1]; /* by node: when it goes down, even if
                                            it still leads; 0: it does not */
    uint32_t n_leaving;
    struct fault_note *notes; /* by step, then by nemesis */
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

/* Of an action that is not the operator's. */
const struct fault_handler *injector__handler(const struct sim_action *action);

/* Whether the fault in this slot is of that kind and lasts at the node. A crash
 * and a stop are of one kind. */
bool injector__holds(const struct active_fault *fault,
                     enum sim_action_kind kind, uint32_t node);

/* The action of the latest such fault; NULL if there is none. */
const struct sim_action *injector__holder(const struct sim_injector *injector,
                                          enum sim_action_kind kind,
                                          uint32_t node);

/* A node that is brought back is not held by such faults any more. */
void injector__release(struct sim_injector *injector, enum sim_action_kind kind,
                       uint32_t node);

/* What the faults that last, or else the scenario, make of the node's clock. */
int32_t injector__clock_rate(const struct sim_injector *injector,
                             uint32_t node);

/* No link is blocked or held any more, or has other conditions. */
void injector__heal_network(struct sim_injector *injector);

/* The machine goes down, at once or when its node has handed over. True if it
 * was up. */
bool injector__stop(struct sim_injector *injector,
                    const struct sim_action *action, uint32_t node);

/* It stays up after all, or is down. */
void injector__stay(struct sim_injector *injector, uint32_t node);

/* A fault begins: it has no slot, and has not changed anything yet. */
void injector__note(struct sim_injector *injector, struct active_fault *fault);

/* It ends, and nothing is undone yet. The second: all. */
void injector__settle(const struct sim_injector *injector,
                      struct active_fault *fault);
void injector__settle_all(const struct sim_injector *injector);

#endif
