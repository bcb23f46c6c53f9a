/* A server of raftkv within a fuzzer: the only voter of its cluster, and its
 * leader. Its disk is done at once and keeps nothing, its clock stands still,
 * and it connects to no other server. Its clients are pairs of sockets. */
#ifndef TESTS_KV_BARE_SERVER_H
#define TESTS_KV_BARE_SERVER_H

#include "tools/server/server.h"

/* Returns a new server, which is server 1 of cluster 7. */
struct server *bare_server_new(void);

/* Returns the client's end of a new connection. */
int bare_server_connect(struct server *server);

/* Runs the server until it has nothing to do, and adds what it answers at this
 * socket to `replies`. Meanwhile `bytes` are sent, as far as it reads them. */
void bare_server_talk(struct server *server, int socket, struct slice bytes,
                      struct buffer *replies);

/* Checks that an image of its state gives the same state, and that clients
 * leave no weight behind. */
void bare_server_free(struct server *server);

#endif
