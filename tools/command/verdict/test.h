/* `raftsim test` while it runs: it searches for failures, follows up on broken
 * rules, and then prepares the evidence of each cause. */
#ifndef TOOLS_TEST_H
#define TOOLS_TEST_H

#include "tools/command/jobs/plan.h"
#include "tools/command/jobs/progress.h"
#include "tools/command/verdict/verdict.h"

#define TEST_MAX_RELIANCES 12u

/* This run passed while a name in the folder was not synced (posix.c). */
struct test_reliance {
    uint64_t place, seed;
    char name[64], folder[64];
};

struct test {
    /* The options. */
    struct run_request request; /* with a node and a directory of failures */
    struct plan plan;           /* workers, their limits, and the shard */
    uint64_t time_us;           /* for all of it; 0: no limit */
    uint64_t runs;              /* for all shards; 0: no limit */
    struct option_number start; /* the first seed of the swarms */
    uint64_t stop_after;        /* this many runs that fail; 0: never */
    bool no_shrink, verbose;
    struct report_files files;
    const char *pages; /* a directory; NULL: none are made */

    const char *program; /* as this command was called */
    const struct sim_node_type *type;
    /* Callback that shows the first failure while a long search goes on. With
     * `explains`, no run is under way, so it may start workers. */
    void (*preview)(struct test *test, bool explains);
    bool has_budget;    /* --time or --runs was given */
    bool has_previewed; /* a cause was shown ahead of the verdict */
    char *folder;       /* where the shipped scenarios are */
    char *scratch;      /* a folder for the scenarios of attacks; or NULL */
    struct strvec scratch_files;
    struct test_broken_rule *broken_rules; /* see follow_up.c */
    size_t n_broken_rules, broken_rules_capacity;
    struct test_reliance reliances[TEST_MAX_RELIANCES];
    uint32_t n_reliances, n_reliances_tried;
    struct progress progress;
    struct progress_bar bar; /* started with the test */
    enum driver_end end;
    uint64_t n_dealt; /* runs that were divided among the shards so far */
    /* For each place, the latest runs in a row that failed a known check. */
    uint32_t repeats[2 * TEST_MAX_TOPICS * TEST_MAX_SCENARIOS];
    struct test_verdict verdict;
};

/* --- search.c ------------------------------------------------------------- */

/* Runs the probe, the floor, and rounds of the topics and the swarms. Returns
 * false, after printing why, if --set allows no test. */
bool test_search(struct test *test);

/* --- fit.c ---------------------------------------------------------------- */

/* Returns whether the settings leave a scenario valid, on a cluster of its
 * size, and with the features that it is about. */
bool test_settings_fit(const struct test *test, uint64_t place,
                       const struct test_scenario *scenario);

/* Notes in the verdict which scenarios the settings do not fit. Returns false,
 * after printing why, if that is most of them, or if a setting is refused. */
bool test_leave_out_misfits(struct test *test);
void test_note_omissions(struct test *test); /* It fills in `omitted`. */

/* Returns whether the scenario at a place before the follow-up's is run. */
bool test_can_run(const struct test *test, uint64_t place);

/* --- probe.c -------------------------------------------------------------- */

/* Returns the node's own election timeout; 0 if it follows the one that it is
 * given, or if that cannot be found out. Every machine finds the same. */
uint64_t test_find_timeout_us(struct test *test);

/* --- follow_up.c ---------------------------------------------------------- */

/* Returns whether a run that broke a rule has not been attacked yet. */
bool test_has_attacks(const struct test *test);

/* Makes these attacks. */
void test_follow_up(struct test *test);

/* Frees what this has kept, and removes the scenarios that it has written. */
void test_end_follow_ups(struct test *test);

/* --- posix.c -------------------------------------------------------------- */

/* Repeats the runs that relied on more than POSIX promises, without that. */
void test_try_posix(struct test *test);

#endif
