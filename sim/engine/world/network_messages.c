#include <assert.h>

#include "sim/base/memory.h"
#include "sim/engine/world/network_internal.h"

#define MILLION UINT64_C(1000000)

void sim_network_record(struct sim_network *network,
                        struct sim_recording *recording)
{
    network->recording = recording;
}

/* --- messages ------------------------------------------------------------- */

/* Returns for each field the latest value that was applied for messages of this
 * kind, or else the link's usual one. */
static struct network_conditions
conditions_of(const struct sim_network *network,
              const struct network_link *link, enum sim_message_kind kind)
{
    struct network_conditions now = link->usual;
    bool has_delay = false, has_drop = false, has_duplicate = false;
    for (size_t i = link->weather; i != NETWORK_NOWHERE;
         i = network->applied[i].before) {
        const struct sim_weather *weather = network->applied[i].weather;
        if (weather->has_kind && weather->kind != kind) {
            continue;
        }
        if (weather->has_delay && !has_delay) {
            has_delay = true;
            now.delay = &weather->delay;
        }
        if (weather->has_drop && !has_drop) {
            has_drop = true;
            now.drop_ppm = weather->drop_ppm;
        }
        if (weather->has_duplicate && !has_duplicate) {
            has_duplicate = true;
            now.duplicate_ppm = weather->duplicate_ppm;
        }
    }
    return now;
}

uint64_t sim_network_longest_us(const struct sim_network *network,
                                uint32_t from, uint32_t to)
{
    const struct network_link *link = network__link(network, from, to);
    uint64_t longest_us = 0;
    for (int kind = 0; kind < SIM_MESSAGE_KIND_COUNT; kind++) {
        struct network_conditions now =
            conditions_of(network, link, (enum sim_message_kind)kind);
        uint64_t us = sim_distribution_longest_us(now.delay);
        if (now.drop_ppm > 0 || link->n_blocks > 0 || link->n_holds > 0 ||
            us > SIM_MAX_DURATION_US) {
            return SIM_MAX_DURATION_US;
        }
        longest_us = us > longest_us ? us : longest_us;
    }
    return longest_us;
}

bool sim_network_drops_all(const struct sim_network *network, uint32_t from,
                           uint32_t to, enum sim_message_kind kind)
{
    const struct network_link *link = network__link(network, from, to);
    return conditions_of(network, link, kind).drop_ppm == 1000000;
}

/* Queues `size` bytes on the link, and returns when they have left. */
static uint64_t transmit(struct network_link *link, uint64_t now_us,
                         size_t size)
{
    if (link->bandwidth == 0) {
        return now_us;
    }
    if (link->busy_until_us < now_us) {
        link->busy_until_us = now_us;
        link->busy_rest = 0;
    }
    uint64_t work = (uint64_t)size * MILLION + link->busy_rest;
    link->busy_until_us += work / link->bandwidth;
    link->busy_rest = work % link->bandwidth;
    /* What leaves after the end of all runs may as well leave at it. */
    if (link->busy_until_us > SIM_MAX_DURATION_US) {
        link->busy_until_us = SIM_MAX_DURATION_US;
    }
    return link->busy_until_us;
}

static struct sim_track *track_of(struct sim_network *network,
                                  struct network_link *link, uint32_t from,
                                  uint32_t to, enum sim_message_kind kind)
{
    if (link->tracks == NULL) {
        link->tracks =
            sim_calloc(SIM_MESSAGE_KIND_COUNT, sizeof(struct sim_track *));
    }
    if (link->tracks[kind] == NULL) {
        link->tracks[kind] = sim_recording_track(
            network->recording, SIM_STREAM_LINK, from, to, (uint32_t)kind);
    }
    return link->tracks[kind];
}

/* Returns a copy's value on the track, which is 0 if there is no such copy. */
static uint64_t decide(struct sim_track *track, bool comes, uint64_t now_us,
                       uint64_t arrival_us)
{
    return sim_track_decide(track, comes ? arrival_us - now_us + 1 : 0, 0,
                            2 * SIM_MAX_DURATION_US + 1);
}

/* Records the message's fate, or replaces it by the recorded one. */
static void follow(struct sim_track *track, uint64_t now_us,
                   struct sim_delivery *delivery)
{
    uint64_t first =
        decide(track, delivery->copies > 0, now_us, delivery->arrival_us[0]);
    if (first == 0) {
        delivery->copies = 0;
        return;
    }
    uint64_t second =
        decide(track, delivery->copies > 1, now_us, delivery->arrival_us[1]);
    delivery->copies = second > 0 ? 2 : 1;
    delivery->arrival_us[0] = now_us + first - 1;
    delivery->arrival_us[1] = second > 0 ? now_us + second - 1 : 0;
}

