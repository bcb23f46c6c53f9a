#include "sim/checks/liveness/leaks.h"

#include <assert.h>
#include <inttypes.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/linux/kernel.h"
#include "sim/engine/queue/event_queue.h"

/* A period has at least so many election timeouts, and a quarter of the time so
 * far, which evens out bursts. A count grows if it gains 1 in two timeouts. */
#define PERIOD_TIMEOUTS 6u

#define MIN_LEAK_GROWTH 1024u /* The usual `ulimit -n`. */
#define MAX_COUNT 3000u       /* A native server may have 4096 of each. */
#define NOTABLE_EXCESS 100u   /* Over another node; it gets a remark. */

/* A longer search could be taken for a run that hangs. */
#define MAX_STEPS 50000u

/* These are seconds of the node's clock. A connect() gives up after 127. A
 * timer beyond the last of these is taken for a periodic job, not a timeout. */
#define GRACE_S 150u
#define SHORT_GRACE_S 15u
#define LONGEST_TIMEOUT_S 600u

static struct sim_census census_of(const struct sim_cluster *cluster,
                                   uint32_t node)
{
    const struct sim_kernel *kernel = cluster->machines[node].kernel;
    return kernel != NULL ? sim_kernel_census(kernel) : (struct sim_census){0};
}

static uint32_t count_of(const struct sim_cluster *cluster, uint32_t node,
                         enum sim_resource resource)
{
    if (!sim_cluster_runs(cluster, node)) {
        return 0;
    }
    return resource == SIM_THREADS ? cluster->machines[node].threads
                                   : census_of(cluster, node).all;
}

/* Adds the node's count, how it has grown, and what most descriptors are. */
static void describe(struct sim_text *text, const struct sim_leaks *leaks,
                     const struct sim_cluster *cluster, uint32_t node,
                     enum sim_resource resource)
{
    const struct sim_growth *growth = &leaks->of[node][resource];
    struct sim_census census = census_of(cluster, node);
    uint32_t streams = census.ended + census.live;
    sim_text_add(text, "%u %s", count_of(cluster, node, resource),
                 resource == SIM_THREADS ? "threads" : "descriptors");
    if (growth->since_us < cluster->now_us) {
        sim_text_add(text,
                     ", up from %u in %" PRIu64
                     " s of its own time without clients",
                     growth->first,
                     (cluster->now_us - growth->since_us) /
                         sim_cluster_second_us(cluster));
    }
    if (resource == SIM_DESCRIPTORS && 2 * streams > census.all) {
        bool have_ended = census.ended > census.live;
        sim_text_add(text,
                     "; %u are sockets whose connection %s, such as one to "
                     "port %u of node %u",
                     have_ended ? census.ended : census.live,
                     have_ended ? "has failed or ended" : "is open or pending",
                     census.peer_port, census.peer_node);
    } else if (resource == SIM_DESCRIPTORS && 2 * census.files > census.all) {
        sim_text_add(text, "; %u are files or folders, such as %s",
                     census.files, census.file != NULL ? census.file : ".");
    }
}

static bool is_leak(const struct sim_cluster *cluster, uint32_t node,
                    enum sim_resource resource, const struct sim_growth *growth)
{
    uint32_t count = count_of(cluster, node, resource);
    if (resource == SIM_DESCRIPTORS &&
        census_of(cluster, node).ended >= MAX_COUNT) {
        return true;
    }
    if (count <= growth->last || count <= growth->first + MIN_LEAK_GROWTH) {
        return false;
    }
    uint64_t second_us = sim_cluster_second_us(cluster);
    uint64_t grown_us = cluster->now_us - growth->since_us;
    uint64_t timeout_us =
        sim_min(cluster->counts.longest_wait_us, LONGEST_TIMEOUT_S * second_us);
    bool has_streams =
        census_of(cluster, node).live > (count - growth->first) / 8;
    bool is_idle = resource == SIM_DESCRIPTORS && !has_streams;
    bool is_urgent = count >= MAX_COUNT && !has_streams;
    uint64_t grace_s = is_idle || is_urgent ? SHORT_GRACE_S : GRACE_S;
    return (is_idle && is_urgent) || (grown_us > grace_s * second_us &&
                                      grown_us > timeout_us + timeout_us / 4);
}

/* Ends the search with a remark on a count that still grows, or is far above
 * that of another node. */
