/* The result of one run in a worker: the line of JSON that the worker printed
 * for it, or else how the worker died. */
#ifndef TOOLS_OUTCOME_H
#define TOOLS_OUTCOME_H

#include "sim/base/remarks.h"
#include "sim/run/samples.h"
#include "tools/command/failure/failed_run.h"
#include "tools/command/failure/replay.h"
#include "tools/command/program/lines.h"
#include "tools/command/report/field_rows.h"
#include "tools/command/report/property_counts.h"
#include "tools/command/report/run_counts.h"

/* struct sim_result explains these metrics. After a death, all are zero. */
struct outcome_metrics {
    uint64_t elections, commits, messages, bytes;
    uint64_t observed_us, leaderless_us;
    uint64_t recoveries, recovery_us, longest_recovery_us;
    uint64_t unrecovered, unrecovered_us;
    bool violated; /* The run ended at a violation, expected or not. */
};

/* The table for reading these metrics from JSON, and for merging them. */
extern const struct field outcome_metric_fields[];

/* One run's result. It is small, because a long sweep may buffer many. */
struct outcome {
    uint64_t seed;
    uint32_t file;              /* Index of the scenario in the job. */
    struct failed_run *failure; /* Owned; NULL for a good run. */
    uint64_t steps;
    char hash[RUN_HASH_SIZE]; /* Of all steps; empty after a death. */
    uint64_t cpu_us;          /* Processor time of the worker until then. */
    /* SIM_FEATURE_... that the node lacks: required ones, and optional ones. */
    uint32_t lacks, is_without;
    /* SIM_OFF_...: why rules were off, perhaps without the type's reasons. */
    uint32_t rules_off;
    char unsynced_folder[64]; /* As in struct sim_result. */
    bool was_idle;            /* No fault met a working cluster. */
    struct sim_struck struck; /* Faults that took place. */
    uint64_t counts[RUN_COUNTS];
    struct property_counts properties;
    struct outcome_metrics metrics;
    struct replay_facts replay; /* REPLAY_INTERRUPTED unless replayed. */
    /* Waiting times, line coverage and assumptions. Owned; may be empty. */
    struct sim_samples *samples;
    struct lines lines;
    struct strvec guesses; /* See program_guesses(). */
};

/* A line of a worker is of one of these kinds. */
enum outcome_line {
    OUTCOME_GARBAGE,   /* It is not a valid report. */
    OUTCOME_UNDECIDED, /* The run was interrupted. */
    OUTCOME_DRAWS,     /* It has the random choices of the next run. */
    OUTCOME_RESULT,
};

/* Parses a NUL-terminated line of `size` bytes into `outcome` and `remarks`,
 * which the caller always clears, or into `draws` (runner/draws.h). */
enum outcome_line outcome_read(const char *text, size_t size,
                               struct outcome *outcome,
                               struct sim_remarks *remarks,
                               char draws[DRAWS_SIZE]);

/* Returns the outcome of a run whose worker is gone. `end` is as for
 * failure_of_death(), and `silence_us` is the limit that the worker had. */
struct outcome outcome_of_death(const struct child_end *end,
                                uint64_t silence_us);

/* Adds to `death` the trace in the stderr of a worker that ran its seed again.
 * `was_good` says that this second run was as expected. */
void outcome_add_last_steps(struct failed_run *death,
                            const struct child_end *end, bool was_good);

/* Returns the type of its failure, or FAILURE_NONE. */
enum failure_type outcome_type(const struct outcome *outcome);

/* Returns a record with the seed, steps and hash of the run, and no failure. */
struct failed_run outcome_record(const struct outcome *outcome);

/* Frees what the outcome owns. */
void outcome_clear(struct outcome *outcome);

#endif
