/* Tests the detection of livelocks: how many messages and bytes a lagging node
 * may receive without making progress. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <string.h>

#include "sim/checks/liveness/livelock.h"

#define MS UINT64_C(1000)
#define MIB (UINT64_C(1) << 20)

/* Node 3 lacks the log of the others, which has 32 commands of 40 KiB. */
struct stalled {
    struct sim_scenario scenario;
    struct sim_machine machines[4];
    struct sim_cluster cluster;
    struct sim_livelock livelock;
    struct sim_laggard laggard, nodes[4];
};

/* Initializes `s`, and lets the detector take its first look at it. */
static void stall(struct stalled *s)
{
    memset(s, 0, sizeof *s);
    s->scenario.duration_us = 1000 * MS;
    s->scenario.raft.election_timeout_min_us = 150 * MS;
    s->scenario.raft.heartbeat_interval_us = 50 * MS;
    s->scenario.expect.progress_within_us = 60000 * MS;
    s->machines[1].view.last.index = s->machines[2].view.last.index = 32;
    s->cluster.scenario = &s->scenario;
    s->cluster.machines = s->machines;
    s->cluster.n = 3;
    s->cluster.now_us = 1000 * MS;
    s->cluster.counts.request_bytes = 32 * UINT64_C(40960);
    s->cluster.counts.longest_wait_us = 300 * MS;
    s->livelock = sim_livelock_begin(&s->cluster);
    sim_laggard_look(&s->laggard, 3, &s->livelock, &s->cluster);
    sim_livelock_exhausts(s->nodes, &s->cluster, false);
}

/* Lets node 3 receive this many messages and MiB within `ms` milliseconds, and
 * returns the kind of livelock that is then detected. */
static enum sim_livelock_kind receive(struct stalled *s, uint64_t ms,
                                      uint64_t messages, uint64_t mib)
{
    s->cluster.now_us += ms * MS;
    s->machines[3].messages_received += messages;
    s->machines[3].bytes_received += mib * MIB;
    return sim_laggard_look(&s->laggard, 3, &s->livelock, &s->cluster);
}

Test(livelock, a_flood_has_to_outlast_a_wasteful_raft)
{
    static const struct {
        uint64_t ms, messages, mib;
        enum sim_livelock_kind kind;
    } rows[] = {
        {5000, 100, 140, SIM_LIVELOCK_OF_BYTES},
        {50000, 100, 100, SIM_LIVELOCK_NONE}, /* It goes back slowly. */
        {3000, 100, 5000, SIM_LIVELOCK_NONE}, /* It repeats each round. */
        {4000, 2000, 0, SIM_LIVELOCK_OF_MESSAGES},
        {3000, 50000, 0, SIM_LIVELOCK_NONE},
        {50000, 1500, 0, SIM_LIVELOCK_NONE},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct stalled s;
        stall(&s);
        cr_expect_eq(receive(&s, rows[i].ms, rows[i].messages, rows[i].mib),
                     rows[i].kind, "row %zu", i);
    }
}

Test(livelock, only_the_laggard_can_end_its_flood)
{
    struct stalled s;
    stall(&s);
    s.machines[1].view.commit_index++;
    cr_expect_eq(receive(&s, 5000, 100, 140), SIM_LIVELOCK_OF_BYTES);
    s.machines[3].view.last.index++;
    cr_expect_eq(receive(&s, 5000, 100, 140), SIM_LIVELOCK_NONE);
}

Test(livelock, a_larger_log_or_a_longer_sleep_allows_more)
{
    struct stalled s;
    stall(&s);
    s.cluster.counts.request_bytes *= 10;
    cr_expect_eq(receive(&s, 5000, 100, 1000), SIM_LIVELOCK_NONE);
    cr_expect_not(sim_livelock_exhausts(s.nodes, &s.cluster, false));
    stall(&s);
    s.cluster.counts.longest_wait_us = 15000 * MS;
    cr_expect_eq(receive(&s, 20000, 5000, 500), SIM_LIVELOCK_NONE);
}

Test(livelock, traffic_without_an_advance_is_bounded)
{
    static const struct {
        uint64_t ms, messages, mib, within_us, entries;
        bool exhausts;
    } rows[] = {
        {100, 100, 750, 60000 * MS, 0, true},
        {100, 200000, 0, 60000 * MS, 0, true},
        {100, 100, 600, 1000 * MS, 0, false},
        {100, 100, 750, 120000 * MS, 0, false},
        {100, 200000, 750, 60000 * MS, 1, false},
        {100, 200000, 750, SIM_UNLIMITED, 0, false},
        {3600000, 1000000, 0, 60000 * MS, 0,
         false}, /* It is idle for an hour. */
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct stalled s;
        stall(&s);
        s.scenario.expect.progress_within_us = rows[i].within_us;
        s.machines[3].view.last.index = rows[i].entries;
        receive(&s, rows[i].ms, rows[i].messages, rows[i].mib);
        cr_expect_eq(sim_livelock_exhausts(s.nodes, &s.cluster, false),
                     rows[i].exhausts, "row %zu", i);
    }
}

Test(livelock, a_node_that_is_not_behind_counts_only_in_a_wait_without_answers)
{
    for (int row = 0; row < 3; row++) {
        bool waits = row > 0;
        bool answers = row > 1;
        struct stalled s;
        stall(&s);
        s.machines[1].messages_received += 1000000;
        s.cluster.counts.reads += answers;
        cr_expect_eq(sim_livelock_exhausts(s.nodes, &s.cluster, waits),
                     waits && !answers, "row %d", row);
    }
}
