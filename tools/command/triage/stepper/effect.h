/* An effect is something that a node does in a step. It can be seen in the
 * node's view, in its outputs, or in both. */
#ifndef TOOLS_STEPPER_EFFECT_H
#define TOOLS_STEPPER_EFFECT_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/explain/why/blame.h"
#include "sim/node.h"

struct effect {
    /* As in blame.h, except that the value of a SEND is effect_of_send()'s, and
     * that of a RESPONSE is the tag of a read that becomes ready. */
    struct sim_state_change change;
    uint64_t term; /* Of a VOTE. */
    /* Where the view's log ends after an APPEND, or before a TRUNCATE. */
    struct sim_position last;
    uint32_t shows; /* SIM_SHOWS_...: the fields that tell of it. */
};

/* Returns the effect of sending this message to this receiver. */
struct effect effect_of_send(const struct sim_output *send);

bool effect_is_in_view(const struct effect *effect,
                       const struct sim_view *view);

bool effect_is_in_output(const struct effect *effect,
                         const struct sim_output *output);

#endif
