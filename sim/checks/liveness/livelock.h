/* Recognises a livelock before a wait for progress has run out: the nodes
 * exchange messages round after round, and none commits or applies anything.
 *
 * Each input to a program is expensive, and the scenario's time limit
 * progress_within has to be long enough for the slowest correct Raft. But such
 * a Raft has only three reasons to stand still while nothing is broken and no
 * message is lost:
 *   - it goes back through a log and forward again, an entry in each round;
 *   - it sleeps, or awaits the timeout of a call;
 *   - it backs off, for no longer than the faults have lasted.
 * So a livelock has to outlast all of these together. It also has to last a
 * fixed fraction of "progress_within", because a Raft may wait by polling
 * its clock, which shows no sleep. Followers that still get old entries are
 * in no livelock, however many rounds each entry takes.
 *
 * The others may go on committing, as a new leader does with its no-op. So the
 * node that is furthest behind is also watched alone, for a flood of messages
 * or of bytes.
 *
 * This applies only with "keeps_promises", and only to programs that report
 * their longest sleep or timeout. */
#ifndef SIM_LIVELOCK_H
#define SIM_LIVELOCK_H

#include "sim/engine/world/cluster.h"

/* The cluster's state when any node last committed or applied something.
 * Invariant: waits_from_us <= since_us. */
struct sim_livelock {
    uint64_t since_us;      /* when this state was sampled */
    uint64_t position;      /* the sum of all commit indexes and applied ones */
    uint64_t messages;      /* the number delivered so far */
    uint64_t rounds;        /* most round trips needed for the next commit */
    uint64_t flood;         /* messages per follower that make a flood */
    uint64_t waits_from_us; /* when the wait for progress began */
    uint64_t backlog;       /* the length of the longest log at since_us */
    uint64_t copies; /* the most copies of those entries that nodes have had */
    uint64_t copied_us; /* when that number last grew */
};

/* A lagging node's state when its log, commit or applied index last changed. */
struct sim_laggard {
    uint32_t node;
    uint64_t since_us;
    uint64_t position;        /* its last + commit + applied index */
    uint64_t messages, bytes; /* that it has received so far */
};

enum sim_livelock_kind {
    SIM_LIVELOCK_NONE,
    SIM_LIVELOCK_OF_ALL,      /* No node commits or applies anything. */
    SIM_LIVELOCK_OF_MESSAGES, /* The laggard gets too many messages. */
    SIM_LIVELOCK_OF_BYTES,    /* The laggard gets too many bytes. */
};

/* Returns whether a livelock can be recognised in this cluster. */
bool sim_livelock_applies(const struct sim_cluster *cluster);

/* Returns the state at the beginning of a wait for progress. */
struct sim_livelock sim_livelock_begin(const struct sim_cluster *cluster);

/* Returns whether the cluster is in a livelock. Call it now and then. */
bool sim_livelock_look(struct sim_livelock *livelock,
                       const struct sim_cluster *cluster);

/* Returns the sum of the machine's last, commit and applied indexes. */
uint64_t sim_laggard_position(const struct sim_machine *machine);

/* Returns whether messages or bytes flood `node` (the one furthest behind, or
 * SIM_NONE) in vain. Updates `laggard`. Call it after sim_livelock_look(). */
enum sim_livelock_kind sim_laggard_look(struct sim_laggard *laggard,
                                        uint32_t node,
                                        const struct sim_livelock *livelock,
                                        const struct sim_cluster *cluster);

/* Returns whether a node has exceeded its budget of traffic since it last
 * advanced, which bounds the cost of an unproved livelock. Traffic counts only
 * while the node is behind, or the run `waits` for something. `nodes` is
 * indexed by node, and begins as zero. */
bool sim_livelock_exhausts(struct sim_laggard *nodes,
                           const struct sim_cluster *cluster, bool waits);

#endif
