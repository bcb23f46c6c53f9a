/* The packets in flight, in numbered slots that are reused: messages between
 * nodes, requests of clients and the answers to them. */
#ifndef SIM_WORLD_PACKETS_H
#define SIM_WORLD_PACKETS_H

#include "sim/engine/clients/clients.h"
#include "sim/node.h"

/* A packet stays in its slot until each copy is delivered or lost. */
struct sim_packet {
    uint32_t from;        /* sender's node id; SIM_NONE for a client */
    uint32_t to;          /* receiver's node id; SIM_NONE for a client */
    uint32_t copies;      /* deliveries still to come; 0: the slot is free */
    uint32_t slot;        /* the number of its slot */
    const uint8_t *bytes; /* the pool's payload, which packets may share */
    size_t size;
    struct sim_payload *payload; /* the memory of `bytes` */
    union {
        struct {                        /* between nodes: */
            struct sim_message message; /* its kind, term and so on */
            uint64_t given_term;        /* the sender's term at its creation */
            uint64_t posted_us;         /* virtual time at which it left */
            uint32_t recorded;          /* its id in the run's recorder */
        };
        struct { /* from a client: */
            enum sim_request_kind request;
            uint64_t tag;      /* identifies the client's attempt */
            uint64_t session;  /* the id of the client's session */
            uint64_t sequence; /* the command's number in that session */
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

/* Returns the sum of the sizes of the packets in flight. */
uint64_t sim_packets_bytes(const struct sim_packets *pool);

/* Returns the number of slots in use. */
uint32_t sim_packets_count(const struct sim_packets *pool);

#endif
