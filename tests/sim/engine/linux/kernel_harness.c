#include "tests/sim/engine/linux/kernel_harness.h"

#include <criterion/criterion.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/engine/random/prng.h"

static void add_in_flight(struct pair *pair, struct in_flight in_flight)
{
    pair->in_flight = sim_grow(pair->in_flight, &pair->capacity,
                               pair->n_in_flight + 1, sizeof in_flight);
    pair->in_flight[pair->n_in_flight++] = in_flight;
}

static uint64_t now_us(void *context)
{
    return ((struct pair *)context)->now_us;
}

static uint32_t post(void *context, const struct sim_kernel_packet *packet)
{
    struct pair *pair = context;
    for (int copies = sim_prng_chance(&pair->prng, pair->loss_ppm) ? 2 : 1;
         copies > 0; copies--) {
        add_in_flight(pair, (struct in_flight){
                                .at_us = pair->now_us +
                                         sim_prng_between(&pair->prng, 1, 5000),
                                .from = packet->from,
                                .to = packet->to,
                                .bytes = memcpy(sim_calloc(packet->size, 1),
                                                packet->bytes, packet->size),
                                .size = packet->size});
    }
    return 0;
}

static bool is_linked(void *context, uint32_t one, uint32_t other)
{
    return one != other && !((struct pair *)context)->is_cut;
}

static void set_alarm(void *context, uint32_t node, uint64_t at_us,
                      uint64_t alarm)
{
    add_in_flight(context, (struct in_flight){
                               .at_us = at_us, .to = node, .alarm = alarm});
}

static void begin_sync(void *context, uint32_t node, uint64_t ticket)
{
    (void)context;
    cr_assert(node > 0 && ticket > 0);
}

static bool is_disk_full(void *context, uint32_t node)
{
    return node == 1 && ((struct pair *)context)->is_full;
}

static void report(void *context, uint32_t node, const char *words)
{
    struct pair *pair = context;
    snprintf(pair->reported, sizeof pair->reported, "%u: %s", node, words);
}

static struct sim_kernel *kernel_of(const struct pair *pair, uint32_t node)
{
    return sim_kernel_of(pair->kernels, node);
}

struct pair *pair_new(uint64_t seed)
{
    return pair_with_names(seed, false);
}

struct pair *pair_with_names(uint64_t seed, bool fsync_keeps_names)
{
    struct pair *pair = sim_calloc(1, sizeof *pair);
    pair->prng = sim_prng_stream(seed, SIM_STREAM_LINK, 0, 0);
    pair->kernels = sim_kernels_new(
        2, &(struct sim_kernel_world){.context = pair,
                                      .retry_us = 20000,
                                      .second_us = SECOND_US,
                                      .fsync_keeps_names = fsync_keeps_names,
                                      .now_us = now_us,
                                      .post = post,
                                      .is_linked = is_linked,
                                      .set_alarm = set_alarm,
                                      .begin_sync = begin_sync,
                                      .is_disk_full = is_disk_full,
                                      .refuses_write = is_disk_full,
                                      .report = report});
    restart(pair, 1);
    restart(pair, 2);
    advance(pair, 1);
    return pair;
}

void pair_free(struct pair *pair)
{
    sim_kernels_free(pair->kernels);
    for (size_t i = 0; i < pair->n_in_flight; i++) {
        free(pair->in_flight[i].bytes);
    }
    free(pair->in_flight);
    free(pair);
}

static int64_t make_call(struct pair *pair, uint32_t node, const char *name,
                         const struct sim_call_value *arguments)
{
    int64_t number;
    pair->reply = sim_kernel_call(kernel_of(pair, node),
                                  sim_call_type_named(name, strlen(name)),
                                  arguments, pair->now_us);
    while (sim_kernel_next_ready(kernel_of(pair, node), &number, &number)) {
    }
    return pair->reply.result;
}

