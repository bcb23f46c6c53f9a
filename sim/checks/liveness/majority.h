/* Decides when a correct Raft has to work although something is broken.
 *
 * The decisions here start from the core: the largest set of running voters
 * without a fault of a disk, a clock, or a link among them or to clients.
 * Another node is absent if it is down, paused or cut off from the core in both
 * directions. That is harmless, unless it still leads without check quorum:
 * clients stay with it as long as it tells them that it is busy. */
#ifndef SIM_MAJORITY_H
#define SIM_MAJORITY_H

#include "sim/base/text.h"
#include "sim/engine/faults/injector.h"

/* Returns whether the scenario's settings deliver every heartbeat before a
 * follower campaigns. Raft needs that (paper, 5.6), so nothing is demanded
 * during faults without it. */
bool sim_majority_is_timely(const struct sim_cluster *cluster);

/* Returns whether the core is a majority that no other node can disturb now.
 * A node that is connected to a part of it cannot, if all nodes have pre-vote
 * and check quorum; but its disk has to work, because a leader with a disk that
 * hangs keeps its followers. `leader_stays` also requires that no active fault
 * can cause a new election once there is a leader. */
bool sim_majority_is_undisturbed(const struct sim_cluster *cluster,
                                 const struct sim_injector *injector,
                                 bool leader_stays);

/* Which nodes must work while faults stay. With "despite_faults", the faults
 * that are active at the scenario's end stay, and the serving nodes must pass
 * the final checks of liveness as a healthy cluster would. The faults stay only
 * if the scenario is timely, has no witnesses, and a quorum of every
 * configuration in use serves. Besides absent nodes, there may then be:
 *
 *   - slow nodes, which serve like the core if a heartbeat and a round trip fit
 *     into the shortest election timeout. A Raft with threads or timeouts of
 *     its own may give up a call much sooner, so it serves only with its usual
 *     disk and a short round trip;
 *   - others, which must not lead. If they may miss heartbeats, or were
 *     removed, they need pre-vote and check quorum (dissertation, 4.2.3, 9.6).
 *
 * A follower that is only slow has to catch up, however slow it is, unless the
 * leader's calls to it may time out.
 *
 * Invariant: `serving` is a subset of `following`. */
struct sim_tolerance {
    const struct sim_cluster *cluster;
    const struct sim_injector *injector; /* knows the active faults */
    bool is_demanded;         /* the faults stay, and progress is required */
    struct sim_set serving;   /* nodes that have to answer clients */
    struct sim_set following; /* nodes that have to apply entries */
    bool excuses_slow_node;   /* one need not, because its calls may time out */
};

/* Returns whether a majority has to work even if the current faults stay for
 * ever, and sets `is_demanded`, `serving` and `following`. */
bool sim_majority_tolerates_faults(struct sim_tolerance *tolerance);

/* Returns whether a partial partition is the only fault, besides absent nodes:
 * the core is a majority, and some other node has usual links to a part of it
 * and none to the rest. Those nodes are so few that an election and a commit
 * fit between their campaigns. */
bool sim_majority_is_partly_connected(const struct sim_cluster *cluster,
                                      const struct sim_injector *injector);

/* Returns whether the node has usual links to a quorum of running voters. */
bool sim_majority_is_reached_by(const struct sim_cluster *cluster,
                                uint32_t node);

/* Adds what is wrong with the other nodes: "node 2 down and node 3 slow". Adds
 * "nothing broken" if no fault stays. */
void sim_tolerance_add_faults(struct sim_text *text,
                              const struct sim_tolerance *tolerance);

/* Returns whether no node leads, or only one that the majority cannot reach. */
bool sim_majority_lacks_leader(const struct sim_cluster *cluster,
                               const struct sim_injector *injector);

/* Returns whether it is certain that no node leads. It is never certain for a
 * sole voter that hides its role, because that sends no messages. */
bool sim_has_no_leader(const struct sim_cluster *cluster);

/* Returns `count` times the scenario's longest election timeout. */
static inline uint64_t sim_timeouts_us(const struct sim_cluster *cluster,
                                       uint32_t count)
{
    return count * cluster->scenario->raft.election_timeout_max_us;
}

#endif
