#include "sim/explain/stall/baseline.h"

#include "sim/base/numbers.h"
#include "sim/configuration.h"
#include "sim/engine/world/network.h"
#include "sim/scenario/parsed.h"

/* A part explains a wait that is at most this many times as long. */
#define MAX_WAIT_RATIO 4u

/* An upper bound on the size of a message with a small command. */
#define SMALL_BYTES 256u

/* One part of a request's latency: disks, links, or the client's link. */
struct part {
    enum sim_wait_reason reason;
    uint64_t us;          /* what it adds to an answer */
    uint64_t takes_us;    /* at most, for one write or message; 0: a fault
                             decides that */
    struct sim_set nodes; /* the nodes of the disks or links; empty: clients */
};

/* Returns the longest draw if `at_most`, else about the median. Less than 1% of
 * exponential draws are longer than five times their mean. */
static uint64_t length_of(const struct sim_distribution *distribution,
                          bool at_most)
{
    uint32_t i = 0;
    switch (distribution->kind) {
    case SIM_FIXED:
        return distribution->low_us;
    case SIM_UNIFORM:
        return at_most ? distribution->high_us
                       : (distribution->low_us + distribution->high_us) / 2;
    case SIM_EXPONENTIAL:
        return distribution->low_us + distribution->high_us * (at_most ? 5 : 1);
    case SIM_PERCENTILES:
        while (i + 1 < distribution->n_points &&
               (at_most || distribution->points[i].ppm < 500000)) {
            i++;
        }
        return distribution->points[i].value_us;
    }
    return 0;
}

uint64_t sim_baseline_median_us(const struct sim_distribution *distribution)
{
    return length_of(distribution, false);
}

/* --- the majority --------------------------------------------------------- */

/* Returns the least time within which a majority of the voters is done. */
static uint64_t time_of_majority(const uint64_t *us,
                                 const struct sim_set *voters)
{
    uint64_t least_us = UINT64_MAX;
    SIM_SET_FOR_EACH (node, voters) {
        struct sim_set done = {{0}};
        SIM_SET_FOR_EACH (other, voters) {
            if (us[other] <= us[node]) {
                sim_set_add(&done, other);
            }
        }
        if (us[node] < least_us && sim_set_has_majority(&done, voters)) {
            least_us = us[node];
        }
    }
    return least_us == UINT64_MAX ? 0 : least_us;
}

/* Adds the time for `node`, and for the majority; names those that take half of
 * the longer one or more. */
static void measure_part(struct part *part, const uint64_t *us, uint32_t node,
                         const struct sim_set *voters)
{
    part->us = time_of_majority(us, voters);
    part->us = us[node] > part->us ? us[node] : part->us;
    struct sim_set all = *voters;
    sim_set_add(&all, node);
    SIM_SET_FOR_EACH (other, &all) {
        if (us[other] > 0 && us[other] >= part->us / 2) {
            sim_set_add(&part->nodes, other);
        }
    }
}

/* --- the parts ------------------------------------------------------------ */

static uint64_t length_of_write(const struct sim_cluster *cluster,
                                uint32_t node, bool at_most)
{
    struct sim_disk_of_node disk = sim_scenario_disk(cluster->scenario, node);
    return length_of(disk.write, at_most) + length_of(disk.fsync, at_most);
}

uint64_t sim_baseline_round_trip_us(const struct sim_cluster *cluster)
{
    uint64_t link_us = 0;
    uint64_t disk_us = 0;
    for (uint32_t from = 1; from <= cluster->n; from++) {
        disk_us = sim_max(disk_us, length_of_write(cluster, from, false));
        for (uint32_t to = 1; to <= cluster->n; to++) {
            if (to == from) {
                continue;
            }
            uint64_t bandwidth =
                sim_network_bandwidth(cluster->network, from, to);
            uint64_t us =
                length_of(sim_network_usual_delay(cluster->network, from, to),
                          false) +
                (bandwidth > 0 ? SMALL_BYTES * UINT64_C(1000000) / bandwidth + 1
                               : 0);
            link_us = sim_max(link_us, us);
        }
    }
    return 2 * (length_of(&cluster->scenario->workload.delay, false) +
                link_us) +
           disk_us + 1;
}

