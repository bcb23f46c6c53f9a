/* The packets in flight, in numbered slots that are reused: messages between
 * nodes, requests of clients and the answers to them. */
#ifndef SIM_WORLD_PACKETS_H
#define SIM_WORLD_PACKETS_H

#include "sim/clients/clients.h"
#include "sim/node.h"

/* A packet stays in its slot until all its copies are taken. */
struct sim_packet {
    uint32_t from;   /* SIM_NONE: a client */
    uint32_t to;     /* SIM_NONE: a client */
    uint32_t copies; /* not yet taken; 0: the slot is free */
    uint32_t slot;   /* its own number */
    uint8_t *bytes;
    size_t size;
    size_t capacity;
    union {
        struct {                        /* between nodes: */
            struct sim_message message; /* its kind, term and so on */
            uint64_t given_term;        /* the sender's term when it made it */
            uint64_t posted_us;         /* when it left */
            uint32_t recorded;          /* its number in the recorder */
        };
        struct { /* from a client: */
            enum sim_request_kind request;
            uint64_t tag; /* identifies the client's attempt */
            uint64_t session,
                sequence; /* the command's position in its session */
        };
        struct sim_reply reply; /* to a client; its value is in `bytes` only */
    };
};

struct sim_packets;

struct sim_packets *sim_packets_new(void);
void sim_packets_free(struct sim_packets *pool);

/* Copies the bytes into a slot, for `copies` (1 or more) deliveries, and
 * returns the slot's number. The other fields of the packet are zero. */
uint32_t sim_packets_put(struct sim_packets *pool, uint32_t from, uint32_t to,
                         const uint8_t *bytes, size_t size, uint32_t copies);

/* Copies an answer of the node `from` with its value, and returns the slot. */
uint32_t sim_packets_put_reply(struct sim_packets *pool, uint32_t from,
                               const struct sim_reply *reply);

/* Returns the packet in a slot. It is valid until its last copy is dropped. */
struct sim_packet *sim_packets_get(struct sim_packets *pool, uint32_t slot);

/* Returns the number of slots, used and free. */
uint32_t sim_packets_slots(const struct sim_packets *pool);

/* Returns the message between nodes in a slot, or NULL if it holds none. */
const struct sim_message *sim_packets_message(const struct sim_packets *pool,
                                              uint32_t slot);

/* Returns the answer in a slot, with the node that gave it. Its value is valid
 * until the slot is free. */
struct sim_reply sim_packets_reply(struct sim_packets *pool, uint32_t slot);

/* Drops one copy, which was delivered or lost. */
void sim_packets_drop(struct sim_packets *pool, uint32_t slot);

/* Returns the number of slots in use. */
uint32_t sim_packets_count(const struct sim_packets *pool);

#endif
