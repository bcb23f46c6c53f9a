/* The result of `raftsim test`, or of its shards together: the runs of each
 * topic (a group of scenarios), and a finding for each check that failed. All
 * output is made from it. A shard is one machine's share of the runs.
 *
 * It depends neither on the order of the runs nor on time, so the same runs
 * give the same verdict, in one test or in shards that were merged. Only the
 * attacks differ, because each shard makes its own.
 *
 * A deviation is a broken rule of Raft, such as "sync before replying", that
 * did no harm in its run. It fails the test unless it is excused. An attack
 * adds faults to provoke its harm. A pass needs the required runs (a set number
 * of seeds of each scenario), and attacks on each excused deviation. A composed
 * run has a scenario generated from its seed. */
#ifndef TOOLS_TEST_VERDICT_H
#define TOOLS_TEST_VERDICT_H

#include "tools/command/host/program/lines.h"
#include "tools/command/report/fields/field_rows.h"
#include "tools/command/report/files.h"
#include "tools/command/report/property_counts.h"
#include "tools/command/report/run_counts.h"
#include "tools/command/report/scope.h"
#include "tools/command/search/plan/pairs.h"
#include "tools/command/search/plan/topics.h"
#include "tools/command/triage/causes/decision.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/workers/jobs/shards.h"

/* The result for one `property`: a guarantee of Raft (an enum sim_property). */
enum test_property_result {
    TEST_NOT_EVALUATED,
    TEST_HELD,
    TEST_HELD_PARTLY, /* It held, but raftsim itself ensured a part of it. */
    TEST_VIOLATED,    /* Even if --allow waives the violation. */
    TEST_PROPERTY_RESULTS, /* The number of results. */
};

/* Why the plan leaves a scenario out. A topic that loses all of its scenarios
 * reports the one of their reasons that comes last here. */
enum test_omission {
    TEST_NOT_OMITTED,
    OMITTED_FOR_COMPOSED,     /* Composed or quiet runs replace it. */
    OMITTED_FOR_SHOWN_STATE,  /* It is for nodes that hide their state. */
    OMITTED_FOR_HIDDEN_STATE, /* The node hides state that it needs. */
    OMITTED_FOR_WIPES,        /* The node must not lose its disk. */
    OMITTED_FOR_VALUE_SIZE,   /* The node cannot take its large values. */
    OMITTED_FOR_FEATURE,      /* The node lacks a feature that it needs. */
    OMITTED_FOR_OWN_LEASES,   /* It cannot control the node's lease reads. */
    OMITTED_FOR_CLUSTER_SIZE, /* The Raft cannot run with that many nodes. */
    OMITTED_FOR_CALLS,        /* No adapter lets such calls fail. */
    OMITTED_FOR_ANY_NODE,     /* Only a leader may get requests. */
    OMITTED_FOR_UPGRADE,      /* The node has no version to upgrade to. */
    OMITTED_FOR_CORRUPTION,   /* The node does not detect corruption. */
    OMITTED_FOR_BASELINE,     /* The baseline is older than it. */
    OMITTED_FOR_SET,          /* --set does not fit it. */
    TEST_OMISSIONS            /* The number of values above. */
};

struct test_omitted {
    uint32_t topic;
    struct sim_phrase scenario; /* Name of the scenario that is left out. */
    enum test_omission reason;
};

