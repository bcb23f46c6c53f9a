/* The habits of sending. An outer message is a sequence of inner ones, each
 * after its size. raftsim can read it only if it has exactly one. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tests/habits/habits.h"

bool messages_next(struct sim_input *rest, struct sim_input *message)
{
    uint32_t size;
    if (rest->message.size == 0) {
        return false;
    }
    memcpy(&size, rest->message.bytes, sizeof size);
    *message = *rest;
    message->message.bytes += sizeof size;
    message->message.size = size;
    rest->message.bytes += sizeof size + size;
    rest->message.size -= sizeof size + size;
    return size > 0;
}

/* Returns whether the bytes hold one inner message, and nothing else. */
static bool is_single(const uint8_t *bytes, size_t size,
                      struct sim_input *message)
{
    struct sim_input rest = {.message = {.bytes = bytes, .size = size}};
    return messages_next(&rest, message) && rest.message.size == 0;
}

void messages_classify(const uint8_t *bytes, size_t size,
                       struct sim_message *message)
{
    struct sim_input inner;
    *message = (struct sim_message){.kind = SIM_MESSAGE_OTHER};
    if (is_single(bytes, size, &inner)) {
        inner_type()->classify(inner.message.bytes, inner.message.size,
                               message);
    }
}

void messages_describe(const uint8_t *bytes, size_t size, char *text)
{
    struct sim_input inner;
    if (is_single(bytes, size, &inner)) {
        inner_type()->describe(inner.message.bytes, inner.message.size, text);
    } else {
        snprintf(text, SIM_DESCRIPTION_SIZE, "%zu bytes", size);
    }
}

/* Sends the inner messages, which have one receiver, as one outer message. */
static void send_joined(struct outer_node *node, const struct sim_output *parts,
                        size_t count)
{
    struct sim_output send = {.kind = SIM_OUTPUT_SEND,
                              .send.to = parts->send.to};
    uint8_t *bytes = NULL;
    size_t capacity = 0;
    for (size_t i = 0; i < count; i++) {
        uint32_t size = (uint32_t)parts[i].send.size;
        size_t at = send.send.size;
        send.send.size += sizeof size + size;
        bytes = sim_grow(bytes, &capacity, send.send.size, 1);
        memcpy(bytes + at, &size, sizeof size);
        if (size > 0) {
            memcpy(bytes + at + sizeof size, parts[i].send.bytes, size);
        }
        send.send.after_write =
            sim_max(send.send.after_write, parts[i].send.after_write);
    }
    send.send.bytes = bytes;
    queue_add(&node->shown, &send);
    free(bytes);
}

static bool is_reply(enum sim_message_kind kind)
{
    return kind == SIM_MESSAGE_PRE_VOTE_RESPONSE ||
           kind == SIM_MESSAGE_VOTE_RESPONSE ||
           kind == SIM_MESSAGE_APPEND_RESPONSE ||
           kind == SIM_MESSAGE_INSTALL_RESPONSE ||
           kind == SIM_MESSAGE_READ_RESPONSE;
}

/* Sends an earlier message again, as the network might. An order to campaign is
 * left out, because it is right only while its target has the whole log. */
static void send_again(struct outer_node *node)
{
    enum sim_message_kind kind = (enum sim_message_kind)sim_prng_below(
        &node->prng, SIM_MESSAGE_KIND_COUNT);
    if (node->earlier[kind].count > 0 && kind != SIM_MESSAGE_TIMEOUT_NOW &&
        follows_habit(node, is_reply(kind) ? HABIT_REPEAT : HABIT_EXTRA)) {
        send_joined(node, node->earlier[kind].items, 1);
    }
}

/* Sends one inner message, and those after it that it is joined with. Returns
 * their number. */
static size_t send_first(struct outer_node *node,
                         const struct sim_output *sends, size_t count)
{
    const struct sim_output empty = {.kind = SIM_OUTPUT_SEND,
                                     .send.to = sends->send.to};
    if (follows_habit(node, HABIT_EXTRA)) {
        send_joined(node, &empty, 1);
    }

    if (follows_habit(node, HABIT_JOIN)) {
        size_t n = 1;
        while (n < count && sends[n].send.to == sends->send.to) {
            n++;
        }
        const struct sim_output pair[] = {*sends, empty};
        send_joined(node, n > 1 ? sends : pair, n > 1 ? n : 2);
        return n;
    }

    struct sim_message message;
    inner_type()->classify(sends->send.bytes, sends->send.size, &message);
    send_joined(node, sends, 1);
    if (is_reply(message.kind) && follows_habit(node, HABIT_REPEAT)) {
        send_joined(node, sends, 1);
    }
    if (message.term >= node->current.hard_state.term) {
        queue_clear(&node->earlier[message.kind]);
        queue_add(&node->earlier[message.kind], sends);
    }
    return 1;
}

void messages_send(struct outer_node *node, const struct queue *sends)
{
    send_again(node);
    for (size_t i = 0; i < sends->count;) {
        i += send_first(node, &sends->items[i], sends->count - i);
    }
}
