/* The result of `raftsim test`, or of its shards together: the runs of each
 * topic, and a finding for each check that failed. All that is printed or
 * written is made from it.
 *
 * It depends neither on the order of the runs nor on time, so the same runs
 * give the same verdict, in one test or in shards that were merged. Only the
 * attacks differ, because each shard makes its own.
 *
 * A pass needs the whole floor (topics.h), and a follow-up of each deviation.
 */
#ifndef TOOLS_TEST_VERDICT_H
#define TOOLS_TEST_VERDICT_H

#include <stdio.h>

#include "tools/command/cli/terminal.h"
#include "tools/command/diagnosis/diagnosis.h"
#include "tools/command/failure/failed_run.h"
#include "tools/command/jobs/shards.h"
#include "tools/command/program/lines.h"
#include "tools/command/report/field_rows.h"
#include "tools/command/report/files.h"
#include "tools/command/report/property_counts.h"
#include "tools/command/report/run_counts.h"
#include "tools/command/report/scope.h"
#include "tools/command/verdict/pairs.h"
#include "tools/command/verdict/topics.h"

/* The results are ordered from harmless to worst. */
enum test_result {
    TEST_NOT_TESTED,
    TEST_PASSED,
    TEST_ALLOWED,  /* All findings of the topic are waived. */
    TEST_DEVIATES, /* A rule was broken, and no harm followed. */
    /* A flood of messages ended a run, and is not proved to be a stall. */
    TEST_UNDECIDED,
    /* The node died, hung or broke the contract, or a run did not repeat. */
    TEST_BROKEN,
    TEST_DISOBEYS, /* A setting was not obeyed. */
    TEST_STALLS,
    TEST_UNSAFE,
    TEST_RESULTS,
};

enum test_property_result {
    TEST_NOT_EVALUATED,
    TEST_HELD,
    TEST_HELD_PARTLY, /* In some runs, raftsim stood in for the node. */
    TEST_VIOLATED,    /* This includes a violation that --allow waives. */
    TEST_PROPERTY_RESULTS,
};

struct test_shrinking {
    uint64_t steps_before, steps; /* Zero if shrinking gave no result. */
    /* A limit or an interrupt ended it, or kept it from beginning. */
    bool is_out_of_time;
};

/* An example is the run that stands for a finding: the shortest one of the
 * easiest scenario. It owns its texts, which are NULL if they are unknown. */
struct test_example {
    struct failed_run run;
    uint32_t topic;
    uint64_t position; /* Rank of its scenario; the lower is the easier. */
    char *scenario;
    char *text;          /* This sentence says what failed. */
    char *faults;        /* This line names the faults of a composed run. */
    char *rule;          /* A violation of this rule led to the failure. */
    char *shrunk, *page; /* These are paths. */
    struct diagnosis diagnosis;
    struct test_shrinking shrinking;
    /* If an attack made the scenario, this is its path. It is not owned, and is
     * in no report. */
    const char *file;
    bool is_on_new_cluster; /* It is an attack that has a shipped scenario. */
};

/* A follow-up is the series of attacks on a deviation (attacks.h). */
struct test_follow_up {
    uint64_t runs;
    bool is_over; /* All attacks were made, or one did harm. */
    char *harm;   /* That attack failed this check. It is owned, or NULL. */
};

struct test_finding {
    struct failure id;
    /* The runs of a violation broke this safety rule first. It may be empty. */
    char first_rule[FAILURE_WHAT_SIZE];
    enum test_result result;
    bool is_allowed;
    uint64_t runs[TEST_MAX_TOPICS];
    struct test_example example;
    struct test_follow_up follow_up;
    size_t cause; /* The first finding with the same cause has this index. */
};

/* Why the plan leaves a scenario out. A topic that loses all of its scenarios
 * reports the one of their reasons that comes last here. */
