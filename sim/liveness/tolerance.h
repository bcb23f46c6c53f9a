/* Fault tolerance: with "despite_faults", the faults that are active at the end
 * of the duration do not heal. The last wait for progress and the audit then
 * hold the working majority to what a whole cluster has to do.
 *
 * Only what every correct Raft gives is demanded. So the faults heal as usual
 * unless the scenario is timely (majority.h), has no witnesses, and a quorum of
 * every configuration that is in use serves. The other nodes must not be able
 * to keep that quorum from working:
 *
 *   - a node that is down, paused or cut off from it in both directions cannot,
 *     unless it still leads, without check quorum, and clients reach it;
 *   - a slow node serves like any other if a heartbeat and a round trip fit
 *     into the shortest election timeout. A Raft with threads or timeouts of
 *     its own may give up a call much sooner, so it serves only with its usual
 *     disk and a short round trip;
 *   - any other node must not lead. If it may miss heartbeats, or was removed,
 *     the nodes need pre-vote and check quorum (dissertation, 4.2.3 and 9.6).
 *
 * A follower that is only slow has to catch up, however slow it is, unless the
 * leader's calls to it may time out.
 */
#ifndef SIM_TOLERANCE_H
#define SIM_TOLERANCE_H

#include "sim/base/text.h"
#include "sim/faults/injector.h"

struct sim_tolerance {
    const struct sim_cluster *cluster;
    const struct sim_injector *injector;
    bool is_demanded;         /* the duration is over, and the faults stay */
    struct sim_set serving;   /* then: the nodes that have to serve, */
    struct sim_set following; /* and those that have to apply what is
                                 committed, which include them */
};

/* Looks at the cluster as it is now, and sets the last three fields. Returns
 * `is_demanded`. */
bool sim_tolerance_review(struct sim_tolerance *tolerance);

/* Adds what is wrong with the other nodes: "node 2 down and node 3 slow". Adds
 * "nothing broken" if no fault stays. */
void sim_tolerance_add_faults(struct sim_text *text,
                              const struct sim_tolerance *tolerance);

#endif
