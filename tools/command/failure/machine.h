/* The version of the streams, files and clocks that raftsim simulates for kits.
 * Their runs repeat only on the same version, so saved failures and shrunk
 * scenarios record it. */
#ifndef TOOLS_MACHINE_H
#define TOOLS_MACHINE_H

#include <string.h>

#include "sim/node/traits.h"
#include "sim/scenario/scenario.h"
#include "tools/command/load/node.h"
#include "tools/command/program/program.h"

/* Raise it when runs with a kit, or with an adapter that raftsim ships, get
 * other hashes. Version 1 wrote no number. */
#define MACHINE_VERSION 7u

/* Returns whether a run of the Raft `type` may differ from a saved run because
 * the machine has changed. The saved file has `node`, the Raft's name (NULL:
 * none), `version`, its MACHINE_VERSION (0: none), and `scenario`. */
static inline bool machine_has_changed(const struct sim_node_type *type,
                                       const char *node, uint64_t version,
                                       const struct sim_scenario *scenario)
{
    /* Version 4 differs from 3 only in the service that raftsim plays for a
     * course's lab. Version 5 differs from 4 in the Go kit's random numbers,
     * and in where the Python kit preempts threads. Only the Python kit can
     * both trace statements (`watches`) and run a debugger (`debugs`). Version
     * 6 imitates 5 in all that it has changed. Version 7 differs from 6 only in
     * the native kit and the adapters for etcd, hashicorp and libraft, which
     * all imitate 6. */
    bool preempts_python = scenario->preempts && type != NULL &&
                           program_declared(type).watches &&
                           program_declared(type).debugs;
    bool is_lab =
        type != NULL && type->name != NULL && strcmp(type->name, "lab") == 0;
    bool is_same =
        (version >= 5 && version <= MACHINE_VERSION) ||
        (!preempts_python && (version == 4 || (version == 3 && !is_lab)));
    return node != NULL && !node_is_builtin(node) && !is_same &&
           sim_traits_of(type).makes_calls;
}

#endif
