/* The ways in which a follower's log can relate to what its leader sends it:
 * entries or a snapshot. They are compared at the last index that both have. */
#ifndef SIM_RELATIONS_H
#define SIM_RELATIONS_H

#include <stdint.h>

#include "sim/base/text.h"
#include "sim/checks/coverage/situations.h"

#define SIM_RELATION_COUNT 18u

/* Returns the text of the relation with a number below SIM_RELATION_COUNT, such
 * as "a snapshot for a longer log whose entry has a later term". */
struct sim_phrase sim_relation_text(uint32_t number);

/* Returns a bit for the number of each relation that a message has had. Only
 * messages that raftsim can read count. */
uint32_t sim_relations_reached(const struct sim_situations *situations);

#endif