enum test_omission {
    TEST_NOT_OMITTED,
    OMITTED_FOR_COMPOSED,     /* Composed runs replace it. */
    OMITTED_FOR_SHOWN_STATE,  /* It is for nodes that hide their state. */
    OMITTED_FOR_HIDDEN_STATE, /* The node hides state that it needs. */
    OMITTED_FOR_WIPES,        /* The node must not lose its disk. */
    OMITTED_FOR_VALUE_SIZE,
    OMITTED_FOR_FEATURE,
    OMITTED_FOR_OWN_LEASES, /* No scenario can switch the node's leases. */
    OMITTED_FOR_CLUSTER_SIZE,
    OMITTED_FOR_UPGRADE, /* The node has not opted into this, or the next. */
    OMITTED_FOR_CORRUPTION,
    OMITTED_FOR_SET,
    TEST_OMISSIONS
};

struct test_omitted {
    uint32_t topic;
    struct sim_phrase scenario;
    enum test_omission reason;
};

/* A verdict that is all zero is empty. */
struct test_verdict {
    char *node;
    struct strvec substituted;    /* implementation.h explains this list. */
    struct strvec guesses;        /* The same for this one. */
    struct strvec set;            /* These are the values of --set. */
    struct strvec left_out;       /* --set does not fit these scenarios. */
    struct test_omitted *omitted; /* Each scenario that is not run. */
    size_t n_omitted, omitted_capacity;
    /* For each topic, why none of its scenarios is run, if that is so. */
    enum test_omission skipped[TEST_MAX_TOPICS];
    struct scope scope;
    /* Topics need these SIM_FEATURE_..., which the node lacks. */
    uint32_t lacks;
    uint32_t unchecked; /* Each property that the node hides has a bit. */
    /* All times were scaled to this timeout, unless it is 0. */
    uint64_t election_timeout_us;
    bool cuts_commands; /* Its glue cuts large values, so it gets none. */
    bool limits_values; /* It states a limit below the size of large values. */
    bool rules;         /* A deviation fails the test. */
    /* This is a hash of the options that shards must share. */
    uint64_t settings;
    struct shards shards;
    /* `merge` did not get all shards. No report has this. */
    bool is_missing_shards;
    bool is_cut_short; /* An interrupt or an error ended the test. */
    bool has_error;    /* An error did. */
    uint64_t runs[TEST_MAX_TOPICS];
    struct property_counts
        properties; /* Sums over the runs, without attacks. */
    uint64_t counts[RUN_COUNTS][TEST_MAX_TOPICS];
    /* The floor has these runs in all shards together. Older reports have none.
     */
    uint64_t required[TEST_MAX_TOPICS];
    uint64_t required_made; /* The present shards made so many of them. */
    uint64_t digest;        /* This is the sum of a hash of each run. */
    struct lines lines;     /* Attacks do not count for them. */
    struct test_pairs pairs;
    /* test_verdict_sort() puts the worst first. */
    struct test_finding *findings;
    size_t n_findings, capacity;
};

/* Each result has a name in reports, and a word and a style on the screen. */
extern const struct test_label {
    const char *name, *word;
    enum terminal_style style;
} test_labels[TEST_RESULTS], test_property_labels[TEST_PROPERTY_RESULTS];

/* Returns what a failure says of a Raft. */
enum test_result test_result_of(const struct failure *failure);

void test_verdict_omit(struct test_verdict *verdict, uint32_t topic,
                       const char *scenario, enum test_omission reason);

/* Takes over a finding. If there is one like it already, they are joined. */
void test_verdict_add(struct test_verdict *verdict,
                      struct test_finding finding);

/* Sorts the findings: worst first, and allowed ones last. It then groups them
 * by their causes. */
void test_verdict_sort(struct test_verdict *verdict);

/* Sets the `cause` of each finding. Call it again when their examples have been
 * explained (causes.c). */
void test_find_causes(struct test_verdict *verdict);

/* Adds the shards of `other`, which was read from `path`, and empties it of its
 * findings. Returns false, after printing why, if they do not belong
 * together. */
