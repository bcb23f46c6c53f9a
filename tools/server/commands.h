/* Interprets a Redis request: answers it, or classifies it as read or write. */
#ifndef SERVER_COMMANDS_H
#define SERVER_COMMANDS_H

#include "tools/server/context.h"

struct server;

/* How commands_process() classified a request, and what it left in `out`. */
enum commands_kind {
    COMMANDS_NOW,         /* `out` is the reply */
    COMMANDS_LAST,        /* `out` is the reply; then disconnect */
    COMMANDS_UNSUPPORTED, /* `out` is an error: raftkv lacks this option */
    COMMANDS_READ,        /* a GET, which the caller has to answer */
    COMMANDS_WRITE,       /* `out` is the command, encoded for the log */
    COMMANDS_LINK,        /* RAFTKV LINK: the sender is another server */
};

/* Processes a request with at least one argument, for the connection with this
 * `context`. `out` must be empty. A READ may be processed again. */
enum commands_kind commands_process(const struct server *server,
                                    struct context *context,
                                    const struct resp_request *request,
                                    struct buffer *out);

/* Encodes a valid SET, DEL or INCR into `out` for a Raft log entry, or returns
 * false. It changes nothing else, so it can look ahead in a pipeline. */
bool commands_process_write(const struct resp_request *request,
                            struct buffer *out);

/* Returns whether it is RAFTKV LINK, with which another server connects. */
bool commands_is_link(const struct resp_request *request);

#endif
