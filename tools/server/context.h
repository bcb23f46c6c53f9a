/* The state that a Redis client's connection keeps between requests, and the
 * commands HELLO, CLIENT, MULTI, DISCARD and EXEC, which reply into `out`. */
#ifndef SERVER_CONTEXT_H
#define SERVER_CONTEXT_H

#include "tools/server/resp.h"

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

struct context {
    uint64_t id; /* the connection's number, which HELLO reports */
    enum resp_protocol protocol; /* the version that HELLO chose */
    struct buffer name;          /* from CLIENT SETNAME */
    enum context_state state;
    struct buffer queued; /* the transaction's commands, with their sizes */
    uint32_t n_queued;    /* commands in `queued` */
};

void context_hello(struct context *context, const struct resp_request *request,
                   struct buffer *out);
void context_client(struct context *context, const struct resp_request *request,
                    struct buffer *out);

void context_multi(struct context *context, struct buffer *out);
/* Adds an encoded command to the open transaction, and replies QUEUED. */
void context_queue(struct context *context, struct slice command,
                   struct buffer *out);
void context_discard(struct context *context, struct buffer *out);

/* Handles EXEC. Returns true if `out` is the transaction, encoded for the Raft
 * log, and false if it is the reply. */
bool context_exec(struct context *context, struct buffer *out);

/* Aborts the transaction, if one has begun, after a refused request. */
void context_abort(struct context *context);

/* Returns the bytes that its buffers hold. */
size_t context_bytes(const struct context *context);

void context_free(struct context *context);

#endif
