/* Chooses the values of the composer's dimensions for each seed, by a covering
 * array: any two values that a correct Raft survives together meet in each
 * block of COVERING_BLOCK seeds from 1 on. The seeds that a block has to spare
 * do the same for any three values, within COVERING_ROUND seeds.
 *
 * Each seed takes one combination that is still missing, the cheap ones first.
 * Its other values are the best of a few draws by the weights of tables.h. */
#ifndef TOOLS_COMPOSE_COVERING_H
#define TOOLS_COMPOSE_COVERING_H

#include <stdint.h>

#define COVERING_BLOCK 512u
#define COVERING_ROUND 16384u
#define COVERING_MAX_VALUES 64u /* Limit on the values of all dimensions. */

enum compose_dimension {
    COMPOSE_STAY, /* Whether the fault at the event ends (0) or stays (1). */
    COMPOSE_LOAD, /* A row of compose_workloads. */
    COMPOSE_STATE_OF_LOGS, /* A row of compose_preludes. */
    COMPOSE_EVENT,         /* A row of compose_events. */
    COMPOSE_FAULT,  /* The enum compose_kind of the fault at that event. */
    COMPOSE_TARGET, /* A row of compose_focus_targets. */
    COMPOSE_DIMENSIONS
};

struct compose_choice {
    uint8_t values[COMPOSE_DIMENSIONS];
};

/* Returns the choice of a seed, for a node with this `support` (compose.h). */
struct compose_choice covering_choice(uint64_t support, uint64_t seed);

/* Numbers the values of all dimensions, from 0 to below COVERING_MAX_VALUES. */
uint32_t covering_number(enum compose_dimension dimension, uint32_t value);

/* Returns a bit for the number of each value that may meet this one. It is 0 if
 * the node does not support the value, or if no value has that number. */
uint64_t covering_partners(uint64_t support, uint32_t number);

#endif
