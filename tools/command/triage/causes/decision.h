/* The verdict of `test`, `sweep` and `merge`. Their last lines, exit codes and
 * reports, and --stop-after, only read what is decided here. */
#ifndef TOOLS_CAUSES_DECISION_H
#define TOOLS_CAUSES_DECISION_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/command/cli/command.h"
#include "tools/command/triage/causes/baseline.h"
#include "tools/command/triage/causes/findings.h"

/* Each run that was asked for is among those of the topics, or was not made. */
struct run_account {
    uint64_t asked;    /* It is 0 if no number of runs was asked for. */
    uint64_t not_made; /* The result names these. */
    uint64_t untested; /* Made, but the Raft lacks what their scenario needs. */
    uint64_t
        waived; /* Ended by a waived check that is not among the findings. */
};

/* All that a decision depends on besides the runs. */
struct criteria {
    const struct baseline *baseline; /* NULL, or without a `path`, for none. */
    struct run_account runs;
    bool is_sweep;      /* The highest exit code of its failures wins. */
    bool is_shard;      /* Other shards have the rest of the runs. */
    bool is_incomplete; /* The command has its own reason not to pass. */
    /* The highest exit code of what has failed without being a finding. */
    enum exit_code other_code;
    enum exit_code error_code; /* That of an error or an interrupt, or 0. */

    /* These two are only for a search that is still under way. */
    bool skips_rates;
    bool accepts_all; /* The baseline is going to get each cause. */
};

enum decision_result { DECISION_UNDECIDED, DECISION_PASSED, DECISION_FAILED };

struct decision {
    enum decision_result result;
    enum exit_code exit_code; /* It is 0 exactly if the result is a pass. */
    uint64_t failed_runs;     /* Of the findings that fail. */
    uint64_t open_runs;       /* Of those that may still turn out to be old. */
    uint64_t known_runs; /* Those, without attacks, that an old cause ended. */
    /* Each of these prevents a pass. */
    bool is_all_known;    /* No run with several nodes got past an old cause. */
    bool is_all_waived;   /* The same, with the checks that --allow waives. */
    bool is_all_untested; /* The Raft lacks what each scenario needs. */
    bool has_open;        /* It is not known whether some failure is old. */
    bool has_unconfirmed; /* Only an update of the baseline can tell that. */
};

/* Returns the verdict, and sets the judgement in each finding. It reads neither
 * an earlier judgement, nor the order or the grouping of the findings, nor a
 * clock or a file. */
struct decision decision_make(struct findings *findings,
                              const struct topic_list *topics,
                              const struct criteria *criteria);

/* Sets as much of one finding's judgement as does not depend on other runs. If
 * that fails, so does the decision. */
void decision_judge(const struct findings *findings, struct finding *finding,
                    const struct criteria *criteria);

/* Returns what is known of the finding's cause in the other build: whether it
 * `is_found`, `is_searched` or `has_risen` for any finding with that cause. */
struct finding_in_other decision_evidence(const struct findings *findings,
                                          const struct finding *finding);

/* Returns the result's name in JSON, and the word that begins the last line. */
struct test_label decision_label(const struct decision *decision,
                                 bool is_shard);

/* Returns the sentences on the flag that prevents a pass, or NULL. */
const char *decision_doubt(const struct decision *decision);

#endif
