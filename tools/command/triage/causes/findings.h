/* The failed runs of a test or a sweep. Runs that failed in the same way are
 * one finding, and findings with the same identity have the same cause. Runs
 * are counted by topic, which is a group of a test's scenarios, or one scenario
 * of a sweep. The findings do not depend on the order in which runs are added.
 */
#ifndef TOOLS_CAUSES_FINDINGS_H
#define TOOLS_CAUSES_FINDINGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/fields/field_rows.h"
#include "tools/command/report/statistics/rates.h"
#include "tools/command/triage/causes/other_build.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/identity.h"

/* The results are ordered from harmless to worst. */
enum test_result {
    TEST_NOT_TESTED,
    TEST_PASSED,
    TEST_ALLOWED,  /* --allow waives all findings of the topic. */
    TEST_KNOWN,    /* The baseline accepts those that are not waived. */
    TEST_OLD,      /* The other build has those too. */
    TEST_DEVIATES, /* A rule was broken, and no harm followed. */
    /* A flood of messages ended a run, and is not proved to be a stall. */
    TEST_UNDECIDED,
    /* The node died, hung or misused its interface, or a run did not repeat. */
    TEST_BROKEN,
    TEST_DISOBEYS, /* The node ignored a setting, such as pre-vote. */
    TEST_STALLS,   /* The cluster made no progress. */
    TEST_UNSAFE,   /* A safety property was violated. */
    TEST_RESULTS,  /* The number of results. */
};

/* Each result has a `name` in JSON, and a `word` in `style` on the screen. */
extern const struct test_label {
    const char *name, *word;
    enum terminal_style style;
} test_labels[TEST_RESULTS];

/* How far a failure was made smaller, in steps (inputs to nodes) of its run. */
struct test_shrinking {
    uint64_t steps_before, steps; /* Before and after; 0 without a result. */
    bool is_out_of_time; /* Whether a limit or an interrupt cut it short. */
    bool needs_timing;   /* Whether the nodes' random numbers may matter. */
    bool has_same_cause; /* The shrunk scenario is known to show that defect. */
};

/* All that repeats a failed run without another file. It owns its texts. */
struct stored_run {
    char *scenario; /* With all options written into it; NULL if none is stored.
                     */
    uint64_t seed;
    uint64_t fingerprint; /* See failed_run_fingerprint(). */
    char *statement;      /* The source of the guilty one, or NULL. */
};

/* An example is the run that stands for a finding: the shortest one of the
 * easiest scenario. It owns its texts, which are NULL if they are unknown. */
struct finding_example {
    struct failed_run run; /* Its failure, diagnosis and saved file. */
    uint32_t topic;        /* Index of the topic of its run. */
    uint64_t position; /* Its scenario's index in the plan; lower is easier. */
    char *scenario;    /* Name of its scenario. */
    char *text;        /* Sentence that says what failed. */
    char *faults;      /* Line that names the faults of a composed run. */
    char *rule;        /* Broken rule that led to the failure. */
    char *shrunk, *page; /* Paths of the shrunk scenario and its web page. */
    struct test_shrinking shrinking;
    struct stored_run stored; /* For an entry of a baseline. */
    const char *file;       /* Borrowed path, if a changed scenario was run. */
    bool is_on_new_cluster; /* Whether it is an attack that starts afresh. */
};

/* A follow-up is the series of attacks on one deviation. */
struct test_follow_up {
    uint64_t runs; /* Attacks made so far. */
    bool is_over;  /* Whether all attacks were made, or one did harm. */
    char *harm;    /* Owned name of the check that an attack failed, or NULL. */
};

/* Whether a finding is old. Only KNOWN and OLD are accepted. */
enum finding_standing {
    STANDING_NONE,        /* There is nothing to compare it with, or no need. */
    STANDING_KNOWN,       /* The baseline has it. */
    STANDING_OLD,         /* The other build has it. */
    STANDING_NEW,         /* Neither has its cause. */
    STANDING_NEW_RULE,    /* That rule was kept, or expectation met, before. */
    STANDING_NEW_HARM,    /* Its cause did not fail this check before. */
    STANDING_RISEN,       /* Its rate has risen beyond chance. */
    STANDING_NO_RATE,     /* It is ambiguous, and has no rate to compare. */
    STANDING_OPEN,        /* The runs that would tell have not been made. */
    STANDING_UNCONFIRMED, /* An outdated baseline does not name it. */
};

/* The result of experiment.h in one scenario. */
struct paired_runs {
    uint64_t seeds;       /* Both builds have run these. */
    uint64_t here, there; /* Those in which each has failed in this way. */
    /* Those of them in which the other one has got as far without that. */
    uint64_t only_here, only_there;
};

/* Returns whether it is more frequent here, by any factor, beyond chance. */
bool paired_runs_show_rise(const struct paired_runs *pairs);

/* The evidence on a finding whose runs are not identical in the other build. */
struct finding_in_other {
    uint64_t signature; /* See identity_signature(); 0 without that build. */
    uint64_t runs_only_here; /* Those that it has finished without this. */
    uint64_t sample; /* If it is not 0, it needs an experiment of its own. */
    struct paired_runs own; /* All zero until that has been made. */
    bool has_risen;         /* It is clearly more frequent in this build. */
    bool is_alike;      /* That build fails alike in each of these very runs. */
    bool is_found;      /* That build has shown its cause in any run. */
    bool is_rare_stall; /* It is found only by the kind of its stall. */
    bool is_searched;   /* The search for that is over. */
    uint64_t n_runs;    /* All that it has made. The decision sets this. */
};

