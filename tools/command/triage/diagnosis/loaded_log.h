/* Finds out which log a shared object has loaded, although it does not show its
 * log. A copy of the new node is left alone until it campaigns, because its
 * request for votes then names its last entry. */
#ifndef TOOLS_DIAGNOSIS_LOADED_LOG_H
#define TOOLS_DIAGNOSIS_LOADED_LOG_H

#include "sim/node.h"

struct loaded_log {
    bool differs; /* It is false if the node did not campaign. */
    struct sim_position named, on_disk; /* The two last entries. */
};

/* `node` has just been created from `image`, and is not changed. */
struct loaded_log loaded_log_probe(const struct sim_node_type *type,
                                   struct sim_node *node,
                                   const struct sim_image *image);

#endif
