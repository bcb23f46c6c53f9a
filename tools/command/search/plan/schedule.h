/* Turns the plan and budget of `raftsim test` into the runs of one shard (one
 * machine's share). The runs that a pass requires come first, then rounds. In
 * a round, each scenario whose turn it is runs one batch of further seeds. Runs
 * go to the shards round-robin. */
#ifndef TOOLS_TEST_SCHEDULE_H
#define TOOLS_TEST_SCHEDULE_H

#include "tools/command/search/plan/plan.h"
#include "tools/command/workers/jobs/plan.h"

struct test_budget {
    uint64_t runs;          /* Most runs of all shards together; 0: no limit. */
    uint64_t first_seed;    /* Seed at which the rounds begin; 1 by default. */
    uint32_t shard, shards; /* This shard, counted from 1, and their number. */
};

/* Consecutive seeds of one scenario. */
struct test_slice {
    size_t entry; /* Index of the scenario in the plan's `entries`. */
    uint64_t first_seed, n_seeds;
    uint32_t batch_size;     /* Number of seeds in one batch. */
    struct plan_turns turns; /* Rounds in which it has a turn. */
};

struct test_schedule {
    struct test_slice *slices; /* The caller frees them. */
    size_t count, capacity;
    /* The --runs that tries every ordered pair of fault kinds; 0 if none. */
    uint64_t runs_for_pairs;
};

/* Returns the required runs in their order, one seed in each slice. */
struct test_schedule test_schedule_required(const struct test_plan *plan,
                                            struct test_budget budget);

/* Returns the runs after the required ones; a slice may be empty. Without a
 * limit on runs, each shard gets all slices, and skips the others' batches. */
struct test_schedule test_schedule_rounds(const struct test_plan *plan,
                                          struct test_budget budget);

/* Returns whether a scenario only repeats known failures, so that a budget of
 * time is better spent on the others. */
bool test_only_repeats(const struct test_entry *entry,
                       struct test_budget budget);

#endif
