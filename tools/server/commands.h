/* The Redis commands: what a request asks for. */
#ifndef SERVER_COMMANDS_H
#define SERVER_COMMANDS_H

#include "tools/server/context.h"

struct server;

enum commands_kind {
    COMMANDS_NOW,         /* `out` is the reply */
    COMMANDS_LAST,        /* the same, and the connection ends */
    COMMANDS_UNSUPPORTED, /* `out` is an error where Redis may have none */
    COMMANDS_READ,        /* the value of the key that is the first argument */
    COMMANDS_WRITE,       /* `out` is a command for a batch */
    COMMANDS_LINK,        /* another server greets this one */
};

/* Processes a request with at least one argument; `out` must be empty. A READ
 * changes nothing, so it may be processed again. */
enum commands_kind commands_process(const struct server *server,
                                    struct context *context,
                                    const struct resp_request *request,
                                    struct buffer *out);

/* Does the same for a valid SET, DEL or INCR outside of a transaction, and
 * returns false for any other request. Changes nothing but `out`. */
bool commands_process_write(const struct resp_request *request,
                            struct buffer *out);

/* Returns whether the request is a server's greeting. */
bool commands_is_link(const struct resp_request *request);

#endif
