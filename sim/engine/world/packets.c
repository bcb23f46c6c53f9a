#include "sim/engine/world/packets.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

/* Packets are allocated in blocks of this many, which never move. */
#define BLOCK 64u

/* A leader sends the same entries to each follower, and again until it gets an
 * answer. So packets of at least this size share their payload if it equals one
 * of the latest few. */
#define SHARED_BYTES 2048u
#define N_LATEST 4u

/* A free slot keeps its payload, as room for the next one. */
struct sim_payload {
    size_t n_users, capacity;
    _Alignas(max_align_t) uint8_t bytes[];
};

struct sim_packets {
    struct sim_packet **slots; /* indexed by slot */
    size_t capacity;
    uint32_t n_slots;
    uint32_t *free_slots; /* the one given back last is used first */
    size_t free_capacity;
    uint32_t n_free;
    uint64_t bytes; /* the sum of the sizes of the packets in use */
    /* A ring of the slots into which large payloads were copied last. They may
     * hold others by now. */
    const struct sim_packet *latest[N_LATEST];
    uint32_t n_copied;
};

static void release(struct sim_payload *payload)
{
    if (payload != NULL && --payload->n_users == 0) {
        free(payload);
    }
}

struct sim_packets *sim_packets_new(void)
{
    return sim_calloc(1, sizeof(struct sim_packets));
}

void sim_packets_free(struct sim_packets *pool)
{
    if (pool == NULL) {
        return;
    }
    for (uint32_t i = 0; i < pool->n_slots; i++) {
        release(pool->slots[i]->payload);
    }
    for (uint32_t i = 0; i < pool->n_slots; i += BLOCK) {
        free(pool->slots[i]);
    }
    free(pool->slots);
    free(pool->free_slots);
    free(pool);
}

static void add_block(struct sim_packets *pool)
{
    size_t n = pool->n_slots;
    struct sim_packet *block = sim_calloc(BLOCK, sizeof *block);
    pool->slots = sim_grow(pool->slots, &pool->capacity, n + BLOCK,
                           sizeof(struct sim_packet *));
    for (size_t i = 0; i < BLOCK; i++) {
        block[i].slot = (uint32_t)(n + i);
        pool->slots[n + i] = &block[i];
    }
}

SIM_RARE static uint32_t add_slot(struct sim_packets *pool)
{
    assert(pool->n_slots < UINT32_MAX);
    if (pool->n_slots % BLOCK == 0) {
        add_block(pool);
    }
    pool->free_slots =
        sim_grow(pool->free_slots, &pool->free_capacity,
                 (size_t)pool->n_slots + 1, sizeof *pool->free_slots);
    return pool->n_slots++;
}

static uint32_t take_slot(struct sim_packets *pool)
{
    if (pool->n_free == 0) {
        return add_slot(pool);
    }
    pool->n_free--;
    return pool->free_slots[pool->n_free];
}

/* Lets the packet use a recent payload with these bytes. If there is none, it
 * notes the packet as the one that will have them, and returns false. */
SIM_RARE static bool share_payload(struct sim_packets *pool,
                                   struct sim_packet *packet,
                                   const uint8_t *bytes, size_t size)
{
    for (uint32_t i = 0; i < N_LATEST; i++) {
        const struct sim_packet *other = pool->latest[i];
        if (other != NULL && other->size == size &&
            memcmp(other->bytes, bytes, size) == 0) {
            if (other->payload != packet->payload) {
                release(packet->payload);
                packet->payload = other->payload;
                packet->payload->n_users++;
            }
            return true;
        }
    }
    pool->latest[pool->n_copied++ % N_LATEST] = packet;
    return false;
}

SIM_RARE static struct sim_payload *new_payload(size_t capacity)
{
    struct sim_payload *payload =
        sim_realloc(NULL, sizeof *payload + capacity, 1);
    payload->n_users = 1;
    payload->capacity = capacity;
    return payload;
}

