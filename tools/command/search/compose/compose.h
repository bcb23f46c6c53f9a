/* The composer writes a scenario from a seed: a workload, a prelude that leaves
 * the logs in some state, a sequence of three faults that overlap, faults that
 * start at events, and an ending. The result is an ordinary scenario.
 *
 * One of the faults at events is the focus. Its event, its kind, its target and
 * whether it stays for good are independent of each other, of the workload and
 * of the prelude. covering.h chooses these six.
 *
 * Many defects need the state that one fault leaves, and then another fault. So
 * the seeds from 1 on take the kinds of fault in a fixed order, in which each
 * kind follows each other kind once before any such pair comes again. All other
 * choices are drawn from the rows of tables.h.
 *
 * A scenario has only faults that a correct Raft survives. A step is a scripted
 * fault that happens once. If a fault stays for good, the simulator decides
 * whether progress is still due.
 */
#ifndef TOOLS_COMPOSE_H
#define TOOLS_COMPOSE_H

#include <stdint.h>

#include "sim/engine/run/simulation.h"
#include "sim/node.h"
#include "tools/command/search/compose/covering.h"

#define COMPOSE_FAULTS 3u     /* Length of the sequence of faults. */
#define COMPOSE_MAX_KINDS 32u /* Limit on the kinds of fault. */
#define COMPOSE_MAX_PARTS 24u /* Limit on a scenario's compose_parts. */

/* A `support` is a mask of a Raft's abilities: SIM_FEATURE_... and these. */
#define COMPOSE_STATE (UINT64_C(1) << 32) /* Shows its role and its log. */
#define COMPOSE_DRIFT (UINT64_C(1) << 33) /* Tolerates wrong clock rates. */
#define COMPOSE_FIVE_NODES (UINT64_C(1) << 34)  /* Can run with five nodes. */
#define COMPOSE_READS (UINT64_C(1) << 35)       /* Reads without the log. */
#define COMPOSE_LARGE (UINT64_C(1) << 36)       /* Can take large values. */
#define COMPOSE_TIME_OF_DAY (UINT64_C(1) << 37) /* Reads a wall clock. */
#define COMPOSE_HUGE (UINT64_C(1) << 38)   /* Can take even larger values. */
#define COMPOSE_BURSTS (UINT64_C(1) << 39) /* Takes many commands in a run. */

/* Returns the `support` that a type of node declares. */
uint64_t compose_support(const struct sim_node_type *type);

/* Returns how many kinds of fault (crash, delay...) such a node gets. */
uint32_t compose_n_kinds(uint64_t support);

/* Returns the number of seeds in a cycle, which has all pairs of kinds. */
uint64_t compose_cycle(uint64_t n_kinds);

/* Returns the first seed of cycle `number`, where the first cycle is 1. */
uint64_t compose_cycle_start(uint64_t support, uint64_t number);

/* One fault of a scenario, or its ending. */
struct compose_part {
    char name[96];   /* Its description, such as "crash of the leader". */
    bool is_nemesis; /* Whether it is a nemesis, and not a step. */
    uint32_t index;  /* Its position in the scenario's "faults" or "nemeses". */
};

/* What a scenario consists of. */
struct composition {
    struct compose_part parts[COMPOSE_MAX_PARTS]; /* The steps come first. */
    uint32_t n_parts;
    uint32_t sequence; /* Index in `parts` of the sequence's first fault. */
    /* Kinds of the sequence's faults, numbered from 0 among those that the node
     * supports. They are not values of enum compose_kind. */
    uint32_t kinds[COMPOSE_FAULTS];
    struct compose_choice choice; /* The values of the dimensions. */
    uint32_t n_prelude;           /* The number of the prelude's parts. */
    uint32_t prelude, focus;      /* Their indexes in `parts`. */
};

/* Returns the scenario of `seed` for a node with this `support`, as JSON to be
 * freed. Its description names all parts. */
char *compose_scenario(uint64_t support, uint64_t seed);

/* Returns the parts of that scenario. */
struct composition composition_new(uint64_t support, uint64_t seed);

/* Returns whether the part is in `struck`, the faults that a run executed. */
bool compose_has_struck(const struct compose_part *part,
                        struct sim_struck struck);

/* Returns one line that names the parts in `struck`, to be freed, or NULL if
 * there are none. */
char *compose_name_faults(const struct composition *composition,
                          struct sim_struck struck);

#endif