static struct part part_of_disks(const struct sim_cluster *cluster,
                                 const struct sim_set *faulty,
                                 const struct sim_set *down_nodes,
                                 const struct sim_wait *wait, bool at_most)
{
    struct part part = {.reason = SIM_WAIT_DISK};
    struct sim_set down = {{0}};
    uint64_t us[SIM_MAX_NODES + 1] = {0};
    bool by_fault = false;
    if (wait->asks_for == SIM_OPERATION_READ ||
        wait->asks_for == SIM_OPERATION_READ_LEASE) {
        return part;
    }
    for (uint32_t node = 1; node <= cluster->n; node++) {
        bool is_faulty = sim_set_has(faulty, node);
        bool is_down = sim_set_has(down_nodes, node) && !is_faulty;
        us[node] = is_faulty || is_down
                       ? wait->until_us - wait->from_us
                       : length_of_write(cluster, node, at_most);
        if (is_down) {
            sim_set_add(&down, node); /* the others have to do */
        }
    }
    measure_part(&part, us, cluster->leader, &cluster->members->voters);
    part.nodes = sim_set_without(&part.nodes, &down);
    SIM_SET_FOR_EACH (node, &part.nodes) {
        part.takes_us =
            sim_max(part.takes_us, length_of_write(cluster, node, true));
        by_fault = by_fault || sim_set_has(faulty, node);
    }
    part.takes_us = by_fault ? 0 : part.takes_us;
    part.us = sim_set_is_empty(&part.nodes) ? 0 : part.us; /* no disk's fault */
    return part;
}

static struct part part_of_links(const struct sim_cluster *cluster,
                                 const struct sim_wait *wait, bool at_most)
{
    struct part part = {.reason = SIM_WAIT_LINKS};
    uint64_t us[SIM_MAX_NODES + 1] = {0};
    uint64_t max_us[SIM_MAX_NODES + 1] = {0};
    uint32_t leader = cluster->leader;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (node != leader) {
            const struct sim_distribution *there =
                sim_network_usual_delay(cluster->network, leader, node);
            const struct sim_distribution *back =
                sim_network_usual_delay(cluster->network, node, leader);
            uint64_t back_us = length_of(back, true);
            us[node] = length_of(there, at_most) + length_of(back, at_most);
            max_us[node] = length_of(there, true);
            max_us[node] = sim_max(max_us[node], back_us);
        }
    }
    measure_part(&part, us, wait->node, &cluster->members->voters);
    part.us += us[wait->node]; /* a follower asks first */
    SIM_SET_FOR_EACH (node, &part.nodes) {
        part.takes_us = sim_max(part.takes_us, max_us[node]);
    }
    sim_set_add(&part.nodes, leader);
    return part;
}

static struct part part_of_clients(const struct sim_cluster *cluster,
                                   bool at_most)
{
    const struct sim_distribution *delay = &cluster->scenario->workload.delay;
    return (struct part){.reason = SIM_WAIT_LINKS,
                         .us = 2 * length_of(delay, at_most),
                         .takes_us = length_of(delay, true)};
}

/* -------------------------------------------------------------------------- */

static bool find_slow_part(const struct sim_cluster *cluster,
                           const struct sim_set *faulty,
                           const struct sim_set *down_nodes,
                           struct sim_wait *wait, bool at_most)
{
    const struct part parts[] = {
        part_of_disks(cluster, faulty, down_nodes, wait, at_most),
        part_of_links(cluster, wait, at_most),
        part_of_clients(cluster, at_most),
    };
    const struct part *slowest = &parts[0];
    for (size_t i = 1; i < sizeof parts / sizeof *parts; i++) {
        slowest = parts[i].us > slowest->us ? &parts[i] : slowest;
    }
    if (slowest->us < (wait->until_us - wait->from_us) / MAX_WAIT_RATIO) {
        return false;
    }
    wait->reason = slowest->reason;
    wait->nodes = slowest->nodes;
    wait->takes_us = slowest->takes_us;
    return true;
}

/* Tries the median times first, because they say more than the longest. */
bool sim_baseline_explains(const struct sim_cluster *cluster,
                           const struct sim_set *faulty,
                           const struct sim_set *down_nodes,
                           struct sim_wait *wait)
{
    return cluster->leader != SIM_NONE &&
           (find_slow_part(cluster, faulty, down_nodes, wait, false) ||
            find_slow_part(cluster, faulty, down_nodes, wait, true));
}