bool test_verdict_merge(struct test_verdict *verdict,
                        struct test_verdict *other, const char *path);

void test_verdict_clear(struct test_verdict *verdict);

/* --- questions ------------------------------------------------------------ */

/* Returns whether a scenario of the topic was left out for this reason. */
bool test_omits(const struct test_verdict *verdict, uint32_t topic,
                enum test_omission reason);

bool test_finding_fails(const struct test_verdict *verdict,
                        const struct test_finding *finding);

/* Returns the first finding with the same cause as this one, which may be
 * itself. */
const struct test_finding *test_cause_of(const struct test_verdict *verdict,
                                         const struct test_finding *finding);

/* Returns whether the finding is the first with its cause, and stands for it.
 */
static inline bool test_is_cause(const struct test_verdict *verdict,
                                 const struct test_finding *finding)
{
    return test_cause_of(verdict, finding) == finding;
}

/* Returns whether both failed the same check, with the same kind of stall. */
bool test_is_same_harm(const struct test_finding *a,
                       const struct test_finding *b);

/* Returns the runs with the finding that count against a topic: see `owns`. */
uint64_t test_finding_runs(const struct test_finding *finding, uint32_t topic);

/* Returns a topic's runs that failed for this cause; 0 if it is not one. */
uint64_t test_cause_runs(const struct test_verdict *verdict,
                         const struct test_finding *cause, uint32_t topic);

enum test_result test_topic_result(const struct test_verdict *verdict,
                                   uint32_t topic);

enum test_property_result
test_property_result(const struct test_verdict *verdict, uint32_t property);

/* Returns the sum of a number for each topic. */
uint64_t test_sum(const uint64_t runs[TEST_MAX_TOPICS]);

/* Returns how many runs were made, without those of follow-ups. */
uint64_t test_verdict_runs(const struct test_verdict *verdict);

/* Returns how many of the first `runs` runs of a test go to a shard, counted
 * from 1. */
uint64_t test_shard_runs(uint64_t runs, uint32_t shard, uint32_t shards);

/* Returns how many runs of the floor belong to the shards that are present. */
uint64_t test_required_of_shards(const struct test_verdict *verdict);

/* Returns whether it is a deviation with attacks still to be made. One that is
 * waived has them if its runs broke another rule as well. */
bool test_awaits_follow_up(const struct test_finding *finding);

/* Returns how many causes there are for which the test fails. */
size_t test_verdict_failures(const struct test_verdict *verdict);

/* The reason why a test in which nothing failed is not a pass. */
enum test_undecided_reason {
    TEST_DECIDED, /* The test has passed or failed. */
    TEST_CUT_SHORT,
    TEST_SHARDS_MISSING,
    TEST_OLD_REPORT, /* The report is older than the floor. */
    TEST_REQUIRED_UNFINISHED,
    TEST_FOLLOW_UP_UNFINISHED,
    TEST_RUN_UNDECIDED,
    TEST_SERVED_TOO_LATE, /* Most runs served no write in time to count. */
    TEST_EMPTY_SHARD,
};

enum test_undecided_reason
test_why_undecided(const struct test_verdict *verdict);
bool test_verdict_is_undecided(const struct test_verdict *verdict);

enum exit_code test_verdict_exit_code(const struct test_verdict *verdict);

/* --- the report (json.c) -------------------------------------------------- */

/* Returns the report, to be freed. */
char *test_verdict_json(const struct test_verdict *verdict);

/* These rows describe the structs above. The line of 'shrink --json' has the
 * members of a shrinking too. */
extern const struct field test_verdict_fields[], test_shrinking_fields[],
    test_follow_up_fields[];

/* This is the misfit of reports that are about different implementations. */
extern const char test_other_node[];

/* Reads the text of the file at `path`. Returns false, after printing why, if
 * it is not such a report. The caller clears the verdict in both cases. */
bool test_verdict_parse(struct test_verdict *verdict, const char *path,
                        const char *text, size_t size);

#endif
