/* Runs a raftkv server's Raft node and its disk thread, which start together
 * from the durable state, and stop together. */
#ifndef SERVER_NODE_H
#define SERVER_NODE_H

#include <stdbool.h>

struct server;

/* Starts the node and the disk. Returns false after printing why it cannot. */
bool node_start(struct server *server);

/* Reports finished writes to the node, or stops it if the disk has failed. */
void node_poll_disk(struct server *server);
void node_tick(struct server *server); /* polls, and restarts a stopped node */

/* Makes a snapshot if the log has grown enough. */
void node_compact(struct server *server);

void node_stop(struct server *server); /* also fails waiting clients */

#endif
