/* The version of the streams, files and clocks that raftsim simulates for kits,
 * the adapters that run Rafts of one language as nodes. Their runs repeat only
 * on the same version, so saved failures and shrunk scenarios record it. */
#ifndef TOOLS_MACHINE_H
#define TOOLS_MACHINE_H

#include <string.h>

#include "sim/node/traits.h"
#include "sim/scenario/scenario.h"
#include "tools/command/load/node.h"
#include "tools/command/program/program.h"

/* Raise it when runs with a kit get other hashes. Version 1 wrote no number. */
#define MACHINE_VERSION 5u

/* Returns whether a run of this type may differ from the one in a file because
 * raftsim has changed. The file names `node` (NULL: none), and has `version`
 * (0: none) and `scenario`. */
static inline bool machine_has_changed(const struct sim_node_type *type,
                                       const char *node, uint64_t version,
                                       const struct sim_scenario *scenario)
{
    /* Version 4 differs from 3 only in the service that raftsim plays for a
     * course's lab. Version 5 differs from 4 in the Go kit's draws, and in
     * where the Python kit holds threads. No other kit declares both keys. */
    bool preempts_python = scenario->preempts && type != NULL &&
                           program_declared(type).watches &&
                           program_declared(type).debugs;
    bool is_lab =
        type != NULL && type->name != NULL && strcmp(type->name, "lab") == 0;
    bool is_same =
        version == MACHINE_VERSION ||
        (!preempts_python && (version == 4 || (version == 3 && !is_lab)));
    return node != NULL && !node_is_builtin(node) && !is_same &&
           sim_traits_of(type).makes_calls;
}

#endif
