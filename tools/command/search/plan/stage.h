/* A stage is a set of runs that `raftsim test` gives to its worker processes
 * together, and that the time limit may cut short. Outcomes come in the same
 * order for any number of workers. */
#ifndef TOOLS_TEST_STAGE_H
#define TOOLS_TEST_STAGE_H

#include "tools/command/search/plan/test.h"

/* A stage. A callback that needs more context embeds it as the first member. */
struct test_stage {
    struct plan plan; /* The workers and their limits. */
    struct test *test;
    /* Whether a pass needs it. While nothing has failed, it then gets all of
     * --time, and without a budget as much as it needs. */
    bool is_required;
    bool has_cut_batch; /* Whether a hang or the end has cut a batch short. */
    bool is_late;       /* Whether the time limit has ended it. */
    /* Callback for each outcome, which returns false to end the stage. The
     * default counts the run in the verdict. */
    bool (*take)(struct test_stage *self, const struct test_source *source,
                 const struct outcome *outcome);

    struct plan_item *items; /* Each is one scenario with a range of seeds. */
    struct test_source *sources; /* The scenario of each item. */
    size_t items_capacity, sources_capacity;
    /* Whether stopping and resuming keeps the runs' order: one seed an item. */
    bool can_pause;
    bool attacks_at_once; /* It pauses for the first attacks on each rule. */
};

/* Returns a stage without runs. Its runs are not divided among machines. */
struct test_stage test_stage_new(struct test *test, bool is_required);

/* Adds runs with `count` seeds, at least one, from `first` up to at most
 * UINT64_MAX. The returned item is valid until the next call. */
struct plan_item *test_stage_add(struct test_stage *stage,
                                 struct test_source source, uint64_t first,
                                 uint64_t count);

/* Runs the stage, unless the test or its time has ended, and frees it. Returns
 * false if the time ran out or the whole test has to end. */
bool test_stage_run(struct test_stage *stage);

/* Returns the item that runs a scenario, without its seeds. The path is to be
 * freed. */
struct plan_item test_item(const struct test *test,
                           const struct test_source *source);

/* Counts a run in the verdict, with its failure if it has one. */
void test_take_run(struct test *test, const struct test_source *source,
                   const struct outcome *outcome);

/* Notes a broken rule, so that it is attacked later. The verdict must already
 * have its finding. */
void test_note_broken_rule(struct test *test, const struct test_source *source,
                           const struct failed_run *run);

/* Notes a run that passed although a node did not fsync a folder. The run is
 * later repeated on a disk that keeps only what POSIX guarantees. */
void test_note_unsynced(struct test *test, const struct test_source *source,
                        const struct outcome *outcome);

/* Notes whether a run has done what the plan's entry `index` is for. */
void test_note_point(struct test *test, size_t index,
                     const struct outcome *outcome);

/* Returns a scenario's text for this seed, adapted to the Raft under test, to
 * be freed; NULL after printing why not. `with_set` applies --set as well. */
char *test_read_adapted(const struct test *test,
                        const struct test_source *source, uint64_t seed,
                        bool with_set);

/* Returns the test's remaining wall-clock time; UINT64_MAX without a limit. */
uint64_t test_left_us(const struct test *test);

/* Returns the wall-clock time to keep for saving, explaining and shrinking the
 * failures so far, and with `for_follow_ups` also for their pending attacks. */
uint64_t test_reserve_us(const struct test *test, bool for_follow_ups);

#endif
