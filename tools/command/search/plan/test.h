/* The state of `raftsim test` while it runs. It searches for failures. If a run
 * breaks a rule of Raft (such as "sync before replying") without harm, it is
 * attacked: repeated with more faults, to provoke a violation of safety. */
#ifndef TOOLS_TEST_H
#define TOOLS_TEST_H

#include "tools/command/search/plan/pace.h"
#include "tools/command/search/plan/schedule.h"
#include "tools/command/triage/causes/reference.h"
#include "tools/command/workers/jobs/progress.h"

#define TEST_MAX_UNSYNCED_RUNS 12u /* Most `unsynced_runs` that are kept. */

/* Value of `budget.runs` that stands for the plan's number of required runs. */
#define TEST_REQUIRED_RUNS UINT64_MAX

/* The scenario that a run uses. Its strings are borrowed for the search. */
struct test_source {
    uint32_t topic;   /* Index of its group of scenarios in test_topics. */
    size_t entry;     /* Index into the plan's `entries`; 0 for an attack. */
    const char *name; /* Name of the shipped scenario. */
    const char *file; /* Path of a changed copy that is run instead, or NULL. */
};

/* A run that passed although a node did not fsync a file's folder. */
struct test_unsynced_run {
    struct test_source source;
    uint64_t seed;
    char folder[64]; /* Path of that folder on the node's disk. */
};

struct test {
    struct run_request request; /* Options of each run, such as --node. */
    struct plan workers;        /* Settings of the worker processes. */
    struct test_budget budget;  /* Number of runs, and this machine's share. */
    uint64_t time_us;           /* Longest wall-clock duration, or 0. */
    struct option_number start; /* First seed, if --start-from gives one. */
    uint64_t stop_after;        /* Failed runs that end the search, or 0. */
    bool no_shrink, verbose;    /* Whether to skip minimizing; to say more. */
    struct report_files files;  /* Paths of the JSON and JUnit reports. */
    struct reference reference; /* What tells old failures from new ones. */
    const char *pages;          /* Folder for the HTML pages, or NULL. */
    char *index_page;           /* Path of the verdict's page in `pages`. */

    const char *program; /* Name of this command, as it was typed. */
    const struct sim_node_type *type; /* The Raft under test. */
    /* Callback that shows the first failure while a long search goes on. With
     * `may_explain`, no run is under way, so it may start workers. */
    void (*preview)(struct test *test, bool may_explain);
    bool has_previewed;      /* Whether the first failure has been shown. */
    bool has_budget;         /* Whether --time or --runs was given. */
    struct test_pace pace;   /* How fast the required runs are. */
    uint64_t floor_began_us; /* Wall clock when the first of them began. */
    uint64_t n_left_open;    /* Runs that the last comparison has left open. */
    bool has_hung;           /* A step has hung, and that may be new. */
    uint64_t largest_batch;  /* The largest of any run so far. */
    uint64_t n_steps;        /* Steps of all runs so far. */
    uint64_t probed_timeout_us; /* The shortest election timeout, or 0. */
    bool has_told_pace;         /* Whether the user knows that they are slow. */
    bool is_past_floor;         /* Whether the required runs are over. */
    struct test_plan plan;      /* The scenarios and seeds to run. */
    struct scratch scratch;     /* Temporary files. */
    struct test_broken_rule *broken_rules; /* Rules to attack. */
    size_t n_broken_rules, broken_rules_capacity;
    struct test_unsynced_run unsynced_runs[TEST_MAX_UNSYNCED_RUNS];
    /* Number of `unsynced_runs`, and of those rerun on a strict POSIX disk. */
    uint32_t n_unsynced_runs, n_unsynced_retried;
    struct progress progress; /* Counts of runs and failures so far. */
    struct progress_bar bar;  /* Progress bar; has the test's start time. */
    enum driver_end end;      /* Why runs ended; DRIVER_DONE lets it go on. */
    struct test_verdict verdict; /* The results so far. */
};

/* Makes the plan, and runs it as far as the budget allows. Returns false, after
 * printing why, if no scenario fits the user's --set (search.c). */
bool test_search(struct test *test);

/* Measures the Raft's own election timeout. Returns 0 if it obeys the one that
 * it is given, or if that cannot be found out (probe.c). */
uint64_t test_find_timeout_us(struct test *test);

/* Runs the episodes of the plan's entry, and sets the plan's `single_faults`.
 * Returns false if the test or its time has ended (single_faults.c). */
bool test_find_single_faults(struct test *test, size_t entry);

/* Retries the required scenarios that have missed their point, and records
 * those that still do (retries.c). */
void test_retry_points(struct test *test);

/* Returns the first finding of runs that broke this rule, or NULL. */
struct finding *test_finding_of_rule(const struct test *test, const char *rule);

/* Returns whether a run that broke a rule is still to be attacked. */
bool test_has_attacks(const struct test *test);

/* Returns whether a broken rule awaits attacks, and has had none yet. */
bool test_has_first_attacks(const struct test *test);

/* Returns whether that is so for the rule of this name. */
bool test_awaits_first_attacks(const struct test *test, const char *rule);

/* Runs the pending attacks (follow_up.c). */
void test_follow_up(struct test *test);

/* Repeats `unsynced_runs` on a disk with only POSIX's guarantees (posix.c). */
void test_try_posix(struct test *test);

/* Frees what the test owns, and removes its temporary folder. */
void test_clear(struct test *test);

/* --- judging.c ------------------------------------------------------------ */

struct test_tracer {
    struct tracer base;
    struct test *test;
};

struct test_tracer test_tracer_of(struct test *test);

/* Judges the finding of a single run, before it is added to the verdict. */
void test_judge(const struct test *test, struct finding *finding);

/* Makes the decision on the runs so far. Call it after adding a finding. */
void test_decide_so_far(struct test *test);

/* Returns whether that decision has the failures that --stop-after asks for. */
bool test_has_enough(const struct test *test);

/* Returns whether a failure would count for --stop-after if it were new. */
bool test_awaits_comparison(const struct test *test);

/* Makes the runs of reference_finish(), which may end the test. */
void test_finish_reference(struct test *test);

#endif