/* Returns whether a chance comes true. Most are 0, and need no draw. */
static bool happens(struct sim_prng *prng, uint32_t ppm)
{
    return ppm > 0 && sim_prng_chance(prng, ppm);
}

/* Returns whether the link has this delay from a weather that is kept slow. */
static bool stays_slow(const struct sim_network *network,
                       const struct network_link *link,
                       const struct sim_distribution *delay)
{
    for (size_t i = link->weather; i != NETWORK_NOWHERE;
         i = network->applied[i].before) {
        if (&network->applied[i].weather->delay == delay) {
            return network->applied[i].stays_slow;
        }
    }
    return false;
}

static uint64_t sped_up(const struct sim_network *network,
                        const struct network_link *link,
                        const struct sim_distribution *delay, uint64_t delay_us)
{
    return network->speedup > 1 && !stays_slow(network, link, delay)
               ? delay_us / network->speedup + 1
               : delay_us;
}

static struct sim_delivery
draw_delivery(struct sim_network *network, struct network_link *link,
              uint64_t now_us, enum sim_message_kind kind, size_t size)
{
    struct sim_prng prng = {.state = sim_prng_next(&link->prng)};
    struct sim_delivery delivery = {.copies = 0};
    if (link->n_blocks > 0) {
        return delivery;
    }
    struct network_conditions now = conditions_of(network, link, kind);
    uint64_t left_us = transmit(link, now_us, size);
    uint64_t delay_us = sim_distribution_draw(now.delay, &prng);
    if (happens(&prng, now.drop_ppm)) {
        return delivery;
    }
    delivery.copies = 1;
    delivery.arrival_us[0] =
        left_us + sped_up(network, link, now.delay, delay_us);
    if (happens(&prng, now.duplicate_ppm)) {
        delivery.copies = 2;
        delivery.arrival_us[1] =
            left_us + sped_up(network, link, now.delay,
                              sim_distribution_draw(now.delay, &prng));
    }
    return delivery;
}

/* --- rules ---------------------------------------------------------------- */

/* Applies the first rule that covers the message. */
static void obey_rules(const struct sim_network *network, uint64_t now_us,
                       uint32_t from, uint32_t to, enum sim_message_kind kind,
                       struct sim_delivery *delivery)
{
    uint32_t i =
        sim_message_rules_take(network->covering, from, to, kind, now_us);
    if (i == network->n_rules) {
        return;
    }
    const struct sim_message_rule *rule = &network->rules[i];
    network->used[i] = true;
    delivery->copies = rule->lost ? 0 : rule->has_again ? 2 : 1;
    delivery->arrival_us[0] =
        now_us + (rule->has_delay ? rule->delay_us : rule->again_us);
    delivery->arrival_us[1] = now_us + rule->again_us;
}

void sim_network_set_fifo(struct sim_network *network)
{
    network->fifo = true;
}

void sim_network_speed_up(struct sim_network *network, uint64_t speedup)
{
    network->speedup = speedup;
    for (size_t i = 0; i < network->n_applied; i++) {
        network->applied[i].stays_slow = false;
    }
}

void sim_network_keep_slow(struct sim_network *network, uint32_t id)
{
    for (size_t i = 0; i < network->n_applied; i++) {
        network->applied[i].stays_slow |= network->applied[i].id == id;
    }
}

/* Delays a message that would overtake the previous one, and drops its copy. */
static void keep_order(struct network_link *link, struct sim_delivery *delivery)
{
    if (delivery->copies == 0) {
        return;
    }
    delivery->copies = 1;
    if (delivery->arrival_us[0] < link->last_arrival_us) {
        delivery->arrival_us[0] = link->last_arrival_us;
    }
    link->last_arrival_us = delivery->arrival_us[0];
}

struct sim_delivery sim_network_send(struct sim_network *network,
                                     uint64_t now_us, uint32_t from,
                                     uint32_t to, enum sim_message_kind kind,
                                     size_t size)
{
    assert(now_us <= SIM_MAX_DURATION_US);
    assert(size <= UINT32_MAX);
    struct network_link *link = network__link(network, from, to);
    struct sim_delivery delivery =
        draw_delivery(network, link, now_us, kind, size);
    if (network->n_rules > 0 && link->n_blocks == 0) {
        obey_rules(network, now_us, from, to, kind, &delivery);
    }
    if (network->recording != NULL && link->n_blocks == 0) {
        follow(track_of(network, link, from, to, kind), now_us, &delivery);
    }
    if (network->fifo) {
        keep_order(link, &delivery);
    }
    network->counts.sent++;
    network->counts.dropped += delivery.copies == 0 ? 1 : 0;
    network->counts.duplicated += delivery.copies > 1 ? 1 : 0;
    return delivery;
}
