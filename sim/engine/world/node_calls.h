/* Marks each call that changes a node, for the cluster and for the monitor. */
#ifndef SIM_NODE_CALLS_H
#define SIM_NODE_CALLS_H

#include <stddef.h>

#include "sim/engine/world/cluster.h"
#include "sim/engine/world/monitor.h"

static inline void cluster__begin_call(struct sim_cluster *cluster,
                                       uint32_t node,
                                       enum sim_node_function function)
{
    cluster->calling = node;
    if (sim_monitor != NULL) {
        volatile struct sim_node_call *call = sim_monitor->call;
        call->number++;
        call->step = cluster->step;
        call->time_us = cluster->now_us;
        call->run = (uintptr_t)cluster;
        call->node = node;
        call->function = function;
    }
}

static inline void cluster__end_call(struct sim_cluster *cluster)
{
    cluster->calling = SIM_NONE;
    if (sim_monitor != NULL) {
        if (sim_monitor->end_call != NULL) {
            sim_monitor->end_call();
        }
        sim_monitor->call->function = SIM_FUNCTION_NONE;
    }
}

#endif
