/* Runs a raftkv server's Raft node and its disk thread, which start together
 * from the durable state, and stop together. */
#ifndef SERVER_NODE_H
#define SERVER_NODE_H

#include <stdbool.h>

struct server;

/* Starts the node and the disk. Returns false after printing why it cannot. */
bool node_start(struct server *server);

/* Reports durable writes to the node. Calls node_stop() if the disk failed. */
void node_poll_disk(struct server *server);

/* Calls node_poll_disk(), and restarts a stopped node when a retry is due. */
void node_tick(struct server *server);

/* Makes a snapshot if the log has grown enough. */
void node_compact(struct server *server);

void node_stop(struct server *server); /* also fails waiting clients */

#endif
