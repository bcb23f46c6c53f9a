/* Finds out which user of this machine is at the other end of a TCP connection,
 * from Linux's sock_diag(7). Every user can reach a loopback address. */
#ifndef SERVER_OWNER_H
#define SERVER_OWNER_H

/* Returns NULL if the other end of the socket belongs to this process's user or
 * to root. Otherwise it returns a sentence that says why it is not trusted. */
const char *owner_check(int socket);

#endif
