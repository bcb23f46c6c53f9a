/* Fast elections: when the leader's process has died, the other servers need
 * not wait for their election timeouts.
 *
 * A machine refuses connections to a port without a listener. Servers that are
 * refused by the leader's address tell each other. When a majority reports it,
 * they campaign, as if the leader had transferred its leadership. They do this
 * one after the other, because two at once may split the vote.
 *
 * A firewall may refuse as well, while the leader lives on. If that is so for a
 * majority, an election is due in any case. This is safe only because reads use
 * no leases, under which the old leader might still answer.
 *
 * If the whole machine is gone, nothing refuses, and elections begin after the
 * ordinary timeout. */
#ifndef SERVER_FAILOVER_H
#define SERVER_FAILOVER_H

#include "raft/raft.h"
#include "tools/server/buffer.h"

struct server;

/* The reports about a leader that refuses connections. All zero: none. */
struct failover {
    raft_id dead;      /* the leader that refuses connections */
    uint64_t term;     /* the term that it led */
    uint64_t since_us; /* monotonic time of the first report */
    uint64_t due_us;   /* when to campaign; 0: too few reports */
    bool has_reported[RAFT_MAX_MEMBERS]; /* by index in the configuration */
};

/* Notes that `dead` refuses connections and, if it leads, tells the others. */
void failover_begin(struct server *server, raft_id dead);

/* Handles the report that the leader has refused the server `from`. `frame` is
 * the message: the leader's id and its term, in 8 bytes each. */
void failover_receive(struct server *server, raft_id from, struct slice frame);

/* Campaigns if it is time, and there is no new leader. */
void failover_tick(struct server *server);

#endif
