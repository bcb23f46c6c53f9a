/* Checks that a cluster commits during a partial partition that lasts: one in
 * which a majority is connected, and other nodes reach only a part of it.
 *
 * With pre-vote and check quorum, that majority works as a healthy cluster
 * does (majority.h). Other Rafts are disrupted by the nodes that do not hear
 * the leader, but they commit now and then. So the faults stay only until one
 * new entry is committed, and each leader gets commands meanwhile.
 *
 * One kind of correct Raft never commits there. Its followers refuse votes or
 * pre-votes while they hear their leader (paper, 6), and that leader does not
 * step down although it reaches no majority. That gives a remark. It is a
 * failure only if the leader has to step down: because it has check quorum, or
 * because it takes no commands any more (dissertation, 6.2). */
#ifndef SIM_PARTIAL_H
#define SIM_PARTIAL_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/checks/liveness/progress.h"

enum sim_partial_state {
    SIM_PARTIAL_NOT_BEGUN,
    SIM_PARTIAL_WAITS,
    SIM_PARTIAL_COMMITTED, /* A new entry was committed in the partition. */
    SIM_PARTIAL_HELD,      /* A leader without a majority kept its followers. */
    SIM_PARTIAL_LAGS,      /* The leaders may have spent the time on repairs. */
    SIM_PARTIAL_FAILED,
    SIM_PARTIAL_OVER, /* Nothing could be required. */
};

/* It begins as zero. */
struct sim_partial {
    enum sim_partial_state state;
    uint64_t since_us, until_us; /* The time of the wait so far. */
    uint64_t committed;          /* The highest commit index at its start. */
    uint64_t elections;          /* Their count at the latest command. */
    uint64_t asked_us;           /* When that command was sent. */
    uint64_t leader_since_us;    /* When that leader got its first one. */
    uint32_t leader;             /* The node that got it, or SIM_NONE. */
    /* The leaders that reached a majority, by how much of their log it had
     * before their first command. */
    uint32_t n_close_leaders, n_distant_leaders;
};

/* Begins or continues the wait, and reports a failure. Call it at the end of
 * the scenario's duration, and then once in each heartbeat interval for as long
 * as it returns true. The faults have to stay until then. */
bool sim_partial_look(struct sim_partial *partial,
                      struct sim_progress *progress);

#endif
