/* The inside of the injector, shared by its files:
 *
 *   fault.c      what an action does, and what is remembered of it
 *   damage_mix.c  how faults that last mix, and what is left when one ends
 *   stop.c        machines that stop cleanly
 *   felt.c        whether a fault made a difference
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
    uint64_t serial;   /* 0: the slot is free */
    uint64_t until_us; /* SIM_UNLIMITED: until something heals it */
    const struct sim_action *action;
    struct sim_reach reach;
    const char *idle;       /* why it made no difference so far; NULL: it did */
    struct sim_set awaited; /* it makes one if these start, or write, */
    struct fault_use used;  /* and that is how far they were */
};

struct sim_injector {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct active_fault *items;
    size_t capacity;
    uint32_t n_items;
    uint32_t n_active;
    uint64_t last_serial;
    struct active_fault fresh;           /* the one being made */
    uint64_t leaving[SIM_MAX_NODES + 1]; /* by node: when it goes down, even if
                                            it still leads; 0: it does not */
    uint32_t n_leaving;
    struct fault_note *notes; /* by step, then by nemesis */
};

/* Both hold a machine down. */
static inline bool injector__is_down(enum sim_action_kind kind)
{
    return kind == SIM_ACTION_CRASH || kind == SIM_ACTION_STOP;
}

/* Machines that are down or paused say so themselves. */
static inline bool injector__is_about_lives(const struct active_fault *fault)
{
    return injector__is_down(fault->action->kind) ||
           fault->action->kind == SIM_ACTION_PAUSE;
}

static inline bool injector__is_about_links(const struct active_fault *fault)
{
    return fault->action->kind >= SIM_ACTION_PARTITION &&
           fault->action->kind <= SIM_ACTION_LINK;
}

/* A line for people: the action and whom it reaches. */
void injector__tell(const struct sim_injector *injector,
                    const struct active_fault *fault, const char *prefix);

/* Whether a machine that is down or paused stays so for longer by this fault
 * than by all others. */
bool injector__prolongs(const struct sim_injector *injector,
                        const struct active_fault *fault);

/* The node's disk becomes what all faults that last make of it. */
void injector__mix_disk(struct sim_injector *injector, uint32_t node);

/* The machine goes down, at once or when its node has handed over. True if it
 * was up. */
bool injector__stop(struct sim_injector *injector, uint32_t node);

/* It stays up after all, or is down. */
void injector__stay(struct sim_injector *injector, uint32_t node);

/* The latest other fault of its kind that lasts at this node, or NULL. */
const struct active_fault *injector__other(const struct sim_injector *injector,
                                           const struct active_fault *fault,
                                           uint32_t node);

void injector__begin_notes(struct sim_injector *injector);

/* A fault begins, and has not changed anything yet. */
void injector__note(struct sim_injector *injector, struct active_fault *fault);

/* It ends, and nothing is undone yet. The second: all. */
void injector__settle(const struct sim_injector *injector,
                      struct active_fault *fault);
void injector__settle_all(const struct sim_injector *injector);

/* The fault is over: its slot may be taken. */
void injector__free_slot(struct sim_injector *injector,
                         struct active_fault *fault);

/* No link is blocked or held any more, or has other weather. */
void injector__heal_network(struct sim_injector *injector);

#endif
