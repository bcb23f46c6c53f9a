/* The Raft node and its disk, which start together from the durable state, and
 * stop together. */
#ifndef SERVER_NODE_H
#define SERVER_NODE_H

#include <stdbool.h>

struct server;

/* Starts both from the folder. Returns false after printing why it cannot. */
bool node_start(struct server *server);

/* Takes the disk's progress. If the disk has failed, it stops both, and
 * node_tick() tries to start them again. */
void node_poll_disk(struct server *server);
void node_tick(struct server *server);

/* Makes a snapshot if the log has grown enough. */
void node_compact(struct server *server);

/* Stops both. */
void node_stop(struct server *server);

#endif
