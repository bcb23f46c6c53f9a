#include "sim/engine/node/node_type.h"

#include <criterion/criterion.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/builtin/raft_node.h"
#include "sim/checks/safety/checker.h"
#include "sim/engine/faults/asks.h"
#include "sim/engine/run/simulation.h"
#include "sim/scenario/parsed.h"
#include "tests/support/broken_node.h"
#include "tests/support/broken_run.h"
#include "tests/support/sim_harness.h"

/* --- what is right for a table -------------------------------------------- */

static const char *problem_of(struct sim_node_type type)
{
    static char problem[SIM_NODE_TYPE_PROBLEM_SIZE];
    return sim_node_type_check(&type, problem) ? "none" : problem;
}

#define EXPECT(change, problem)                                                \
    do {                                                                       \
        struct sim_node_type type = sim_raft_node_type;                        \
        change;                                                                \
        cr_expect_str_eq(problem_of(type), problem);                           \
    } while (0)

Test(node_type, names_what_is_wrong)
{
    EXPECT((void)0, "none");
    EXPECT(type.abi = 2,
           "it was built for node interface 2, but this raftsim has 1");
    EXPECT(type.size = 112, "its function table has only 112 bytes");
    EXPECT(type.size += 8, "none"); /* of a later one, with more functions */
    EXPECT(type.create = NULL, "create() is NULL");
    EXPECT(type.step = NULL, "step() is NULL");
    EXPECT(type.destroy = NULL, "destroy() is NULL");
    EXPECT(type.inspect = NULL,
           "inspect() is NULL, but \"shows\" is not empty");
    EXPECT(type.members = NULL, "none");
    EXPECT(type.bootstrap = NULL, "bootstrap() is NULL, and it has members");
    EXPECT(type.configuration = NULL,
           "configuration() is NULL, and it has members");
    EXPECT(type.snapshot_configuration = NULL,
           "snapshot_configuration() is NULL, and it has snapshots");
    EXPECT(type.classify = NULL, "none");
    EXPECT(type.describe = NULL, "none");
    EXPECT((type.inspect = NULL, type.shows = 0), "none");
    EXPECT((type.members = NULL, type.bootstrap = NULL,
            type.configuration = NULL, type.features = 0),
           "none");
    static const char *const bad[] = {NULL,
                                      "",
                                      "-a",
                                      "a b",
                                      "a/b",
                                      "a\n",
                                      "thirty-three-letters-are-too-many"};
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        EXPECT(type.name = bad[i],
               "its name is invalid: use letters, digits, '-' and "
               "'.', at most 32");
    }
}

/* Each size that a release had is among these. */
Test(node_type, nothing_reads_past_a_short_table)
{
    static const char text[] = "{'duration': '1s'}";
    struct sim_scenario *scenario = harness_parse(text, 1);
    size_t page = (size_t)sysconf(_SC_PAGESIZE);
    char *pages = aligned_alloc(page, 2 * page);
    cr_assert_eq(mprotect(pages + page, page, PROT_NONE), 0);

    struct sim_node_type whole = sim_raft_node_type;
    for (whole.size = offsetof(struct sim_node_type, reason);
         whole.size <= sizeof whole; whole.size += sizeof(void *)) {
        char problem[SIM_NODE_TYPE_PROBLEM_SIZE];
        const struct harness_options options = {
            .type = memcpy(pages + page - whole.size, &whole, whole.size)};
        cr_expect(sim_node_type_check(options.type, problem));
        cr_expect_eq(sim_scenario_lacks(scenario, options.type), 0);
        cr_expect_eq(harness_run(text, 1, &options).verdict,
                     SIM_VERDICT_AS_EXPECTED);
    }

    mprotect(pages + page, page, PROT_READ | PROT_WRITE);
    free(pages);
    sim_scenario_free(scenario);
}

/* --- nodes that show little ----------------------------------------------- */

#define BUSY(whom)                                                             \
    BROKEN_BUSY ", 'snapshots': {'every': 50}, 'faults': ["                    \
                "{'at': '1s', 'crash': '" whom "', 'for': '300ms'},"           \
                "{'at': '2s', 'isolate': '" whom "', 'for': '300ms'}]"

