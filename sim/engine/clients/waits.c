#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/rare.h"
#include "sim/base/timetable.h"
#include "sim/engine/clients/histogram.h"
#include "sim/engine/clients/internal.h"
#include "sim/engine/clients/whole_waits.h"

/* A time window in which waits are measured. */
struct span {
    uint64_t from_us, until_us;
    bool follows_waits; /* `until_us` does not cut a wait that has begun. */
    uint64_t limit_us;
    uint64_t longest_whole_us; /* with the parts outside the window */
    struct sim_wait_counts ended;
    struct sim_wait longest;
    struct sim_wait unanswered; /* the longest that ended without an answer */
};

/* A time in which clients wait for answers of one kind, and none gets one. */
struct outage {
    uint32_t waiting; /* clients */
    uint64_t since_us;
    uint64_t ended_us; /* when the last one gave up */
    uint64_t longest_us;
};

struct client_waits {
    struct sim_wait_judge *judge; /* NULL: none */
    struct sim_histogram by_kind[SIM_WAITS_FOR_COUNT];
    struct outage outages[SIM_WAITS_FOR_COUNT];
    struct sim_histogram *by_node; /* [1] to [n_nodes] */
    uint64_t *silent;              /* unanswered attempts, by node */
    uint32_t n_nodes;
    struct span *spans; /* the first one is the whole run */
    size_t capacity;
    uint32_t n_spans;
    struct sim_timetable by_start;      /* the spans, sorted by start */
    struct sim_timetable_cursor cursor; /* those that a wait can still lie in */
    bool are_ignored;
};

static uint32_t add_span(struct client_waits *waits, uint64_t from_us,
                         uint64_t until_us, uint64_t limit_us)
{
    waits->spans = sim_grow(waits->spans, &waits->capacity,
                            (size_t)waits->n_spans + 1, sizeof *waits->spans);
    waits->spans[waits->n_spans] = (struct span){
        .from_us = from_us, .until_us = until_us, .limit_us = limit_us};
    sim_timetable_add(&waits->by_start, from_us);
    return waits->n_spans++;
}

struct client_waits *clients__waits_new(uint32_t n_nodes)
{
    struct client_waits *waits = sim_calloc(1, sizeof *waits);
    waits->n_nodes = n_nodes;
    waits->by_node = sim_calloc((size_t)n_nodes + 1, sizeof *waits->by_node);
    waits->silent = sim_calloc((size_t)n_nodes + 1, sizeof *waits->silent);
    add_span(waits, 0, SIM_NEVER, SIM_NEVER);
    return waits;
}

void clients__waits_free(struct client_waits *waits)
{
    for (uint32_t kind = 0; kind < SIM_WAITS_FOR_COUNT; kind++) {
        sim_histogram_clear(&waits->by_kind[kind]);
    }
    for (uint32_t node = 1; node <= waits->n_nodes; node++) {
        sim_histogram_clear(&waits->by_node[node]);
    }
    free(waits->by_node);
    free(waits->silent);
    free(waits->spans);
    sim_timetable_free(&waits->by_start);
    sim_timetable_cursor_free(&waits->cursor);
    free(waits);
}

/* --- the longest one ------------------------------------------------------ */

static uint32_t kind_of(const struct client *client)
{
    return client->request_kind == SIM_REQUEST_SESSION ? SIM_WAITS_FOR_SESSION
                                                       : client->op_kind;
}

static struct sim_wait describe(const struct sim_clients *clients,
                                const struct client *client, uint64_t now_us,
                                enum sim_wait_end end)
{
    const struct client_wait *own = &client->wait;
    struct sim_wait wait = {
        .from_us = own->since_us,
        .until_us = now_us,
        .client = clients__number_of(clients, client),
        .end = end,
        .given_up = own->given_up,
        .asks_for = kind_of(client),
        .node = own->longest.node,
        .asked_us = own->longest.from_us,
        .left_us = own->longest.until_us,
    };
    if (client->phase == CLIENT_ASKING &&
        now_us - own->asked_us >= wait.left_us - wait.asked_us) {
        wait.node = client->node;
        wait.asked_us = own->asked_us;
        wait.left_us = now_us;
    }
    if (wait.asks_for != SIM_WAITS_FOR_SESSION) {
        uint32_t size;
        const uint8_t *key =
            sim_clients_key(clients, client->recorded.key, &size);
        memcpy(wait.key, key,
               size < SIM_WAIT_KEY_SIZE ? size : SIM_WAIT_KEY_SIZE - 1);
    }
    return wait;
}

/* Returns how much of the client's wait lies in the window. */
static uint64_t part_of(const struct client *client, const struct span *span,
                        uint64_t now_us)
{
    uint64_t since_us = client->wait.since_us;
    uint64_t from_us = since_us > span->from_us ? since_us : span->from_us;
    uint64_t until_us = span->follows_waits && from_us < span->until_us
                            ? now_us
                            : sim_min(now_us, span->until_us);
    return until_us > from_us ? until_us - from_us : 0;
}