/* A verdict that is all zero is empty. */
struct test_verdict {
    char *node;                  /* The Raft under test (--node). */
    uint64_t build;              /* Its build_name(), or 0 if unknown. */
    struct strvec substituted;   /* Stand-in libraries in its build. */
    struct strvec guesses;       /* What raftsim assumed about the node. */
    struct strvec set;           /* KEY=VALUE overrides (--set). */
    struct strvec unchecked_set; /* Expectations in `set` that a run skipped. */
    /* JSON pointers of those that no run so far has evaluated. */
    struct strvec unevaluated_set;
    bool has_whole_run;     /* A run with `set` has reached its end. */
    struct strvec left_out; /* Names of scenarios that `set` cannot fit. */
    /* Required scenarios of which no run has reached the point; and, while
     * shards are missing, those of which one has. */
    struct strvec missed_points, reached_points;
    struct test_omitted *omitted; /* Each scenario that is not run. */
    size_t n_omitted, omitted_capacity;
    /* For each topic, why none of its scenarios is run, if that is so. */
    enum test_omission skipped[TEST_MAX_TOPICS];
    struct scope scope; /* What no run can test with this node. */
    uint32_t lacks; /* SIM_FEATURE_... bits that topics need, but it lacks. */
    uint32_t unchecked; /* Bit mask of the properties that cannot be checked. */
    /* The Raft's own timeout, if scenarios' times were scaled to it; or 0. */
    uint64_t election_timeout_us;
    uint64_t
        log_relations; /* Those reached: see sim/checks/coverage/relations.h. */
    bool cuts_commands;     /* Whether its adapter truncates large values. */
    bool limits_values;     /* Whether it declares a size limit under 40 KiB. */
    bool rules;             /* Only for reports: a broken rule fails. */
    uint64_t settings;      /* Hash of the options that shards must share. */
    struct shards shards;   /* The shards that it covers. */
    bool is_missing_shards; /* Whether `merge` lacks some. Not in reports. */
    bool is_cut_short; /* Whether an interrupt or an error ended the test. */
    bool has_error;    /* Whether that was an error, such as a bad file. */
    enum exit_code error_code; /* The command's for that. Not in reports. */
    /* Why nothing worked in the first run, which had no faults; or NULL. */
    char *idle_start;
    uint64_t runs[TEST_MAX_TOPICS];    /* Runs made, by topic. */
    struct property_counts properties; /* Checks per property; no attacks. */
    /* Counts of unusual events, like unreadable replies, by kind and topic. */
    uint64_t counts[RUN_COUNTS][TEST_MAX_TOPICS];
    uint64_t required[TEST_MAX_TOPICS]; /* Required runs, of all shards. */
    uint64_t required_made;             /* Required runs that were made. */
    uint64_t runs_asked;    /* Its share of --runs, or 0. Not in reports. */
    uint64_t runs_not_made; /* Those of --runs that it did not get to. */
    uint64_t digest;        /* Sum of the hashes of non-attack runs. */
    struct lines lines;     /* Line coverage, without attacks. */
    /* All single faults that there are, and the episodes that have any. */
    uint64_t n_single_faults, n_episodes;
    struct test_pairs pairs; /* Which kind of fault has followed which. */
    struct findings findings;
    bool has_baseline;        /* Whether known causes are accepted. */
    struct decision decision; /* Set by test_decide(). */
};

extern const struct test_label test_property_labels[TEST_PROPERTY_RESULTS];

/* Records that the plan leaves a scenario out. */
void test_verdict_omit(struct test_verdict *verdict, uint32_t topic,
                       const char *scenario, enum test_omission reason);

/* Notes further runs that have reached their end. None of them has evaluated
 * the expectations at these pointers. */
void test_keep_unevaluated(struct test_verdict *verdict,
                           const struct strvec *pointers);

/* Adds the shards of `other`, read from `path`, and takes its findings. Returns
 * false, after printing why, if the two verdicts do not belong together. */
bool test_verdict_merge(struct test_verdict *verdict,
                        struct test_verdict *other, const char *path);

/* Makes the decision, and sorts and groups the findings. The questions below
 * need that. `baseline` may be NULL. */
void test_decide(struct test_verdict *verdict, const struct baseline *baseline);

void test_verdict_clear(struct test_verdict *verdict);

/* --- questions ------------------------------------------------------------ */

/* Returns whether a scenario of the topic was left out for this reason. */
bool test_omits(const struct test_verdict *verdict, uint32_t topic,
                enum test_omission reason);

