/* The node's state, for raftsim's native kit, which runs this very binary. */
#ifndef SERVER_INSPECT_H
#define SERVER_INSPECT_H

struct server;

/* Does nothing outside raftsim. The server has to last as long as the process.
 */
void inspect_begin(struct server *server);

#endif
