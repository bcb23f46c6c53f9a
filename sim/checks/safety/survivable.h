/* A run can go on after it has failed a survivable check. Such a check finds a
 * risk, and not yet damage: the logs still form one tree with one committed
 * path, so all other checks stay sound. Harm that follows fails one of those.
 *
 * A set of survivable checks is a mask, with one bit for each. The bits are not
 * stored anywhere. */
#ifndef SIM_CHECK_SURVIVABLE_H
#define SIM_CHECK_SURVIVABLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/checks/safety/checks.h"
#include "sim/node.h"

/* Returns the identifier of the check with this bit; NULL after the last. */
const char *sim_survivable_name(size_t bit);

/* Returns the set with only this check. It is empty for any other check, and
 * for SIM_CHECK_COUNT. */
uint32_t sim_survivable_mask(enum sim_check check);

/* Returns whether the set has a check of this property. */
bool sim_survivable_has_property(uint32_t checks, enum sim_property property);

/* What a run goes on after. A breach is *at* the kind of message that the node
 * sends or handles in it, or else at SIM_MESSAGE_OTHER. */
struct sim_continuation {
    uint32_t checks;   /* A set of survivable checks. */
    uint32_t messages; /* A bit for each kind at which it does; 0 means all. */
};

/* Returns the bit in `messages` of the kind with this name, or else 0. `name`
 * may be NULL. */
uint32_t sim_message_mask(const char *name);

/* The breaches that a run has gone on after. */
struct sim_survived {
    uint32_t checks; /* The set of those that have failed. */
    uint64_t *steps; /* The steps in which they did, ascending. */
    size_t n_steps, capacity;
    enum sim_message_kind ended_at; /* Where the breach that ended it was. */
};

void sim_survived_add(struct sim_survived *survived, enum sim_check check,
                      uint64_t step);

/* `survived` may be NULL. */
bool sim_survived_has_step(const struct sim_survived *survived, uint64_t step);

/* Lets the run go on after these breaches. Returns the record of them, which
 * the checker owns. */
const struct sim_survived *
sim_checker_survive(struct sim_checker *checker,
                    struct sim_continuation continuation);

#endif
