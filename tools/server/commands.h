/* Interprets a Redis request: answers it, or classifies it as read or write. */
#ifndef SERVER_COMMANDS_H
#define SERVER_COMMANDS_H

#include "tools/server/resp.h"

struct server;

/* The version of Redis whose commands these are; libraries ask for it. */
#define CONTEXT_REDIS_VERSION "7.0.0"

/* The limits of a transaction (MULTI to EXEC). It is one log entry, which has
 * to reach the other servers well within an election timeout. */
#define CONTEXT_MAX_COMMANDS 100000u
#define CONTEXT_MAX_BYTES ((size_t)8 << 20)

enum context_state {
    CONTEXT_PLAIN,   /* outside a transaction */
    CONTEXT_QUEUING, /* after MULTI */
    CONTEXT_ABORTED, /* after MULTI and a refused request: EXEC will fail */
};

/* The state that a client's connection keeps between requests. */
struct context {
    uint64_t id; /* the connection's number, which HELLO reports */
    enum resp_protocol protocol; /* the version that HELLO chose */
    struct buffer name;          /* from CLIENT SETNAME */
    enum context_state state;
    struct buffer queued; /* the transaction's commands, with their sizes */
    uint32_t n_queued;    /* commands in `queued` */
    bool wants_watch;     /* WATCH was refused, so the next EXEC has to fail */
};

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

/* Aborts the transaction, if one has begun, after a refused request. */
void commands_abort(struct context *context);

/* Returns whether it is RAFTKV LINK, with which another server connects. */
bool commands_is_link(const struct resp_request *request);

#endif
