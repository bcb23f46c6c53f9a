/* Processes the requests of one Redis client of raftkv, in their order.
 *
 * A client waits for one thing at a time, and its later requests wait too: for
 * the replies to a run of writes, which travels in one entry of the log, or for
 * permission to read. Only this module adds to its replies. So they are in the
 * order of its requests, whatever the cluster does.
 *
 * A GET stays among the unread bytes until it is permitted and the client has
 * room for its reply. So a long pipeline holds few replies at a time. */
#ifndef SERVER_REQUESTS_H
#define SERVER_REQUESTS_H

#include "tools/server/commands.h"
#include "tools/server/writes.h"

/* What is needed before the next request can be processed. */
enum requests_need {
    REQUESTS_INPUT,   /* the rest of that request */
    REQUESTS_ROOM,    /* the client has to read replies first */
    REQUESTS_CLUSTER, /* the cluster's answer to a read or write */
    REQUESTS_LINK,    /* none: it is a server, and frames follow */
    REQUESTS_END,     /* none: the connection is ending */
};

struct requests {
    enum requests_need need;
    struct context context; /* its protocol version and open transaction */
    struct resp_rest rest;  /* unread rest of an oversized request */
    struct queue_link in_waiting; /* its link in a read or write queue */
    uint64_t since_us;            /* monotonic time when its wait began */
    uint32_t lane;                /* which Raft client session its writes use */
    struct writes_run run;        /* its consecutive writes in flight, if any */
    uint64_t query; /* number of the ReadIndex query it waits for */

    /* The two limits are offsets in all the bytes that the client has sent. */
    uint64_t readable_until; /* GETs up to here are covered by `query` */
    uint64_t refused_until;  /* reads and writes up to here get an error */
    const char *refusal;     /* the reason that this error gives */
};

/* Starts a client with an `id` that no other connection here has had. */
void requests_open(struct kv_client *client, uint64_t id);

/* Processes requests until it must stop, and sets `need`. Returns false for a
 * client beyond the connection limit that turns out not to be a server. */
bool requests_process(struct kv_client *client);

/* Ends the client's wait for the cluster, and schedules it to be served. */
void requests_resume(struct kv_client *client);
/* Answers its writes, and resumes it. `replies` is at its first reply. */
void requests_reply(struct kv_client *client, struct byte_reader *replies);
/* Fails its requests, and resumes it. The string `why` must stay valid. */
void requests_fail(struct kv_client *client, const char *why);

/* Fails a waiting client after SERVER_TIMEOUT_US without progress. */
void requests_tick(struct kv_client *client, uint64_t now_us);

/* Returns the bytes that its buffers hold. */
size_t requests_bytes(const struct requests *requests);

/* Frees its buffers. Writes that were sent may still be applied. */
void requests_free(struct kv_client *client);

#endif
