/* What can be told of a cluster whose nodes show no state.
 *
 * Faults need a leader to aim at, so one is guessed from the traffic: it
 * exchanges messages with a majority, and with more nodes than any other. Among
 * equals, it is the latest to have begun sending on its own timer. A wrong
 * guess only makes a fault hit another node. No check and no report may use it.
 *
 * Scripts get stand-ins for the events that they wait for: a new guess is an
 * election, a write that is answered with OK is a commit, and a sync or a
 * change of the store is a write. That is of a vote if no node seems to lead,
 * and else of entries.
 */
#ifndef SIM_BLACK_BOX_H
#define SIM_BLACK_BOX_H

#include "sim/base/text.h"
#include "sim/world/cluster.h"

/* The nodes that a fault means by its words; SIM_NONE: there is none. */
struct sim_aim {
    uint32_t leader;
    uint32_t former_leader;
};

/* Returns the true leaders, or the guess if the nodes hide their role. */
struct sim_aim sim_cluster_aim(const struct sim_cluster *cluster);

/* Returns whether that function can ever name a leader. */
static inline bool sim_cluster_can_aim(const struct sim_cluster *cluster)
{
    return cluster->knows_leaders || cluster->traits.hides_role;
}

/* The most that the next function appends. */
#define SIM_FAILED_CALLS_SIZE 480u

/* Appends sentences that quote why the nodes' last reads or writes failed, and
 * that say if none has ever worked. Appends nothing if they show commits.
 */
void sim_cluster_add_failed_calls(struct sim_text *text,
                                  const struct sim_cluster *cluster,
                                  bool of_reads);

#endif
