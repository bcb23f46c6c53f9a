#include "sim/world/packets.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

/* Packets are allocated in blocks of this many, which never move. */
#define BLOCK 64u

struct sim_mail {
    struct sim_packet **packets; /* indexed by slot */
    size_t capacity;
    uint32_t n_packets;
    uint32_t *free_slots; /* the one given back last is used first */
    size_t free_capacity;
    uint32_t n_free;
};

struct sim_mail *sim_mail_new(void)
{
    return sim_calloc(1, sizeof(struct sim_mail));
}

void sim_mail_free(struct sim_mail *mail)
{
    if (mail == NULL) {
        return;
    }
    for (uint32_t i = 0; i < mail->n_packets; i++) {
        free(mail->packets[i]->bytes);
    }
    for (uint32_t i = 0; i < mail->n_packets; i += BLOCK) {
        free(mail->packets[i]);
    }
    free(mail->packets);
    free(mail->free_slots);
    free(mail);
}

static void add_block(struct sim_mail *mail)
{
    size_t n = mail->n_packets;
    struct sim_packet *block = sim_calloc(BLOCK, sizeof *block);
    mail->packets = sim_grow(mail->packets, &mail->capacity, n + BLOCK,
                             sizeof(struct sim_packet *));
    for (size_t i = 0; i < BLOCK; i++) {
        block[i].slot = (uint32_t)(n + i);
        mail->packets[n + i] = &block[i];
    }
}

SIM_RARE static uint32_t add_slot(struct sim_mail *mail)
{
    assert(mail->n_packets < UINT32_MAX);
    if (mail->n_packets % BLOCK == 0) {
        add_block(mail);
    }
    mail->free_slots =
        sim_grow(mail->free_slots, &mail->free_capacity,
                 (size_t)mail->n_packets + 1, sizeof *mail->free_slots);
    return mail->n_packets++;
}

static uint32_t take_slot(struct sim_mail *mail)
{
    if (mail->n_free == 0) {
        return add_slot(mail);
    }
    mail->n_free--;
    return mail->free_slots[mail->n_free];
}

/* Returns a new packet whose union is left to the caller. */
static struct sim_packet *put(struct sim_mail *mail, uint32_t from, uint32_t to,
                              const uint8_t *bytes, size_t size)
{
    uint32_t slot = take_slot(mail); /* may move the array */
    struct sim_packet *packet = mail->packets[slot];
    packet->from = from;
    packet->to = to;
    packet->copies = 1;
    packet->bytes = sim_grow(packet->bytes, &packet->capacity, size, 1);
    packet->size = size;
    if (size > 0) {
        memcpy(packet->bytes, bytes, size);
    }
    return packet;
}

/* The fields for messages between nodes cover those of the other kinds. */
static_assert(offsetof(struct sim_packet, recorded) >=
                  offsetof(struct sim_packet, reply) + sizeof(struct sim_reply),
              "sim_mail_put() leaves something of the packet before");

uint32_t sim_mail_put(struct sim_mail *mail, uint32_t from, uint32_t to,
                      const uint8_t *bytes, size_t size, uint32_t copies)
{
    assert(copies > 0);
    struct sim_packet *packet = put(mail, from, to, bytes, size);
    packet->copies = copies;
    packet->message = (struct sim_message){.kind = SIM_MESSAGE_OTHER};
    packet->posted_us = 0;
    packet->recorded = 0;
    return packet->slot;
}

uint32_t sim_mail_put_reply(struct sim_mail *mail, uint32_t from,
                            const struct sim_reply *reply)
{
    struct sim_packet *packet =
        put(mail, from, SIM_NONE, reply->value, reply->value_size);
    packet->reply = *reply;
    packet->reply.value = NULL;
    return packet->slot;
}

struct sim_packet *sim_mail_packet(struct sim_mail *mail, uint32_t slot)
{
    assert(slot < mail->n_packets);
    struct sim_packet *packet = mail->packets[slot];
    assert(packet->copies > 0);
    return packet;
}

struct sim_reply sim_mail_reply(struct sim_mail *mail, uint32_t slot)
{
    const struct sim_packet *packet = sim_mail_packet(mail, slot);
    struct sim_reply reply = packet->reply;
    reply.node = packet->from;
    reply.value = packet->bytes;
    return reply;
}

void sim_mail_drop(struct sim_mail *mail, uint32_t slot)
{
    struct sim_packet *packet = sim_mail_packet(mail, slot);
    packet->copies--;
    if (packet->copies == 0) {
        mail->free_slots[mail->n_free] = slot;
        mail->n_free++;
    }
}

uint32_t sim_mail_count(const struct sim_mail *mail)
{
    return mail->n_packets - mail->n_free;
}

uint32_t sim_mail_slots(const struct sim_mail *mail)
{
    return mail->n_packets;
}

const struct sim_message *sim_mail_message(const struct sim_mail *mail,
                                           uint32_t slot)
{
    assert(slot < mail->n_packets);
    const struct sim_packet *packet = mail->packets[slot];
    bool is_message = packet->copies > 0 && packet->from != SIM_NONE &&
                      packet->to != SIM_NONE;
    return is_message ? &packet->message : NULL;
}