static void end(struct sim_leaks *leaks, const struct sim_cluster *cluster)
{
    leaks->is_over = true;
    for (enum sim_resource resource = 0; resource < SIM_RESOURCES; resource++) {
        uint32_t least = UINT32_MAX;
        uint32_t most = 0;
        uint32_t worst = SIM_NONE;
        for (uint32_t node = 1; node <= cluster->n; node++) {
            uint32_t count = count_of(cluster, node, resource);
            uint32_t first = leaks->of[node][resource].first;
            least = count > 0 && first < least ? first : least;
            worst = count > most ? node : worst;
            most = count > most ? count : most;
        }
        if (most > least && most - least >= NOTABLE_EXCESS) {
            struct sim_text text =
                sim_text_in(leaks->remark, sizeof leaks->remark);
            sim_text_add(&text, "no leak was shown, but node %u ends with ",
                         worst);
            describe(&text, leaks, cluster, worst, resource);
            return;
        }
    }
}

/* Ends a period for one count. Returns whether it grows, or falls to a new low,
 * which may hide growth. */
static bool end_period(struct sim_growth *growth, uint32_t count,
                       uint64_t least_change, uint64_t now_us)
{
    assert(growth->lowest <= growth->last);
    assert(growth->first <= growth->last);
    bool grows = count >= growth->last + least_change;
    bool falls = count + least_change <= growth->lowest;
    growth->last = count;
    growth->lowest = count < growth->lowest ? count : growth->lowest;
    if (!grows) {
        growth->first = count;
        growth->since_us = now_us;
    }
    return grows || falls;
}

static void look(struct sim_leaks *leaks, struct sim_cluster *cluster)
{
    uint64_t timeout_us = cluster->scenario->raft.election_timeout_max_us;
    uint64_t now_us = cluster->now_us;
    uint64_t period_us = now_us - leaks->period_from_us;
    bool ends_period = period_us >= PERIOD_TIMEOUTS * timeout_us &&
                       period_us >= (now_us - leaks->began_us) / 4;
    bool goes_on = !ends_period;
    bool is_full = cluster->step > leaks->last_step;
    for (uint32_t i = 0; i < cluster->n * SIM_RESOURCES; i++) {
        uint32_t node = 1 + i / SIM_RESOURCES;
        enum sim_resource resource = i % SIM_RESOURCES;
        struct sim_growth *growth = &leaks->of[node][resource];
        uint32_t count = count_of(cluster, node, resource);
        if (!leaks->has_begun) {
            *growth = (struct sim_growth){count, count, count, now_us};
            continue;
        }
        is_full = is_full || count >= MAX_COUNT;
        if (is_leak(cluster, node, resource, growth)) {
            char buffer[sizeof cluster->contract];
            struct sim_text text = sim_text_in(buffer, sizeof buffer);
            describe(&text, leaks, cluster, node, resource);
            sim_cluster_violate(
                cluster,
                resource == SIM_THREADS ? SIM_CHECK_THREADS_LEAK
                                        : SIM_CHECK_DESCRIPTORS_LEAK,
                "node %u: the program leaks: it has %s", node, buffer);
            leaks->is_over = true;
            return;
        }
        if (ends_period) {
            goes_on |=
                end_period(growth, count, period_us / timeout_us / 2, now_us);
        }
    }
    leaks->period_from_us = ends_period ? now_us : leaks->period_from_us;
    leaks->next_look_us = now_us + timeout_us;
    sim_event_queue_push(cluster->queue, leaks->next_look_us,
                         SIM_QUEUE_DEADLINE, SIM_DEADLINE_OF_AUDIT, 0);
    if (!goes_on || is_full) {
        end(leaks, cluster);
    }
}

bool sim_leaks_look(struct sim_leaks *leaks, struct sim_cluster *cluster,
                    struct sim_clients *clients)
{
    if (!cluster->scenario->expect.no_leaks || !cluster->traits.owns_storage) {
        return false;
    }
    if (!leaks->has_begun) {
        sim_clients_fall_silent(clients);
        leaks->began_us = leaks->period_from_us = cluster->now_us;
        leaks->last_step = cluster->step + MAX_STEPS;
    }
    if (!leaks->is_over && cluster->now_us >= leaks->next_look_us) {
        look(leaks, cluster);
    }
    leaks->has_begun = true;
    return !leaks->is_over;
}
