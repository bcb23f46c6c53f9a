/* A part of asks.h that is not installed. */
#ifndef SIM_FAULTS_TRIGGER_NEEDS_H
#define SIM_FAULTS_TRIGGER_NEEDS_H

#include <stdint.h>

#include "sim/scenario/parsed.h"

/* Returns the features without which the awaited event cannot happen. */
uint32_t sim_trigger_needs(const struct sim_trigger *trigger);

#endif