static struct sim_run_result run_shy(struct sim_node_type type, uint64_t seed)
{
    bool knows = sim_property_hidden(SIM_ELECTION_SAFETY, &type) == NULL;
    struct sim_run_result result = broken_run(
        knows ? BUSY("leader") : BUSY("a node"), "none", &type, seed);
    cr_assert_eq(result.verdict, SIM_VERDICT_AS_EXPECTED, "seed %d: %s %s %s",
                 (int)seed, result.contract, result.violation.text,
                 result.unmet[0].text);
    for (int i = 0; i < SIM_PROPERTY_COUNT; i++) {
        const char *hidden = sim_property_hidden((enum sim_property)i, &type);
        cr_expect(hidden == NULL || result.evaluated[i] == 0, "%s: %s",
                  sim_property_name((enum sim_property)i), hidden);
    }
    return result;
}

/* Whatever is not shown, is concluded so that nothing sound is blamed. */
Test(node_type, a_sound_node_may_show_anything)
{
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct sim_node_type type = sim_raft_node_type;
        struct sim_run_result all = run_shy(type, seed);
        for (uint32_t part = 1; part <= SIM_SHOWS_ALL; part <<= 1) {
            type.shows = SIM_SHOWS_ALL & ~part;
            run_shy(type, seed);
            type.shows = part;
            run_shy(type, seed);
        }
        type.shows = 0;
        struct sim_run_result none = run_shy(type, seed);
        cr_expect_eq(none.steps, all.steps);
        cr_expect_eq(none.elections, all.elections);
        cr_expect_eq(none.highest_term, all.highest_term);
        cr_expect_eq(none.commits, all.commits);
        cr_expect_gt(none.evaluated[SIM_ELECTION_SAFETY], 0);
        cr_expect_gt(none.evaluated[SIM_LEADER_COMPLETENESS], 0);
        cr_expect_gt(none.evaluated[SIM_COMMITTED_ON_QUORUM], 0);
        cr_expect_gt(none.evaluated[SIM_DURABLE_BEFORE_ACKNOWLEDGED], 0);
        cr_expect_gt(none.evaluated[SIM_CONFIGURATION_MATCHES_LOG], 0);
        cr_expect_eq(none.evaluated[SIM_MONOTONIC_COMMIT], 0);
    }
}

static void inspect_role(const struct sim_node *node, struct sim_view *view)
{
    struct sim_view all;
    sim_raft_node_type.inspect(node, &all);
    *view = (struct sim_view){.role = all.role, .leader = all.leader};
}

/* Whatever else inspect() writes is not looked at. */
Test(node_type, only_what_a_node_says_it_shows_is_read)
{
    for (uint64_t seed = 1; seed <= 5; seed++) {
        struct sim_node_type type = sim_raft_node_type;
        type.shows = SIM_SHOWS_ROLE | SIM_SHOWS_LEADER;
        struct sim_run_result all = run_shy(type, seed);
        type.inspect = inspect_role;
        struct sim_run_result little = run_shy(type, seed);
        cr_expect_eq(little.hash, all.hash);
        cr_expect_eq(little.commits, all.commits);
    }
}

/* Whose hard state is durable when the step is over: its other writes are as
 * slow as ever. */
Test(node_type, a_hard_state_may_be_durable_at_once)
{
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct sim_node_type type = sim_raft_node_type;
        struct sim_run_result late = run_shy(type, seed);
        type.assumes = SIM_ASSUMES_HARD_STATE_AT_ONCE | SIM_ASSUMES_FIFO;
        struct sim_run_result soon = run_shy(type, seed);
        cr_expect_gt(soon.evaluated[SIM_ONE_VOTE_PER_TERM], 0);
        cr_expect_gt(soon.evaluated[SIM_DURABLE_BEFORE_ACKNOWLEDGED], 0);
        cr_expect_neq(soon.hash, late.hash);
    }
}

/* Not who leads, and not what messages say. */
Test(node_type, a_sound_node_may_show_nothing)
{
    struct sim_node_type type = sim_raft_node_type;
    type.shows = 0;
    type.inspect = NULL;
    type.classify = NULL;
    type.describe = NULL;
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct sim_run_result result = run_shy(type, seed);
        cr_expect_gt(result.commits, 100);
        cr_expect_gt(result.evaluated[SIM_PROGRESS], 0);
        cr_expect_gt(result.evaluated[SIM_STATE_MACHINE_SAFETY], 0);
        cr_expect_gt(result.evaluated[SIM_LOG_MATCHING], 0);
        cr_expect_gt(result.evaluated[SIM_COMMITTED_ON_QUORUM], 0);
        cr_expect_eq(result.evaluated[SIM_ELECTION_SAFETY], 0);
    }
}
