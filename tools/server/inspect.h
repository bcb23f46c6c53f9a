/* Exposes the server's Raft state to the simulator raftsim, which tests it. */
#ifndef SERVER_INSPECT_H
#define SERVER_INSPECT_H

struct server;

/* Starts to answer raftsim, if run by it. `server` must never be freed. */
void inspect_begin(struct server *server);

#endif
