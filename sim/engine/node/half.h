/* The smaller quorum of a node that declares SIM_ASSUMES_COMMITS_ON_HALF.
 *
 * Half of an even number of voters share a node with each majority of the same
 * voters, so no leader is elected without what they have stored. That does not
 * hold across a change: nodes 1 and 2 of four miss nodes 3, 4 and 5 of five. So
 * a caller also has to know that the configuration is committed.
 *
 * A change in the log of a former leader can still undo such a commit. That is
 * left to Leader Completeness, because it is harmless with fixed members. */
#ifndef SIM_NODE_HALF_H
#define SIM_NODE_HALF_H

#include <stdbool.h>

#include "sim/configuration.h"

/* Tells a user whose leader has counted exactly half what to do. */
#define SIM_HALF_HINT                                                          \
    "a Raft that does so on purpose can declare commits_on_half"

/* Returns whether `set` has exactly half of the voters. It is false if
 * `members` is joint or NULL. */
static inline bool sim_is_half(const struct sim_configuration *members,
                               const struct sim_set *set)
{
    if (members == NULL || sim_configuration_is_joint(members)) {
        return false;
    }
    struct sim_set voters = sim_set_intersection(set, &members->voters);
    return !sim_set_is_empty(&voters) &&
           2 * sim_set_count(&voters) == sim_set_count(&members->voters);
}

#endif
