/* Tells when raftsim cannot imitate the version of the simulated machine that a
 * file names (sim/base/versions.def). */
#ifndef TOOLS_MACHINE_H
#define TOOLS_MACHINE_H

#include <string.h>

#include "sim/base/versions.h"
#include "sim/node/traits.h"
#include "sim/scenario/scenario.h"
#include "tools/command/load/node.h"
#include "tools/command/program/program.h"

/* Returns whether a run of the Raft `type` may differ from a saved run because
 * the machine has changed. The saved file has `node`, the Raft's name (NULL:
 * none), `version`, its machine_version (0: none), and `scenario`. */
static inline bool machine_has_changed(const struct sim_node_type *type,
                                       const char *node, uint64_t version,
                                       const struct sim_scenario *scenario)
{
    bool preempts_python = scenario->preempts && program_uses_python_kit(type);
    bool is_lab =
        type != NULL && type->name != NULL && strcmp(type->name, "lab") == 0;
    uint64_t oldest = preempts_python ? SIM_SINCE_PYTHON_PREEMPTION
                      : is_lab        ? SIM_SINCE_LAB_SERVICE
                                      : SIM_FIRST_LISTED_VERSION;
    bool is_same = version >= oldest && version <= SIM_LATEST_VERSION;
    return node != NULL && !node_is_builtin(node) && !is_same &&
           sim_traits_of(type).makes_calls;
}

#endif
