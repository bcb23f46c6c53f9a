/* The label `machine_version` of saved failures and shrunk scenarios. raftsim
 * simulates one machine, so the label changes no run. It only tells whether the
 * file was made on that machine. On another one, a run that passes may have
 * missed the defect by chance, and must not look like a fix. */
#ifndef TOOLS_MACHINE_H
#define TOOLS_MACHINE_H

#include <stdint.h>

#include "sim/node.h"
#include "sim/scenario/parsed.h"

/* The label of the files that raftsim writes. */
constexpr uint32_t MACHINE_VERSION = 10;

/* Returns whether a scenario that is shrunk with this type gets the label. */
bool machine_is_labelled(const struct sim_node_type *type);

/* Returns whether the scenario was shrunk on, or asks for, another machine. */
bool machine_differs_for_scenario(const struct sim_scenario *scenario,
                                  const struct sim_node_type *type);

/* The same for a saved failure, whose own label is `saved`, or 0. */
bool machine_differs_for_failure(uint64_t saved,
                                 const struct sim_scenario *scenario,
                                 const struct sim_node_type *type);

/* Returns whether a mend of raftsim may have changed the run of a failure with
 * this label, although the machine is the same. */
bool machine_may_be_mended(uint64_t saved, const struct sim_node_type *type);

#endif
