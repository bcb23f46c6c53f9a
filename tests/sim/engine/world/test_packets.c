/* Tests the pool that holds packets in flight in numbered slots: it copies
 * their bytes, counts their duplicates, and reuses slots. */
#include "sim/engine/world/packets.h"

#include <criterion/criterion.h>
#include <signal.h>
#include <string.h>

#include "sim/engine/random/prng.h"

static const uint8_t hello[] = {'h', 'e', 'l', 'l', 'o'};

Test(packets, keeps_a_copy_with_its_address)
{
    struct sim_packets *pool = sim_packets_new();
    uint8_t bytes[5];
    memcpy(bytes, hello, sizeof bytes);
    uint32_t slot = sim_packets_put(pool, 3, 7, bytes, sizeof bytes, 2);
    memset(bytes, 0, sizeof bytes);
    const struct sim_packet *packet = sim_packets_get(pool, slot);
    cr_expect_eq(packet->from, 3);
    cr_expect_eq(packet->to, 7);
    cr_expect_eq(packet->size, 5);
    cr_expect_eq(packet->copies, 2);
    cr_expect_eq(packet->tag, 0);
    cr_expect_eq(packet->message.kind, SIM_MESSAGE_OTHER);
    cr_expect_arr_eq(packet->bytes, hello, 5);
    sim_packets_free(pool);
}

Test(packets, stays_until_all_copies_are_taken)
{
    struct sim_packets *pool = sim_packets_new();
    uint32_t slot = sim_packets_put(pool, 1, 2, hello, 5, 2);
    cr_expect_eq(sim_packets_count(pool), 1);
    sim_packets_drop(pool, slot);
    cr_expect_eq(sim_packets_count(pool), 1);
    cr_expect_arr_eq(sim_packets_get(pool, slot)->bytes, hello, 5);
    sim_packets_drop(pool, slot);
    cr_expect_eq(sim_packets_count(pool), 0);
    sim_packets_free(pool);
}

/* A reused slot keeps nothing of the previous packet. */
Test(packets, uses_slots_again_and_clean)
{
    struct sim_packets *pool = sim_packets_new();
    uint32_t slot = sim_packets_put(pool, SIM_NONE, 2, hello, 5, 1);
    sim_packets_get(pool, slot)->tag = 99;
    sim_packets_get(pool, slot)->message.kind = SIM_MESSAGE_VOTE_REQUEST;
    sim_packets_drop(pool, slot);
    cr_expect_eq(sim_packets_put(pool, 4, 5, NULL, 0, 1), slot);
    const struct sim_packet *packet = sim_packets_get(pool, slot);
    cr_expect_eq(packet->tag, 0);
    cr_expect_eq(packet->message.kind, SIM_MESSAGE_OTHER);
    cr_expect_eq(packet->size, 0);
    cr_expect_eq(packet->from, 4);
    sim_packets_free(pool);
}

Test(packets, dropping_too_often_is_a_mistake, .signal = SIGABRT)
{
    struct sim_packets *pool = sim_packets_new();
    uint32_t slot = sim_packets_put(pool, 1, 2, hello, 5, 1);
    sim_packets_drop(pool, slot);
    sim_packets_drop(pool, slot);
}

Test(packets, no_copy_at_all_is_a_mistake, .signal = SIGABRT)
{
    sim_packets_put(sim_packets_new(), 1, 2, hello, 5, 0);
}

#define N_PACKETS 64u

/* The expected packet in a slot. Its bytes count up from `first_byte`. */
struct model {
    uint32_t slot, size, copies;
    uint8_t first_byte;
};

static void check_packet(struct sim_packets *pool, const struct model *model)
{
    const struct sim_packet *packet = sim_packets_get(pool, model->slot);
    cr_assert_eq(packet->size, model->size);
    cr_assert_eq(packet->copies, model->copies);
    uint32_t n_wrong = 0;
    for (uint32_t i = 0; i < model->size; i++) {
        n_wrong += packet->bytes[i] != (uint8_t)(model->first_byte + i);
    }
    cr_assert_eq(n_wrong, 0);
}

/* Compares the pool with a plain array: no packet overwrites another one's
 * bytes, and a slot in use is never handed out again. */
