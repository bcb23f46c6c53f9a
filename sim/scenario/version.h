/* Decides on which version of the machine (sim/base/versions.h) a file runs. */
#ifndef SIM_SCENARIO_VERSION_H
#define SIM_SCENARIO_VERSION_H

#include <stdbool.h>
#include <stdint.h>

struct sim_node_type;
struct sim_scenario;

/* Returns the version on which nodes of the type run the scenario, or 0 for the
 * latest. A NULL type is the built-in one. */
uint32_t sim_version_of(const struct sim_scenario *scenario,
                        const struct sim_node_type *type);

/* The same for the scenario of a saved failure that has the number `saved`,
 * which is 0 if it has none. */
uint32_t sim_version_of_failure(const struct sim_scenario *scenario,
                                const struct sim_node_type *type,
                                uint64_t saved);

/* Returns the number with which a shrunk file runs as the scenario does, or 0
 * if no version matters to the type. */
uint32_t sim_version_to_record(const struct sim_scenario *scenario,
                               const struct sim_node_type *type);

#endif
