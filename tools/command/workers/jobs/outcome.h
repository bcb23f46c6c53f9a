/* The result of one simulated run in a worker process: the line of JSON that
 * the worker printed for it, or else its death (a crash, a hang or garbage). */
#ifndef TOOLS_OUTCOME_H
#define TOOLS_OUTCOME_H

#include "sim/base/remarks.h"
#include "sim/engine/run/samples.h"
#include "sim/engine/world/sites.h"
#include "tools/command/host/program/cost.h"
#include "tools/command/host/program/lines.h"
#include "tools/command/report/fields/field_rows.h"
#include "tools/command/report/property_counts.h"
#include "tools/command/report/run_counts.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/replay.h"

/* Times are durations in virtual time. A recovery is the time from a fault
 * until the cluster works again. After a death, all fields are zero. */
struct outcome_metrics {
    uint64_t elections, commits; /* Leaders elected, and entries committed. */
    uint64_t messages, bytes;    /* Sent in the run. */
    uint64_t observed_us, leaderless_us; /* Total; part with no leader. */
    /* Number of recoveries, their total time, and the longest one. */
    uint64_t recoveries, recovery_us, longest_recovery_us;
    uint64_t unrecovered, unrecovered_us; /* Faults not recovered from at the
                                             end, and the age of the oldest. */
    bool violated; /* The run ended at a violation, expected or not. */
};

/* The table for reading these metrics from JSON, and for merging them. */
extern const struct field outcome_metric_fields[];

/* One run's result. It is small, because a long sweep may buffer many. */
struct outcome {
    uint64_t seed;
    uint32_t file; /* Index of the scenario in the job. */
    /* The failure that stands for the run. Owned; NULL for a good run. */
    struct failed_run *failure;
    /* It is not one of the run's single failures: it has several misses, or is
     * the expected violation. */
    bool is_summary;
    /* The single failures of failure/failures.h besides `failure`. Owned. */
    struct failed_run *others;
    size_t n_others, others_capacity;
    /* The earlier failures that the run went on after, in order. Owned. */
    struct failed_run *survived;
    size_t n_survived, survived_capacity;
    /* The same run on the other build, if an examination has made it. Owned. */
    struct outcome *other;
    uint64_t death_step; /* The step of a death, or 0 if it is not known. */
    bool hides_failure;  /* That death came after the run had failed. */
    uint64_t nodes;      /* Size of the cluster; 0 after a death. */
    uint64_t steps;      /* Simulated events. */
    char hash[RUN_HASH_SIZE]; /* Hash of all steps; "" after a death. */
    uint64_t cpu_us;          /* Worker's processor time at the run's end. */
    /* Masks of the SIM_FEATURE_... that the node does not have. */
    uint32_t lacks;          /* Those that the scenario requires. */
    uint32_t lacks_optional; /* Those that it can do without. */
    bool is_not_tested;      /* It was safe, but lacked what it needs. */
    bool is_not_evaluated;   /* It did not check all that the user has asked. */
    /* Mask of SIM_OFF_...: why checks of Raft's rules were off. It may be 0 if
     * the reasons are those of every run of this node type. */
    uint32_t rules_off;
    /* An unsynced folder whose new file survived a power failure, or "". */
    char unsynced_folder[64];
    /* Whether the nodes report no commit index and acknowledged no write. */
    bool was_idle;
    struct sim_struck struck; /* Masks of the faults that happened. */
    uint64_t points;        /* POINT_BIT() of each point reached, for a test. */
    uint64_t log_relations; /* For a test: sim/checks/coverage/relations.h. */
    uint64_t largest_batch; /* Most entries that a follower took at once. */
    struct sim_site *sites; /* With --episode-sites. Owned. */
    size_t n_sites;
    uint64_t counts[RUN_COUNTS];       /* Counters of unusual events. */
    struct property_counts properties; /* Evaluations of each property. */
    struct outcome_metrics metrics;
    /* How the replay ended; REPLAY_INTERRUPTED if the run was no replay. */
    struct replay_facts replay;
    struct sim_samples *samples; /* Measured waits. Owned; may be NULL. */
    struct lines lines;          /* Line coverage of the node's source. */
    struct program_cost *cost;   /* Where its time went. Owned; may be NULL. */
    struct strvec guesses;       /* What raftsim assumed about the node. */
    struct strvec sources;       /* With --sources, the files that it loaded. */
    uint64_t build;              /* With --sources, its build_name(). */
};

/* A line of a worker is of one of these kinds. */
enum outcome_line {
    OUTCOME_GARBAGE,   /* It is not a valid report. */
    OUTCOME_UNDECIDED, /* The run was interrupted. */
    OUTCOME_DRAWS,     /* It has the seeds of the next run's choices. */
    OUTCOME_RESULT,    /* It has the result of a finished run. */
};

/* Parses a NUL-terminated line of `size` bytes into `outcome` and `remarks` (on
 * what was not tested), or into `draws` for OUTCOME_DRAWS. The caller frees
 * what the first two own, whatever is returned. */
enum outcome_line outcome_read(const char *text, size_t size,
                               struct outcome *outcome,
                               struct sim_remarks *remarks,
                               char draws[DRAWS_SIZE]);

/* Returns whether `later` may only be a consequence of `earlier`, which comes
 * before it among the failures of one run. */
bool outcome_may_follow(const struct failed_run *earlier,
                        const struct failed_run *later);

/* Returns the outcome of a run whose worker died. `end` is NULL if it printed
 * garbage. `silence_us` is how long it was allowed to print nothing. */
struct outcome outcome_of_death(const struct child_end *end,
                                uint64_t silence_us);

/* Returns the outcome of a run that still made steps when its worker reached
 * the limit of this option. It is undecided, like one at --max-steps. */
struct outcome outcome_of_stop(const struct crash_record *record,
                               const char *option);

/* Adds to `death` the trace in the stderr of a worker that ran its seed again.
 * With `was_good`, the message adds that this second run passed. */
void outcome_add_last_steps(struct failed_run *death,
                            const struct child_end *end, bool was_good);

/* Returns the type of its failure, or FAILURE_NONE. */
enum failure_type outcome_type(const struct outcome *outcome);

/* Returns each of the run's single failures in order, and NULL after the last.
 */
struct failed_run *outcome_failure_at(const struct outcome *outcome,
                                      size_t index);

/* Returns the single failure that is equal to `id`, or NULL. */
struct failed_run *outcome_find(const struct outcome *outcome,
                                const struct failure *id);

/* Moves into `death` the failures of the same run up to that death. */
void outcome_add_hidden(struct outcome *death, struct outcome *before);

/* Removes `failure`, and lets the first that is not waived stand for the run.
 */
void outcome_waive(struct outcome *outcome, const struct strvec *allow);

/* Returns whether a failure ended the run, which so tested nothing more. */
bool outcome_ends_early(const struct outcome *outcome);

/* Returns a new failed_run into which only seed, steps and hash are copied. */
struct failed_run outcome_summary(const struct outcome *outcome);

/* Frees what the outcome owns. */
void outcome_clear(struct outcome *outcome);

#endif