static void compare_with_model(uint32_t n_sizes, uint32_t size_step,
                               uint32_t n_contents, uint32_t n_rounds)
{
    struct sim_prng prng = sim_prng_stream(1, SIM_STREAM_LINK, 0, 0);
    struct model model[N_PACKETS] = {{0}};
    struct sim_packets *pool = sim_packets_new();
    uint32_t in_use = 0;
    for (uint32_t round = 0; round < n_rounds; round++) {
        struct model *one = &model[sim_prng_below(&prng, N_PACKETS)];
        if (one->copies > 0) {
            check_packet(pool, one);
            sim_packets_drop(pool, one->slot);
            one->copies--;
            in_use -= one->copies == 0;
        } else {
            uint8_t bytes[9000];
            one->size = (uint32_t)sim_prng_below(&prng, n_sizes) * size_step;
            one->copies = (uint32_t)sim_prng_between(&prng, 1, 3);
            one->first_byte = (uint8_t)sim_prng_below(&prng, n_contents);
            for (uint32_t i = 0; i < one->size; i++) {
                bytes[i] = (uint8_t)(one->first_byte + i);
            }
            one->slot =
                sim_packets_put(pool, 1, 2, bytes, one->size, one->copies);
            cr_assert_lt(one->slot, N_PACKETS);
            in_use++;
        }
        cr_assert_eq(sim_packets_count(pool), in_use);
    }
    sim_packets_free(pool);
    sim_packets_free(NULL);
}

Test(packets, agrees_with_a_model)
{
    compare_with_model(200, 1, 256, 20000);
}

Test(packets, agrees_with_a_model_if_large_payloads_repeat)
{
    compare_with_model(4, 3000, 3, 4000);
}

Test(packets, shares_a_large_payload_only_if_all_bytes_are_equal)
{
    static uint8_t bytes[5000];
    struct sim_packets *pool = sim_packets_new();
    const uint8_t *kept[3];
    for (uint32_t i = 0; i < 3; i++) {
        bytes[sizeof bytes - 1] = i == 1;
        uint32_t slot = sim_packets_put(pool, 1, 2, bytes, sizeof bytes, 1);
        kept[i] = sim_packets_get(pool, slot)->bytes;
    }
    cr_expect_neq(kept[0], kept[1]);
    cr_expect_eq(kept[0], kept[2]);
    sim_packets_free(pool);
}

Test(packets, keeps_answers_with_their_value)
{
    struct sim_packets *pool = sim_packets_new();
    uint8_t value[5];
    memcpy(value, hello, sizeof value);
    struct sim_reply reply = {.answer = SIM_ANSWER_DONE,
                              .tag = 77,
                              .session = 5,
                              .success = true,
                              .has_value = true,
                              .value = value,
                              .value_size = sizeof value};
    uint32_t slot = sim_packets_put_reply(pool, 2, &reply);
    memset(value, 0, sizeof value);
    uint32_t other = sim_packets_put_reply(
        pool, 3, &(struct sim_reply){.answer = SIM_ANSWER_EXPIRED, .tag = 78});
    reply = sim_packets_reply(pool, slot);
    cr_expect_eq(sim_packets_get(pool, slot)->from, 2);
    cr_expect_eq(reply.answer, SIM_ANSWER_DONE);
    cr_expect_eq(reply.tag, 77);
    cr_expect_eq(reply.session, 5);
    cr_expect(reply.success);
    cr_expect(reply.has_value);
    cr_expect_eq(reply.value_size, 5);
    cr_expect_arr_eq(reply.value, hello, 5);
    reply = sim_packets_reply(pool, other);
    cr_expect_eq(reply.answer, SIM_ANSWER_EXPIRED);
    cr_expect_eq(reply.tag, 78);
    cr_expect(!reply.has_value);
    sim_packets_drop(pool, slot);
    sim_packets_drop(pool, other);
    /* A slot that is used again has nothing of what was in it. */
    slot = sim_packets_put(pool, 1, 2, hello, 5, 1);
    cr_expect_eq(sim_packets_get(pool, slot)->reply.tag, 0);
    sim_packets_free(pool);
}

/* sim_packets_message() finds only packets between nodes that are in flight. */
Test(packets, messages_are_found)
{
    struct sim_packets *pool = sim_packets_new();
    const uint8_t byte = 1;
    cr_assert_eq(sim_packets_slots(pool), 0);
    uint32_t message = sim_packets_put(pool, 1, 2, &byte, 1, 2);
    uint32_t request = sim_packets_put(pool, SIM_NONE, 2, &byte, 1, 1);
    uint32_t reply =
        sim_packets_put_reply(pool, 2, &(struct sim_reply){.tag = 1});
    sim_packets_get(pool, message)->message.term = 5;
    cr_assert_eq(sim_packets_slots(pool), 3);
    cr_assert_null(sim_packets_message(pool, request));
    cr_assert_null(sim_packets_message(pool, reply));
    sim_packets_drop(pool, message);
    cr_assert_eq(sim_packets_message(pool, message)->term, 5);
    sim_packets_drop(pool, message);
    cr_assert_null(sim_packets_message(pool, message));
    cr_assert_eq(sim_packets_slots(pool), 3);
    sim_packets_free(pool);
}
