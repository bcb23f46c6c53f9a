/* Changes the Raft membership when raftkv servers join or leave.
 *
 * The state machine lists the wanted servers. The leader compares that list
 * with the Raft configuration, and changes one member at a time. So a change
 * continues under a new leader. */
#ifndef SERVER_MEMBERS_H
#define SERVER_MEMBERS_H

#include "raft/raft.h"

struct server;

/* Returns the member with this id in the Raft configuration, or NULL. */
const struct raft_member *members_find(const struct server *server, raft_id id);

/* On the leader, proposes the next promotion, removal or addition, if any. */
void members_tick(struct server *server);

/* Returns whether the removal of a server is committed, as far as this one
 * knows. The others then no longer need its vote or its copy of the log. */
bool members_is_gone(const struct server *server, raft_id id);

#endif