/* All runs that failed in the same way. */
struct finding {
    struct failure id; /* What failed; it identifies the finding. */
    /* For TEST_UNSAFE, the first rule of Raft that its runs broke; or "". */
    char first_rule[FAILURE_WHAT_SIZE];
    enum test_result result;
    bool is_allowed; /* Whether it is waived, or known. */
    uint64_t *runs;  /* Its runs, by topic; owned. */
    uint32_t n_topics;
    struct finding_example example;
    struct test_follow_up follow_up;
    size_t cause; /* Index in the list of the first one with its defect. */
    struct identity identity; /* With the function of its example, if known. */
    bool is_traced;           /* Whether that function was looked for. */

    /* These are zero without a baseline or another build. */
    bool may_be_old; /* It fails unless it is old, so its runs were examined. */
    /* It is a broken rule or a miss, and is old if its name is. */
    bool is_by_name;
    /* It also stands for the other rules and misses of its runs, which are
     * compared by name. See migrate.h. */
    bool is_of_whole_runs;
    struct strvec broken_rules; /* The failed_run_names() of its runs. */
    /* That of the baseline's entry whose own run now has this cause. */
    struct identity former_identity;
    struct identity
        nearest; /* An old cause that differs at most in its place. */
    struct finding_in_other other;

    /* The rest is its judgement, which only decision.h makes. */
    bool fails;
    enum finding_standing standing;
    struct strvec new_rules;    /* Those of `broken_rules` that are not old. */
    struct rates_stratum rates; /* Of its cause and check: then, and now. */
    bool is_skipped; /* It is open, but another finding fails anyway. */
};

/* All zero is an empty list. */
struct findings {
    struct finding *items; /* The worst first, once sorted. */
    size_t count, capacity;

    /* These are zero without a baseline or another build. */
    uint64_t single_node_runs; /* Runs of one node that no failure has ended. */
    struct other_build other;
    struct strvec absent_causes; /* Headlines of known ones that are gone. */
    bool relies_on_coarse_entry; /* Such an entry accepts a finding. */
};

/* The name of a topic, and the runs that were made of it. */
struct topic_runs {
    struct sim_phrase name;
    uint64_t runs;
    /* False for attacks, which repeat a few runs with changes. */
    bool has_rate;
    bool ends_at_rule;      /* A broken rule ends its runs ("only_rule"). */
    bool has_single_faults; /* Its seeds are those of compose/episodes.h. */
};

/* All topics of a test or a sweep, in the order of a finding's `runs`. */
struct topic_list {
    struct topic_runs *items; /* Owned. */
    uint32_t count;
};

/* --- one finding ---------------------------------------------------------- */

/* Classifies a failure, as TEST_UNSAFE or TEST_STALLS for example. */
enum test_result test_result_of(const struct failure *failure);

/* Returns the finding of one failed run of `topic`, one of `n_topics`. */
struct finding finding_of_run(const struct failed_run *run,
                              const char *scenario, uint32_t topic,
                              uint32_t n_topics);

/* Returns whether the finding is accepted as old. */
bool finding_is_known(const struct finding *finding);

/* Returns the finding's result, or else TEST_ALLOWED, TEST_KNOWN or TEST_OLD.
 */
enum test_result finding_shown_result(const struct finding *finding);

/* Returns whether its runs ended there, and so tested nothing after it. */
bool finding_ends_runs(const struct finding *finding);

/* Returns how many runs of a topic it has ended, also through "only_rule". */
uint64_t finding_ended_runs(const struct finding *finding,
                            const struct topic_list *topics, uint32_t topic);

uint64_t finding_runs(const struct finding *finding);

/* Returns a cause's title: the Raft's mistake if known, else the failure. */
const char *finding_title(const struct finding *cause);

/* Returns whether both failed the same check, with the same kind of stall. */
bool finding_is_same_harm(const struct finding *a, const struct finding *b);

/* Returns whether both also have the same identity. */
bool finding_is_same_cause(const struct finding *a, const struct finding *b);

/* Orders examples as strcmp() does, the easiest first. */
int finding_example_compare(const struct finding_example *a,
                            const struct finding_example *b);

struct stored_run stored_run_copy(const struct stored_run *run);
void stored_run_free(struct stored_run *run);

void finding_example_free(struct finding_example *example);

void finding_free(struct finding *finding);

/* --- a list --------------------------------------------------------------- */

/* Adds a finding, and takes ownership of it. Equal findings are joined. */
void findings_add(struct findings *findings, struct finding finding);

/* Moves all of `other` into `findings`, and sorts them. */
void findings_merge(struct findings *findings, struct findings *other);

/* Sorts the findings, worst first and accepted ones last, and groups them. */
void findings_sort(struct findings *findings);

/* Sets the `cause` of each finding. Call it again when their examples have been
 * traced (grouping.c). */
void findings_group(struct findings *findings);

/* Returns whether the finding is the first with its cause (defect). */
bool findings_is_cause(const struct findings *findings,
                       const struct finding *finding);

/* Returns how many causes fail. It is 0 exactly if no finding does. */
size_t findings_n_failing_causes(const struct findings *findings);

/* Returns how many runs of a topic ended at a known cause. */
uint64_t findings_known_runs(const struct findings *findings,
                             const struct topic_list *topics, uint32_t topic);

void findings_clear(struct findings *findings);

/* --- in reports (json.c) -------------------------------------------------- */

/* The output of `shrink --json` also has the keys of test_shrinking_fields. */
extern const struct field test_shrinking_fields[], test_follow_up_fields[],
    stored_run_fields[];

/* Writes a report's list "findings", and the members that go with it. */
void findings_put(struct sim_json_writer *json, const struct findings *findings,
                  const struct topic_list *topics);

/* Adds the findings of a report, which have to be judged again. Returns false
 * if they are damaged. */
bool findings_read(struct findings *findings, const cJSON *report,
                   const struct topic_list *topics);

#endif