/* Keeps the client's wait in `*longest` if more of it lies in the window. A
 * wait that outlasts the window is judged again whole, so it has one reason. */
SIM_RARE static void keep_if_longest(const struct sim_clients *clients,
                                     const struct client *client,
                                     const struct span *span, uint64_t now_us,
                                     enum sim_wait_end end,
                                     struct sim_wait *longest)
{
    uint64_t waited_us = part_of(client, span, now_us);
    bool is_same = longest->end == SIM_WAIT_GOES_ON && longest->waited_us > 0 &&
                   longest->client == clients__number_of(clients, client) &&
                   longest->from_us == client->wait.since_us;
    if (waited_us <= longest->waited_us && !is_same) {
        return;
    }
    *longest = describe(clients, client, now_us, end);
    longest->waited_us = waited_us;
    if (clients->waits->judge != NULL) {
        clients->waits->judge->judge(clients->waits->judge, longest);
    }
}

static void count(const struct sim_clients *clients,
                  const struct client *client, const struct span *span,
                  uint64_t now_us, enum sim_wait_end end,
                  struct sim_wait_counts *counts)
{
    struct sim_wait_judge *judge = clients->waits->judge;
    uint64_t waited_us = part_of(client, span, now_us);
    counts->all += waited_us > 0;
    if (waited_us > 0 &&
        (end == SIM_WAIT_GIVEN_UP || end == SIM_WAIT_FORGOTTEN ||
         waited_us > span->limit_us)) {
        counts->late++;
        if (judge != NULL && span->limit_us != SIM_NEVER) {
            struct sim_wait wait = describe(clients, client, now_us, end);
            judge->judge(judge, &wait);
            counts->late_by[wait.reason]++;
        }
    }
}

/* Returns the start of the oldest wait that can still end. */
static uint64_t oldest_us(const struct sim_clients *clients, uint64_t now_us)
{
    uint64_t since_us = now_us;
    for (uint32_t i = 0; i < clients->count; i++) {
        const struct client_wait *own = &clients->items[i].wait;
        if ((own->waits || own->ended_us == now_us) &&
            own->since_us < since_us) {
            since_us = own->since_us;
        }
    }
    return since_us;
}

/* Finished spans are removed only when there are more spans than this. */
#define FEW_SPANS 16u

/* Counts and compares the client's wait in each time window. */
SIM_RARE static void compare_all(const struct sim_clients *clients,
                                 const struct client *client, uint64_t now_us,
                                 enum sim_wait_end end)
{
    struct client_waits *waits = clients->waits;
    struct sim_timetable_cursor *cursor = &waits->cursor;
    sim_timetable_advance(&waits->by_start, cursor, now_us);
    uint64_t over_us =
        cursor->n_begun > FEW_SPANS ? oldest_us(clients, now_us) : 0;
    size_t kept = 0;
    for (size_t i = 0; i < cursor->n_begun; i++) {
        struct span *span = &waits->spans[cursor->begun[i]];
        if (span->until_us > over_us) {
            cursor->begun[kept++] = cursor->begun[i];
        }
        if (part_of(client, span, now_us) > 0) {
            span->longest_whole_us =
                sim_max(span->longest_whole_us, now_us - client->wait.since_us);
        }
        count(clients, client, span, now_us, end, &span->ended);
        keep_if_longest(clients, client, span, now_us, end, &span->longest);
        if (end != SIM_WAIT_ANSWERED) {
            keep_if_longest(clients, client, span, now_us, end,
                            &span->unanswered);
        }
    }
    cursor->n_begun = kept;
}

/* --- one client ----------------------------------------------------------- */

void clients__wait_begins(struct sim_clients *clients, struct client *client,
                          uint64_t now_us)
{
    struct client_wait *own = &client->wait;
    struct outage *outage = &clients->waits->outages[kind_of(client)];
    if (client->kind == CLIENT_PROBE || clients->waits->are_ignored ||
        client->is_sent_once) {
        return;
    }
    if (own->given_up == 0 || own->ended_us != now_us) {
        *own = (struct client_wait){.since_us = now_us};
    }
    own->waits = true;
    if (outage->waiting == 0 && outage->ended_us != now_us) {
        outage->since_us = now_us;
    }
    outage->waiting++;
}

void clients__server_done(struct sim_clients *clients, struct client *client,
                          uint64_t now_us, bool silent)
{
    struct client_waits *waits = clients->waits;
    struct client_wait *own = &client->wait;
    uint64_t took_us = now_us - own->asked_us;
    if (!own->waits) {
        return;
    }
    sim_histogram_add(&waits->by_node[client->node], took_us);
    waits->silent[client->node] += silent;
    if (took_us >= own->longest.until_us - own->longest.from_us) {
        own->longest.node = client->node;
        own->longest.from_us = own->asked_us;
        own->longest.until_us = now_us;
    }
}

static void end_outage(struct outage *outage, uint64_t now_us, bool answered)
{
    uint64_t took_us = now_us - outage->since_us;
    if (took_us > outage->longest_us) {
        outage->longest_us = took_us;
    }
    outage->waiting--;
    if (answered) {
        outage->since_us = now_us;
    } else {
        outage->ended_us = now_us;
    }
}

