/* A blocking client, for the commands of raftkv that talk to a server. */
#ifndef SERVER_CALL_H
#define SERVER_CALL_H

#include "tools/server/buffer.h"

enum call_trust {
    CALL_ANY_USER,
    CALL_OWN_USER, /* A server of another user counts as one that says "ERR". */
};

/* Sends a command in printf() format, such as "GET %s", to `address` (IP:PORT),
 * and waits for the reply: a string or a number, as text with a final 0.
 * Returns false for an error or if no reply comes; `reply` then says why. */
__attribute__((format(printf, 4, 5))) bool call_server(const char *address,
                                                       enum call_trust trust,
                                                       struct buffer *reply,
                                                       const char *format, ...);

#endif
