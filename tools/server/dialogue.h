/* The state that a connection keeps between requests, and the commands that
 * change it. Each function adds the reply to `out`. */
#ifndef SERVER_DIALOGUE_H
#define SERVER_DIALOGUE_H

#include "tools/server/resp.h"

/* The version of Redis whose commands these are; libraries ask for it. */
#define DIALOGUE_REDIS_VERSION "7.0.0"

/* The limits of a transaction. It is one entry of the log, which has to reach
 * the other servers well within an election timeout. */
#define DIALOGUE_MAX_COMMANDS 100000u
#define DIALOGUE_MAX_BYTES ((size_t)8 << 20)

enum dialogue_state {
    DIALOGUE_PLAIN,
    DIALOGUE_QUEUING, /* after MULTI */
    DIALOGUE_ABORTED, /* the same, and a request was refused since */
};

struct dialogue {
    uint64_t id;
    enum resp_protocol protocol;
    struct buffer name;
    enum dialogue_state state;
    struct buffer queued; /* commands (batch.h), each with its size */
    uint32_t n_queued;
};

void dialogue_hello(struct dialogue *dialogue,
                    const struct resp_request *request, struct buffer *out);
void dialogue_client(struct dialogue *dialogue,
                     const struct resp_request *request, struct buffer *out);

void dialogue_multi(struct dialogue *dialogue, struct buffer *out);
void dialogue_queue(struct dialogue *dialogue, struct slice command,
                    struct buffer *out);
void dialogue_discard(struct dialogue *dialogue, struct buffer *out);

/* Returns true if `out` is not the reply, but the transaction for a batch. */
bool dialogue_exec(struct dialogue *dialogue, struct buffer *out);

/* Aborts the transaction, if one has begun, after a refused request. */
void dialogue_abort(struct dialogue *dialogue);

/* Returns the bytes that its buffers hold. */
size_t dialogue_weight(const struct dialogue *dialogue);

void dialogue_free(struct dialogue *dialogue);

#endif