/* A large payload is not left to a small packet, because each slot would soon
 * have one. */
static void copy_payload(struct sim_packet *packet, const uint8_t *bytes,
                         size_t size)
{
    struct sim_payload *old = packet->payload;
    if (old == NULL || old->n_users > 1 || old->capacity < size ||
        old->capacity / 2 > size + SHARED_BYTES) {
        /* A slot that is used again gets room for messages that grow. */
        size_t spare = old != NULL && size < SHARED_BYTES ? size : 0;
        release(old);
        packet->payload = new_payload(size + spare);
    }
    if (size > 0) {
        memcpy(packet->payload->bytes, bytes, size);
    }
}

/* Returns a new packet whose union is left to the caller. */
static struct sim_packet *put(struct sim_packets *pool, uint32_t from,
                              uint32_t to, const uint8_t *bytes, size_t size)
{
    uint32_t slot = take_slot(pool); /* may move the array */
    struct sim_packet *packet = pool->slots[slot];
    packet->from = from;
    packet->to = to;
    packet->copies = 1;
    if (size < SHARED_BYTES || !share_payload(pool, packet, bytes, size)) {
        copy_payload(packet, bytes, size);
    }
    packet->bytes = packet->payload->bytes;
    packet->size = size;
    pool->bytes += size;
    return packet;
}

/* The fields for messages between nodes cover those of the other kinds. */
static_assert(offsetof(struct sim_packet, recorded) >=
                  offsetof(struct sim_packet, reply) + sizeof(struct sim_reply),
              "sim_packets_put() leaves something of the packet before");

uint32_t sim_packets_put(struct sim_packets *pool, uint32_t from, uint32_t to,
                         const uint8_t *bytes, size_t size, uint32_t copies)
{
    assert(copies > 0);
    struct sim_packet *packet = put(pool, from, to, bytes, size);
    packet->copies = copies;
    packet->message = (struct sim_message){.kind = SIM_MESSAGE_OTHER};
    packet->posted_us = 0;
    packet->recorded = 0;
    return packet->slot;
}

uint32_t sim_packets_put_reply(struct sim_packets *pool, uint32_t from,
                               const struct sim_reply *reply)
{
    struct sim_packet *packet =
        put(pool, from, SIM_NONE, reply->value, reply->value_size);
    packet->reply = *reply;
    packet->reply.value = NULL;
    return packet->slot;
}

struct sim_packet *sim_packets_get(struct sim_packets *pool, uint32_t slot)
{
    assert(slot < pool->n_slots);
    struct sim_packet *packet = pool->slots[slot];
    assert(packet->copies > 0);
    return packet;
}

struct sim_reply sim_packets_reply(struct sim_packets *pool, uint32_t slot)
{
    const struct sim_packet *packet = sim_packets_get(pool, slot);
    struct sim_reply reply = packet->reply;
    reply.node = packet->from;
    reply.value = packet->bytes;
    return reply;
}

void sim_packets_drop(struct sim_packets *pool, uint32_t slot)
{
    struct sim_packet *packet = sim_packets_get(pool, slot);
    packet->copies--;
    if (packet->copies == 0) {
        pool->free_slots[pool->n_free] = slot;
        pool->n_free++;
        pool->bytes -= packet->size;
    }
}

uint64_t sim_packets_bytes(const struct sim_packets *pool)
{
    return pool->bytes;
}

uint32_t sim_packets_count(const struct sim_packets *pool)
{
    return pool->n_slots - pool->n_free;
}

uint32_t sim_packets_slots(const struct sim_packets *pool)
{
    return pool->n_slots;
}

const struct sim_message *sim_packets_message(const struct sim_packets *pool,
                                              uint32_t slot)
{
    assert(slot < pool->n_slots);
    const struct sim_packet *packet = pool->slots[slot];
    bool is_message = packet->copies > 0 && packet->from != SIM_NONE &&
                      packet->to != SIM_NONE;
    return is_message ? &packet->message : NULL;
}
