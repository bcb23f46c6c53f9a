/* Whether a majority works, whatever is broken besides.
 *
 * It does if there are enough voters that run, with disks and clocks as the
 * scenario has them, whose links to each other are as usual, and to clients.
 * Nothing outside of it may keep a correct Raft from serving: a node that is
 * not one of them is down, paused or cut off from all of them in both
 * directions. One that still reaches some of them, or is reached by them, is no
 * excuse if all nodes have pre-vote, which keeps it from disturbing a leader,
 * and check quorum, which keeps it from leading in vain; but its disk has to
 * work, because a leader with a disk that hangs keeps its followers. Without
 * check quorum, even a leader that is cut off is an excuse: clients stay with
 * it as long as it tells them that it is busy.
 *
 * Raft needs messages that are much faster than its election timeouts (paper,
 * 5.6). Where the scenario does not have them, nothing is said.
 */
#ifndef SIM_MAJORITY_H
#define SIM_MAJORITY_H

#include "sim/faults/injector.h"
#include "sim/world/cluster.h"

/* Whether, by the scenario, no heartbeat is lost, or so late that a follower
 * campaigns. */
bool sim_majority_is_timely(const struct sim_cluster *cluster);

/* Returns the largest set of these nodes that run, and have their usual disks,
 * clocks, and links to each other and to clients. */
struct sim_set sim_majority_core(const struct sim_cluster *cluster,
                                 const struct sim_injector *injector,
                                 const struct sim_set *nodes);

/* Returns whether no message passes between the node and these. */
bool sim_majority_is_away(const struct sim_cluster *cluster, uint32_t node,
                          const struct sim_set *from);

/* Returns whether the node knows members, and is not one by the leader's log.
 * No leader tells it anything, so it may campaign for ever (dissertation,
 * 4.2.3). */
bool sim_majority_was_removed(const struct sim_cluster *cluster, uint32_t node);

/* Returns whether a majority works at this moment. `leader_stays`: and, once it
 * has a leader, nothing makes correct nodes elect another one. */
bool sim_majority_works(const struct sim_cluster *cluster,
                        const struct sim_injector *injector, bool leader_stays);

#endif
