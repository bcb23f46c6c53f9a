/* The shrinker's passes that remove nodes from the smallest failing scenario so
 * far, `shrink->best`. Those that return a bool say whether they changed it. */
#ifndef TOOLS_SHRINK_NODES_H
#define TOOLS_SHRINK_NODES_H

#include "tools/command/triage/shrink/shrink.h"

/* Returns the number at the key "nodes", or else the default cluster size. */
unsigned shrink_nodes_of(const struct cJSON *scenario);

/* Removes the timed and random faults, members, links and clocks that name only
 * nodes from `first` to `last`, inclusive, and renumbers the higher nodes to
 * close the gap. It does not change the key "nodes". */
void shrink_remove_nodes(struct cJSON *scenario, unsigned first, unsigned last);

/* Keeps only nodes 1 to `count`; does nothing if the Raft needs more nodes. */
void nodes_keep(const struct shrink *shrink, struct cJSON *scenario,
                unsigned count);

/* Tries to keep only the first few nodes, or else to remove any single node. */
bool nodes_cut(struct shrink *shrink);

/* Tries crashing each node at time 0, which makes the run shorter to read. */
bool nodes_stop(struct shrink *shrink);

#endif
