/* The summary of a failed run, which workers send and reports hold. A death is
 * a run whose process ended early. */
#ifndef TOOLS_FAILED_RUN_H
#define TOOLS_FAILED_RUN_H

#include "tools/command/cli/input.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/runner/request.h"

/* A hash has 16 hexadecimal digits and a zero byte. */
#define RUN_HASH_SIZE 17u

/* When a rule of Raft was first broken, and by which node. */
struct rule_violation {
    char rule[FAILURE_WHAT_SIZE]; /* Its name, such as "one_vote". */
    uint64_t time_us;             /* Virtual time since the run began. */
    uint32_t node;
};

/* What the same run has shown on the other build of --against. */
enum comparison {
    COMPARISON_NONE,      /* It was not made there. */
    COMPARISON_IDENTICAL, /* It takes the same steps, up to the same failure. */
    COMPARISON_DIFFERENT, /* The runs part, so chance may have decided. */
    COMPARISONS,
};

/* The result of the further runs that jobs/examination.h makes of a failure. */
struct examined {
    bool is_done; /* All of them were made. */
    enum comparison comparison;
    bool is_only_here; /* The other build got to the end without such a failure.
                        */
    bool is_alike;     /* It failed with the same identity, as far as that was
                        * sought.
                        */
};

/* The texts are owned. All but `saved_path` are "" if they are not known. */
struct failed_run {
    struct failure id;        /* What went wrong. A hang counts as a death. */
    uint64_t seed, steps;     /* The run's seed, and its number of steps. */
    char hash[RUN_HASH_SIZE]; /* Hash of all steps; "" after a death. */
    char draws[DRAWS_SIZE];   /* Seeds of its choices ("17,4,..."), or "". */
    int exit_code;            /* The worker's, if it died by exit(). */
    struct rule_violation rule_violations[SIM_MAX_BREACHES];
    uint32_t n_rule_violations;
    struct sim_continuation continuation; /* What it went on after before. */
    bool is_survived;     /* The run went on after this failure too. */
    uint32_t survived_at; /* The bit of its kind of message, or 0 for all. */
    /* It is a miss or a broken rule, and another failure stands for its run. */
    bool is_secondary;
    /* Another failure stands for its run, and counts as the one that ended it.
     */
    bool is_behind_end;
    struct examined examined;
    /* That of a death, of --identify or of --diagnose. It is owned. */
    struct diagnosis diagnosis;
    char *stack;         /* That diagnosis of a death, as it is printed. */
    char *last_steps;    /* Lines of the trace before a death. */
    char *repro_command; /* Command that reproduces the run. */
    char *saved_path;    /* Path of the saved failure, or NULL. */
};

/* Returns a summary in which nothing is known. */
struct failed_run failed_run_new(void);

/* Returns the name of its broken rule, or the JSON pointer of its missed
 * expectation. For any other failure, these are the names of all rules that its
 * run has broken, sorted. The caller frees them. */
struct strvec failed_run_names(const struct failed_run *run);

/* Returns whether its run has broken this rule, with or without harm. */
bool failed_run_breaks(const struct failed_run *run, const char *rule);

/* Changes the request for its run, so that this failure is the one reported. */
void failed_run_aim(const struct failed_run *run, struct run_request *request);

/* Returns a copy without `saved_path`. */
struct failed_run failed_run_copy(const struct failed_run *run);

/* Frees a run's text `*field`, which then owns `text`. NULL changes nothing. */
void failed_run_set(char **field, char *text);

/* Replaces the run's diagnosis with a copy of this one. */
void failed_run_set_diagnosis(struct failed_run *run,
                              const struct diagnosis *diagnosis);

/* Returns whether two runs have the same `id.what`, `hash` and `steps`. */
bool failed_run_same_end(const struct failed_run *a,
                         const struct failed_run *b);

/* Returns a hash of the run's steps and of the check that it failed, which does
 * not depend on the names and lines of the source. Of a death, only the kind,
 * the step and the node are known. Returns 0 if not even those are. */
uint64_t failed_run_fingerprint(const struct failed_run *run);

/* Returns whether the failure ended its run, which so tested nothing more. */
bool failed_run_ends_early(const struct failed_run *run);

/* Merges `other`, which ended in the same way, into `run`. Where they differ,
 * it keeps what sorts first, so the order of merging is irrelevant. */
void failed_run_join(struct failed_run *run, const struct failed_run *other);

/* Saves what is known of the run in the request's folder of failures, for when
 * no worker has saved it. `text` is the scenario at `path`. Returns the
 * file's path, to be freed, or NULL after printing the reason. */
char *failed_run_save(const struct failed_run *run,
                      const struct run_request *request, const char *path,
                      const struct input_text *text, const char *message);

/* Returns FOLDER/NAME + `ending`, to be freed. NAME is the base name of
 * `run->saved_path`, which must be set. */
char *failed_run_path_in(const struct failed_run *run, const char *folder,
                         const char *ending);

void failed_run_free(struct failed_run *run);

#endif
