/* Writes a set of nodes as the JSON member `name`, a list of their numbers. */
#ifndef SIM_NODE_SET_JSON_H
#define SIM_NODE_SET_JSON_H

#include "sim/base/json_write.h"
#include "sim/configuration.h"

static inline void sim_json_put_set(struct sim_json_writer *json,
                                    const char *name, const struct sim_set *set)
{
    sim_json_open_list(json, name);
    SIM_SET_FOR_EACH (node, set) {
        sim_json_put_number(json, NULL, node);
    }
    sim_json_close_list(json);
}

#endif
