/* An in-process raftkv (key-value) server for fuzzers. It is the only voter of
 * its cluster, and its leader. Its disk completes writes at once and keeps
 * nothing, its clock stands still, and it connects to no other server. Its
 * clients connect through socket pairs. */
#ifndef TESTS_KV_BARE_SERVER_H
#define TESTS_KV_BARE_SERVER_H

#include "tools/server/server.h"

/* Returns a new server, which is server 1 of cluster 7. */
struct server *bare_server_new(void);

/* Connects a new client, and returns its socket, which the caller closes. */
int bare_server_connect(struct server *server);

/* Sends `bytes` on the socket, as far as the server reads them, and runs the
 * server until it is idle. Appends its answers on that socket to `replies`. */
void bare_server_talk(struct server *server, int socket, struct slice bytes,
                      struct buffer *replies);

/* Frees the server. Before that, it asserts that a snapshot of its state can be
 * loaded again, and that its count of memory used for clients is 0 once all
 * their connections are closed. */
void bare_server_free(struct server *server);

#endif