/* Returns the topics and their runs. Free its `items`. */
struct topic_list test_topic_list(const struct test_verdict *verdict);

/* Returns the first finding with the same defect; that may be this one. */
const struct finding *test_cause_of(const struct test_verdict *verdict,
                                    const struct finding *finding);

/* Returns whether the finding is the first with its cause (defect). */
static inline bool test_is_cause(const struct test_verdict *verdict,
                                 const struct finding *finding)
{
    return findings_is_cause(&verdict->findings, finding);
}

/* Returns how many of the finding's runs count against a topic. A check in a
 * topic's `owned_checks` may count there although it failed in another. */
uint64_t test_finding_runs(const struct finding *finding, uint32_t topic);

/* Counts a topic's runs that failed for this cause; 0 if it is not a cause. */
uint64_t test_cause_runs(const struct test_verdict *verdict,
                         const struct finding *cause, uint32_t topic);

/* Returns whether each run of the topic ended at a waived or known failure. */
bool test_is_wholly_waived(const struct test_verdict *verdict, uint32_t topic);

/* Returns the worst result of a topic. */
enum test_result test_topic_result(const struct test_verdict *verdict,
                                   uint32_t topic);

enum test_property_result
test_property_result(const struct test_verdict *verdict, uint32_t property);

/* Returns the sum of an array that is indexed by topic. */
uint64_t test_sum(const uint64_t runs[TEST_MAX_TOPICS]);

/* Returns how many runs were made, without those of follow-ups. */
uint64_t test_verdict_runs(const struct test_verdict *verdict);

/* Returns how many of a test's first `runs` runs go to `shard` (1 and up). */
uint64_t test_shard_runs(uint64_t runs, uint32_t shard, uint32_t shards);

/* Returns how many required runs belong to the shards that are present. */
uint64_t test_required_of_shards(const struct test_verdict *verdict);

/* Returns whether the finding is a deviation with attacks still to be made. */
bool test_awaits_follow_up(const struct finding *finding);

/* Returns how many causes there are for which the test fails. */
size_t test_n_failing_causes(const struct test_verdict *verdict);

/* Why a test in which nothing failed is not a pass, but undecided. */
enum test_undecided_reason {
    TEST_DECIDED,              /* The test has passed or failed. */
    TEST_CUT_SHORT,            /* An interrupt or an error ended the test. */
    TEST_IDLE_START,           /* Nothing worked even without faults. */
    TEST_SHARDS_MISSING,       /* The merged reports lack some shards. */
    TEST_OLD_REPORT,           /* A report predates required runs. */
    TEST_REQUIRED_UNFINISHED,  /* Some required runs were not made. */
    TEST_FOLLOW_UP_UNFINISHED, /* Some attacks were not made. */
    TEST_RUN_UNDECIDED,        /* A flood of messages ended a run. */
    TEST_SERVED_TOO_LATE, /* Most runs served no write before faults ended. */
    TEST_SET_UNEVALUATED, /* No run evaluated an expectation of --set. */
    TEST_IN_DOUBT,        /* See decision_doubt(). */
    TEST_EMPTY_SHARD,     /* No run was made. */
};

enum test_undecided_reason
test_why_undecided(const struct test_verdict *verdict);
bool test_verdict_is_undecided(const struct test_verdict *verdict);

/* --- the report (json.c) -------------------------------------------------- */

/* Returns the report, to be freed. */
char *test_verdict_json(const struct test_verdict *verdict);

/* The table that maps the verdict to JSON keys. */
extern const struct field test_verdict_fields[];

/* The error for merging reports that are about different implementations. */
extern const char test_other_node[];

/* Reads the text of the file at `path`. Returns false, after printing why, if
 * it is not such a report. The caller always clears the verdict. */
bool test_verdict_parse(struct test_verdict *verdict, const char *path,
                        const char *text, size_t size);

#endif