int64_t call(struct pair *pair, uint32_t node, const char *name, ...)
{
    struct sim_call_value values[SIM_CALL_MAX_ARGUMENTS] = {{0}};
    const char *codes = sim_call_type_named(name, strlen(name))->arguments;
    va_list list;
    va_start(list, name);
    for (size_t i = 0; codes[i] != '\0'; i++) {
        if (codes[i] == 's') {
            values[i].bytes = (const uint8_t *)va_arg(list, const char *);
            values[i].size = strlen((const char *)values[i].bytes);
        } else {
            values[i].number = va_arg(list, int);
        }
    }
    va_end(list);
    return make_call(pair, node, name, values);
}

int64_t write_bytes(struct pair *pair, uint32_t node, int fd,
                    const uint8_t *bytes, size_t size)
{
    return make_call(
        pair, node, "write",
        (struct sim_call_value[]){{.number = fd}, {0, bytes, size}});
}

bool returned_text(const struct pair *pair, const char *text)
{
    const struct sim_call_value *value = pair->reply.values;
    return pair->reply.n_values > 0 && value->size == strlen(text) &&
           memcmp(value->bytes, text, value->size) == 0;
}

/* Steps a node without a call, if it has pending events. */
static void wake(struct pair *pair, uint32_t node)
{
    struct sim_kernel *kernel = kernel_of(pair, node);
    int64_t number;
    if (sim_kernel_has_events(kernel)) {
        pair->n_wakings[node]++;
        sim_kernel_begin_step(kernel);
        while (sim_kernel_next_ready(kernel, &number, &number)) {
        }
        sim_kernel_end_step(kernel, false);
    }
}

static void handle(struct pair *pair, struct in_flight next)
{
    pair->now_us = next.at_us;
    if (next.from == 0) {
        sim_kernels_fire_alarm(pair->kernels, next.alarm);
    } else if (pair->is_cut || next.from == pair->muted_node ||
               !sim_kernel_has_power(kernel_of(pair, next.to)) ||
               sim_prng_chance(&pair->prng, pair->loss_ppm)) {
        sim_kernels_lose(pair->kernels, next.bytes);
    } else {
        sim_kernels_deliver(pair->kernels, next.from, next.to, next.bytes,
                            next.size);
    }
    free(next.bytes);
    wake(pair, next.to);
}

void advance(struct pair *pair, uint64_t us)
{
    uint64_t until_us = pair->now_us + us;
    sim_kernel_end_step(kernel_of(pair, 1), false);
    sim_kernel_end_step(kernel_of(pair, 2), false);
    while (pair->n_in_flight > 0) {
        struct in_flight *first = pair->in_flight;
        for (size_t i = 1; i < pair->n_in_flight; i++) {
            first = pair->in_flight[i].at_us < first->at_us
                        ? &pair->in_flight[i]
                        : first;
        }
        if (first->at_us > until_us) {
            break;
        }
        struct in_flight next = *first;
        *first = pair->in_flight[--pair->n_in_flight];
        handle(pair, next);
    }
    pair->now_us = until_us;
    sim_kernel_begin_step(kernel_of(pair, 1));
    sim_kernel_begin_step(kernel_of(pair, 2));
}

int64_t sync_file(struct pair *pair, int fd, bool fails)
{
    int64_t ticket;
    int64_t result;
    cr_assert_eq(call(pair, 1, "fsync", fd), IN_PROGRESS);
    int64_t given = pair->reply.values[0].number;
    sim_kernel_end_sync(kernel_of(pair, 1), fails);
    cr_assert(sim_kernel_next_synced(kernel_of(pair, 1), &ticket, &result));
    cr_assert_eq(ticket, given);
    return result;
}

void crash(struct pair *pair, uint32_t node, bool lost_power,
           enum sim_unfinished unfinished)
{
    sim_kernel_end_step(kernel_of(pair, node), false);
    sim_kernel_stop(kernel_of(pair, node), lost_power, unfinished, &pair->prng);
}

void restart(struct pair *pair, uint32_t node)
{
    sim_kernel_start(kernel_of(pair, node), sim_prng_next(&pair->prng));
}