void clients__wait_ends(struct sim_clients *clients, struct client *client,
                        uint64_t now_us, enum sim_wait_end end)
{
    struct client_waits *waits = clients->waits;
    struct client_wait *own = &client->wait;
    uint32_t kind = kind_of(client);
    bool gave_up = end == SIM_WAIT_GIVEN_UP;
    if (!own->waits) {
        return;
    }
    own->given_up += gave_up;
    if (end != SIM_WAIT_ANSWERED || waits->n_spans > 1 ||
        now_us - own->since_us > waits->spans->longest.waited_us) {
        compare_all(clients, client, now_us, end);
    }
    end_outage(&waits->outages[kind], now_us, end == SIM_WAIT_ANSWERED);
    if (end == SIM_WAIT_ANSWERED) {
        sim_histogram_add(&waits->by_kind[kind], now_us - client->since_us);
    }
    own->waits = false;
    own->ended_us = now_us;
    if (!gave_up) {
        own->given_up = 0;
    }
}

/* --- questions ------------------------------------------------------------ */

void sim_clients_judge_waits(struct sim_clients *clients,
                             struct sim_wait_judge *judge)
{
    clients->waits->judge = judge;
}

bool sim_clients_ignore_waits(struct sim_clients *clients)
{
    struct client_waits *waits = clients->waits;
    if (waits->n_spans == 1) {
        waits->are_ignored = true;
        waits->judge = NULL;
    }
    return waits->are_ignored;
}

uint32_t sim_clients_watch(struct sim_clients *clients, uint64_t from_us,
                           uint64_t until_us, uint64_t limit_us)
{
    return add_span(clients->waits, from_us, until_us, limit_us);
}

uint32_t sim_clients_watch_to_answer(struct sim_clients *clients,
                                     uint64_t from_us, uint64_t until_us,
                                     uint64_t limit_us)
{
    uint32_t watched = add_span(clients->waits, from_us, until_us, limit_us);
    clients->waits->spans[watched].follows_waits = true;
    return watched;
}

bool sim_clients_still_wait(const struct sim_clients *clients, uint32_t watched,
                            uint64_t now_us)
{
    const struct span *span = &clients->waits->spans[watched];
    for (uint32_t i = 0; i < clients->count; i++) {
        const struct client *client = &clients->items[i];
        if (client->wait.waits && part_of(client, span, now_us) > 0) {
            return true;
        }
    }
    return false;
}

bool sim_clients_cut_wait(const struct sim_clients *clients, uint32_t watched,
                          uint64_t now_us)
{
    const struct span *span = &clients->waits->spans[watched];
    return span->longest_whole_us > span->longest.waited_us ||
           sim_clients_still_wait(clients, watched, now_us);
}

struct sim_wait_counts
sim_clients_count_waits(const struct sim_clients *clients, uint32_t watched,
                        uint64_t now_us)
{
    const struct span *span = &clients->waits->spans[watched];
    struct sim_wait_counts counts = span->ended;
    for (uint32_t i = 0; i < clients->count; i++) {
        if (clients->items[i].wait.waits) {
            count(clients, &clients->items[i], span, now_us, SIM_WAIT_GOES_ON,
                  &counts);
        }
    }
    return counts;
}

const struct sim_wait *sim_clients_longest_wait(struct sim_clients *clients,
                                                uint32_t watched,
                                                uint64_t now_us)
{
    struct span *span = &clients->waits->spans[watched];
    for (uint32_t i = 0; i < clients->count; i++) {
        if (clients->items[i].wait.waits) {
            keep_if_longest(clients, &clients->items[i], span, now_us,
                            SIM_WAIT_GOES_ON, &span->longest);
        }
    }
    return &span->longest;
}

const struct sim_wait *
sim_clients_longest_given_up(const struct sim_clients *clients,
                             uint32_t watched)
{
    return &clients->waits->spans[watched].unanswered;
}

static struct sim_latency latency_of(const struct sim_histogram *histogram)
{
    return (struct sim_latency){
        .count = histogram->total,
        .median_us = sim_histogram_quantile(histogram, 500),
        .p99_us = sim_histogram_quantile(histogram, 990),
        .longest_us = histogram->longest_us,
    };
}

struct sim_latency sim_clients_latency(const struct sim_clients *clients,
                                       uint32_t kind)
{
    return latency_of(&clients->waits->by_kind[kind]);
}

uint64_t sim_clients_longest_without(const struct sim_clients *clients,
                                     uint32_t kind, uint64_t now_us)
{
    const struct outage *outage = &clients->waits->outages[kind];
    return outage->waiting > 0 && now_us - outage->since_us > outage->longest_us
               ? now_us - outage->since_us
               : outage->longest_us;
}

struct sim_latency
sim_clients_latency_of_node(const struct sim_clients *clients, uint32_t node,
                            uint64_t *silent)
{
    *silent = clients->waits->silent[node];
    return latency_of(&clients->waits->by_node[node]);
}
