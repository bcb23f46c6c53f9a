/* Recognises a livelock before a wait for progress has run out: the nodes
 * exchange messages round after round, and none commits or applies anything.
 *
 * Each step of a program is expensive, and progress_within has to be long
 * enough for the slowest correct Raft. But such a Raft has only three reasons
 * to stand still while nothing is broken and no message is lost:
 *   - it goes back through a log and forward again, an entry in each round;
 *   - it sleeps, or awaits the timeout of a call;
 *   - it backs off, for no longer than the faults have lasted.
 * So a livelock has to outlast all of these together. A deadline that a Raft
 * polls is not seen, and is covered only by a part of "progress_within".
 *
 * The others may go on committing, as a new leader does with its no-op. So the
 * node that is furthest behind is also watched alone, for a flood of messages
 * or of bytes.
 *
 * This applies only with "keeps_promises", and only to programs that report
 * their longest wait, as the kits do.
 */
#ifndef SIM_LIVELOCK_H
#define SIM_LIVELOCK_H

#include "sim/world/cluster.h"

/* The state when a node last committed or applied something.
 * Invariant: waits_from_us <= since_us. */
struct sim_livelock {
    uint64_t since_us;
    uint64_t position;      /* the sum of all commit indexes and applied ones */
    uint64_t messages;      /* delivered so far */
    uint64_t rounds;        /* that a correct Raft may need from here */
    uint64_t flood;         /* messages per follower that make a flood */
    uint64_t waits_from_us; /* when the wait for progress began */
};

/* The state when one node last changed its log, or committed or applied
 * something. */
struct sim_laggard {
    uint32_t node;
    uint64_t since_us;
    uint64_t position;        /* its sim_laggard_position() */
    uint64_t messages, bytes; /* that it has received so far */
};

enum sim_livelock_kind {
    SIM_LIVELOCK_NONE,
    SIM_LIVELOCK_OF_ALL,
    SIM_LIVELOCK_OF_MESSAGES, /* The laggard gets too many messages. */
    SIM_LIVELOCK_OF_BYTES,    /* The laggard gets too many bytes. */
};

/* Returns whether this cluster can be judged so. */
bool sim_livelock_applies(const struct sim_cluster *cluster);

/* Returns the state at the beginning of a wait for progress. */
struct sim_livelock sim_livelock_begin(const struct sim_cluster *cluster);

/* Returns whether the cluster is in a livelock. Call it now and then. */
bool sim_livelock_look(struct sim_livelock *livelock,
                       const struct sim_cluster *cluster);

/* Returns a number that grows as the machine catches up. */
uint64_t sim_laggard_position(const struct sim_machine *machine);

/* Returns whether `node`, which is furthest behind now, is flooded in vain. It
 * may be SIM_NONE. Call it after sim_livelock_look(). */
enum sim_livelock_kind sim_laggard_look(struct sim_laggard *laggard,
                                        uint32_t node,
                                        const struct sim_livelock *livelock,
                                        const struct sim_cluster *cluster);

/* Returns whether a node has received more, since it last advanced, than a
 * program is given. This bounds the cost of a livelock that cannot be proved.
 * It counts only while the node is behind, or the run `waits` for something.
 * `nodes` has an item for each node's number, and begins as zero. */
bool sim_livelock_exhausts(struct sim_laggard *nodes,
                           const struct sim_cluster *cluster, bool waits);

#endif
