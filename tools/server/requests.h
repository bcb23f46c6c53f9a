/* A client's requests, taken up in their order.
 *
 * A client waits for one thing at a time, and nothing more of it is taken up
 * meanwhile: for the answers to a run of writes, which travels in one entry of
 * the log, or for permission to read. Only this module adds to its answers. So
 * they are in the order of its requests, whatever the cluster does.
 *
 * A GET stays among the unread bytes until it is permitted and the client has
 * room for its answer. So a long pipeline holds few answers at a time. */
#ifndef SERVER_REQUESTS_H
#define SERVER_REQUESTS_H

#include "tools/server/dialogue.h"
#include "tools/server/queue.h"
#include "tools/server/resp.h"
#include "tools/server/writes.h"

/* Why no further request is taken up. */
enum requests_need {
    REQUESTS_INPUT,   /* the next one has not come as a whole */
    REQUESTS_ROOM,    /* the client has to read answers first */
    REQUESTS_CLUSTER, /* it waits in a queue of reads.h or writes.h */
    REQUESTS_LINK,    /* it is another server, and frames follow */
    REQUESTS_END,     /* it has all the answers that it will get */
};

struct requests {
    enum requests_need need;
    struct dialogue dialogue;
    struct resp_rest rest;
    struct queue_place of_waiting;
    uint64_t since_us; /* when it began to wait */
    uint32_t lane;
    struct writes_run run; /* without commands: no write is on its way */
    uint64_t question;     /* of reads.h */

    /* Positions in the connection's bytes. Requests that end before: */
    uint64_t readable_until; /* came before the question was asked */
    uint64_t refused_until;  /* were behind one that the cluster failed, */
    const char *refusal;     /* for this reason */
};

/* `id`: a number that no other connection to this server has had. */
void requests_open(struct kv_client *client, uint64_t id);

/* Takes up requests until something is needed. False if the client is a guest
 * (clients.h), and not a server. */
bool requests_take(struct kv_client *client);

/* The three ways in which waiting ends. Each takes the client out of its queue
 * and touches it. `answers` is at the first answer to its run; `why` stays
 * valid for ever. */
void requests_permit(struct kv_client *client);
void requests_answer(struct kv_client *client, struct byte_reader *answers);
void requests_fail(struct kv_client *client, const char *why);

/* For a client that waits: gives up if that takes too long. */
void requests_tick(struct kv_client *client, uint64_t now_us);

/* Bytes of its buffers. */
size_t requests_weight(const struct requests *requests);

/* Writes that were sent to the leader may still be applied. */
void requests_free(struct kv_client *client);

#endif
