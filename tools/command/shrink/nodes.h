/* The shrinker's passes that remove nodes from a scenario. Each returns true if
 * it changed the best reproducer. */
#ifndef TOOLS_SHRINK_NODES_H
#define TOOLS_SHRINK_NODES_H

#include "tools/command/shrink/shrink.h"

/* Returns the number of nodes of a scenario that does not draw it. */
unsigned shrink_nodes_of(const struct cJSON *scenario);

/* Leaves out whatever names only nodes from `first` to `last`: steps, nemeses,
 * members, links, clocks. Those above them get their numbers. The key "nodes"
 * stays as it is. */
void shrink_remove_nodes(struct cJSON *scenario, unsigned first, unsigned last);

/* Leaves only the first `count` nodes, if the nodes can be so few. */
void nodes_keep(const struct shrink *shrink, struct cJSON *scenario,
                unsigned count);

/* Keeps only the first nodes, as few as possible, or else all but any one. */
bool nodes_cut(struct shrink *shrink);

/* Stops, from the start, the nodes of a script that only have to be members. */
bool nodes_stop(struct shrink *shrink);

#endif
