/* A stage of `raftsim test`: some runs, and when the time ends them. Each is a
 * plan (jobs/plan.h), so outcomes come in the same order for any number
 * of workers. */
#ifndef TOOLS_TEST_STAGE_H
#define TOOLS_TEST_STAGE_H

#include "tools/command/verdict/test.h"

/* A source says where the runs of an item come from. */
struct test_source {
    uint64_t place;   /* topics.h explains places. */
    const char *name; /* The scenario has this name. */
    /* An attack wrote this file. It is NULL for a shipped scenario. */
    const char *file;
};

/* A caller that needs more context makes this the first member of its struct.
 */
struct test_stage {
    struct plan plan;
    struct test *test;
    /* No pass is given without it. While nothing has failed, it gets all of
     * --time, and without a budget as much as it needs. */
    bool is_required;
    bool is_late; /* The time limit has ended the stage. */
    /* This callback gets each outcome, and returns false to end the stage. If
     * it is NULL, test_take_run() gets them. */
    bool (*take)(struct test_stage *self, const struct test_source *source,
                 const struct outcome *outcome);

    struct plan_item *items;
    /* Each item has a source, whose texts belong to the caller. */
    struct test_source *sources;
    /* Each item's seeds, counted from its first, that were run or passed over.
     */
    uint64_t *n_seeds_done;
    size_t items_capacity, sources_capacity;
    /* Each item has one seed, so a pause does not change their order. */
    bool keeps_order;
    bool is_paused; /* The stage was stopped to show the first cause. */
};

/* Returns a stage without runs. All of its runs are made by this shard. */
struct test_stage test_stage_new(struct test *test, bool is_required);

/* Adds `count` seeds from `first` on, as far as there are seeds; at least one.
 * The item is valid until the next call. */
struct plan_item *test_stage_add(struct test_stage *stage,
                                 struct test_source source, uint64_t first,
                                 uint64_t count);

/* Runs the stage, unless the test or its time has ended, and frees it. Returns
 * whether it came to its own end. */
bool test_stage_run(struct test_stage *stage);

/* Returns the item that runs a scenario, without its seeds. The path is to be
 * freed. */
struct plan_item test_item(const struct test *test,
                           const struct test_source *source);

/* Counts a run in the verdict, with its failure if it has one. */
void test_take_run(struct test *test, const struct test_source *source,
                   const struct outcome *outcome);

/* Returns whether a scenario only repeats known failures, so that a budget of
 * time is better spent on the others. */
bool test_is_worn_out(const struct test *test, uint64_t place);

/* Notes the rules that a run has broken, for test_follow_up(). Its failure is a
 * deviation, and is in the verdict. */
void test_note_broken_rules(struct test *test, const struct test_source *source,
                            const struct outcome *outcome);

/* Notes a run that passed while it relied on names that POSIX does not keep. */
void test_note_reliance(struct test *test, const struct test_source *source,
                        const struct outcome *outcome);

/* Returns the text of a scenario as the test runs it with this seed, to be
 * freed; NULL after printing why not. */
char *test_read_adapted(const struct test *test,
                        const struct test_source *source, uint64_t seed,
                        bool with_set);

/* Returns a folder that lives as long as the test; NULL, after printing why, if
 * it cannot be made. Each file in it has to be in `scratch_files`. */
const char *test_scratch_folder(struct test *test);

/* Returns the path of a new file with this text, which lives as long as the
 * test; NULL, after printing why, if it cannot be written. */
const char *test_write_scratch(struct test *test, const char *name,
                               const char *text);

/* Returns what is left of the test's time by the wall clock; UINT64_MAX without
 * a limit. */
uint64_t test_left_us(const struct test *test);

/* Returns how much of the time is kept for following up on the findings so far,
 * and for their evidence. */
uint64_t test_reserve_us(const struct test *test);

#endif
