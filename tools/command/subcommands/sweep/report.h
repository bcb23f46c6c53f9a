/* The report of a sweep, or of several merged ones, says which seeds of which
 * scenarios were run, and which failed. It is written as JSON and read back,
 * and all other output is made from it. A shard is one machine's share of the
 * seeds. To shrink a scenario is to minimize it while it still fails.
 *
 * Nothing in it depends on the number of workers, on time or on the machine.
 * The same seeds of the same scenarios give the same report, byte for byte,
 * whether they were run in one sweep or in shards that were merged.
 *
 * Each batch of seeds that one sweep ran as a whole has a digest of how its
 * runs ended. So two reports with the same batch reveal a run that does not
 * repeat, even if it passed both times. */
#ifndef TOOLS_SWEEP_REPORT_H
#define TOOLS_SWEEP_REPORT_H

#include "tools/command/report/fields/field_rows.h"
#include "tools/command/report/files.h"
#include "tools/command/report/remark_counts.h"
#include "tools/command/subcommands/sweep/kept.h"
#include "tools/command/subcommands/sweep/ranges.h"
#include "tools/command/triage/causes/baseline.h"
#include "tools/command/triage/causes/decision.h"
#include "tools/command/workers/jobs/shards.h"
#include "tools/command/workers/runner/source.h"

/* The hash (`value`) of how the runs of batch number `batch` ended. */
struct sweep_digest {
    uint64_t batch, value;
};

struct sweep_scenario {
    char *path;               /* Path as the user gave it. */
    uint64_t hash;            /* Hash of the file's bytes. */
    char *shrunk_with;        /* The --node that it was shrunk with, or NULL. */
    uint32_t machine_version; /* Its label, or 0. It is not in JSON. */
    bool ends_at_rule;        /* Whether it has the key "only_rule". */
    /* Its file, to name lines. It is all zero in a report that was read. */
    struct scenario_source source;
    struct ranges seeds_run;     /* Seeds that were run. */
    uint32_t lacks;              /* Wanted SIM_FEATURE_ bits the node lacks. */
    struct failed_run *failures; /* Ordered by seed. */
    size_t n_failures, failures_capacity;
    struct sweep_digest *digests; /* Ordered by batch. */
    size_t n_digests, digests_capacity;
    struct remark_counts remarks; /* Its parts that tested nothing. */
};

struct sweep_report {
    struct ranges seeds;       /* Requested seeds; without end if `by_time`. */
    uint64_t build;            /* The node's build_name(), or 0 if unknown. */
    bool by_time;              /* Whether only a duration limited the seeds. */
    struct shards shards;      /* The shards that the report covers. */
    uint64_t max_steps;        /* Most inputs per run, or SIM_UNLIMITED. */
    uint64_t max_time_us;      /* Limit on a run's virtual time, or 0. */
    uint64_t double_check;     /* Seeds divisible by this ran twice; 0: none. */
    bool guided;               /* Whether coverage guided the runs. */
    bool single;               /* Whether an unguided batch is one seed. */
    char *node;                /* The Raft under test (--node); never NULL. */
    struct strvec substituted; /* Libraries that the node's build replaced. */
    struct strvec guesses;     /* raftsim's assumptions about the node. */
    struct sweep_corpus corpus; /* Saved failures that were replayed first. */
    struct sweep_scenario *scenarios; /* In the order given. */
    uint32_t n_scenarios;
    /* With a baseline or another build, each failure counts in `findings`,
     * whose topics are the scenarios. Their `failures` have those that were new
     * at once, and an example of each other finding that fails. */
    bool has_baseline;
    struct findings findings;
    /* Each run ended at a waived failure, tested nothing, or had
     * a single node. Unlike the counts, this stays exact if reports overlap. */
    bool has_no_whole_run;
    /* If nothing could end the sweep early, its seeds times its scenarios, and
     * else 0. It is not in JSON, where each scenario has its missing seeds. */
    uint64_t runs_asked;
    enum exit_code error_code; /* Of an error or an interrupt; not in JSON. */
    struct decision decision;  /* Set by sweep_decide(). */
    /* Mermaid diagram of the first failure, or NULL; not in JSON. */
    char *diagram;
};

/* Returns the number of seeds in a batch, which is a worker's unit of work. */
uint32_t sweep_batch_size(const struct sweep_report *report);

/* Inserts a failure in the order of seeds, and takes ownership of it. */
void sweep_scenario_add(struct sweep_scenario *scenario,
                        struct failed_run failure);

/* Returns the failure of a seed, or NULL if there is none. */
const struct failed_run *
sweep_scenario_failure(const struct sweep_scenario *scenario, uint64_t seed);

/* Inserts a digest in the order of batches, unless its batch has one. */
void sweep_scenario_add_digest(struct sweep_scenario *scenario,
                               struct sweep_digest digest);

/* --- questions ------------------------------------------------------------ */

/* These count all runs, those rerun to check determinism, and the failed. */
uint64_t sweep_report_runs(const struct sweep_report *report);
uint64_t sweep_report_reruns(const struct sweep_report *report);
uint64_t sweep_report_failed(const struct sweep_report *report);

/* Returns whether the report has all requested shards and seeds. */
bool sweep_report_is_complete(const struct sweep_report *report);

/* Returns whether the report covers all of this shard, counted from 1. */
bool sweep_report_has_shard(const struct sweep_report *report, uint32_t shard);

/* Adds to `missing` the seeds that were requested and not run. A report by time
 * has none. */
void sweep_report_missing(const struct sweep_report *report,
                          const struct sweep_scenario *scenario,
                          struct ranges *missing);

/* Makes a report that has all shards into that of an unsharded sweep. Call it
 * when nothing more is added. */
void sweep_report_finalize(struct sweep_report *report);

/* Frees the report. One that is all zero is empty. */
void sweep_report_clear(struct sweep_report *report);

/* --- as JSON (json.c) ----------------------------------------------------- */

/* Tables that map the JSON keys of a report, its "limits" and a scenario. */
extern const struct field sweep_report_fields[], sweep_limit_fields[],
    sweep_scenario_fields[];

/* Returns the report as one line of JSON, to be freed. */
char *sweep_report_json(const struct sweep_report *report);

/* Reads the text of the file at `path`. Returns false, after printing why, if
 * it is not the report of a sweep. The caller always clears the report. */
bool sweep_report_parse(struct sweep_report *report, const char *path,
                        const char *text, size_t size);

/* --- joined (merge.c) ----------------------------------------------------- */

/* Adds `other`, from the file `path`, takes its findings, and returns
 * EXIT_AS_EXPECTED. Otherwise it prints why on stderr, and returns
 * EXIT_BAD_INPUT for different kinds of sweep, or EXIT_BROKEN if the same run
 * ended differently in them. */
enum exit_code sweep_report_merge(struct sweep_report *report,
                                  struct sweep_report *other, const char *path);

/* --- the verdict (verdict.c) ---------------------------------------------- */

/* Returns `has_no_whole_run` for a report that is not merged. */
bool sweep_lacks_whole_run(const struct sweep_report *report);

/* Makes the decision, and sorts and groups the findings. With `strict`, an idle
 * scenario fails. `is_incomplete` prevents a pass. `baseline` may be NULL. */
void sweep_decide(struct sweep_report *report, const struct baseline *baseline,
                  bool strict, bool is_incomplete);

/* Prints the last line, and above it why the sweep is undecided. */
void sweep_print_verdict(const struct sweep_report *report, FILE *out);

/* Returns whether what the user has asked of this scenario was not evaluated.
 */
bool sweep_scenario_is_undecided(const struct sweep_report *report,
                                 uint32_t number);

/* Returns the sentences on why the sweep cannot pass, or NULL. */
const char *sweep_doubt(const struct sweep_report *report);

/* --- with a baseline or another build (known.c) --------------------------- */

bool sweep_has_reference(const struct sweep_report *report);

/* Adds to `failures` the examples that only the whole sweep has shown to be
 * new. A shard leaves that to `merge`. */
void sweep_list_late_failures(struct sweep_report *report);

/* Returns the scenarios as topics, by their file names. Free its `items`. */
struct topic_list sweep_topic_list(const struct sweep_report *report);

/* Updates the baseline if that was asked for, and adds its remarks.
 * Returns false, after printing why, if the file cannot be written. */
bool sweep_apply_baseline(struct baseline *baseline,
                          struct sweep_report *report, bool is_cut_short);

/* Returns how many runs of a scenario ended at a finding, but are not among its
 * `failures`. */
uint64_t sweep_unlisted_runs(const struct sweep_report *report,
                             uint32_t scenario);

/* Prints each cause, and the remarks on old ones. */
void sweep_print_causes(const struct sweep_report *report, FILE *out);

/* --- for people and other programs ---------------------------------------- */

/* Prints the line of a failure: "FILE, seed 7: ..." (summary.c). */
void sweep_print_failure(const struct sweep_scenario *scenario,
                         const struct failed_run *failure, FILE *out);

/* How a summary is printed. */
struct sweep_summary {
    const char *program;              /* raftsim's name, as typed. */
    const struct sim_node_type *type; /* Type of the nodes, or NULL. */
    uint64_t max_alike; /* Most failures of one kind that were listed. */
    bool saved;         /* Whether those were also saved as files. */
    bool strict;        /* Whether to name each fault that never took place. */
    bool quiet;         /* Whether to leave out all that went well. */
};

/* Prints what was run, what failed, and what that means (summary.c). */
void sweep_print_summary(const struct sweep_report *report,
                         const struct sweep_summary *summary, FILE *out);

/* Prints the command that reproduces the first failure, if any (summary.c). */
void sweep_print_first(const struct sweep_report *report, FILE *out);

/* Returns whether the scenario is idle, for which --strict fails: a part of it
 * (such as a fault) tested nothing, or no seed of it was run (idle.c). */
bool sweep_scenario_is_idle(const struct sweep_report *report,
                            const struct sweep_scenario *scenario);

/* Prints a line for each untested part or scenario (idle.c). */
void sweep_print_idle(const struct sweep_report *report, FILE *out);

/* Prints which shards and seeds are missing, if any (summary.c). */
void sweep_print_missing(const struct sweep_report *report, FILE *out);

/* Returns JUnit's XML, to be freed, with a test case for each corpus file and
 * each scenario. With `strict`, a scenario also fails if a part tested nothing.
 * An incomplete `merged` report has one more case, which fails (junit.c). */
char *sweep_report_junit(const struct sweep_report *report, bool strict,
                         bool merged);

/* Writes the JSON and JUnit files, and reports to GitHub Actions. Returns
 * false, after printing the reason, if a file cannot be written (json.c). */
bool sweep_publish(const struct report_files *files,
                   const struct sweep_report *report);

/* If GitHub runs the command, prints annotations to `out`, and a summary into
 * the file that GitHub names, or a line on stderr if that cannot be written
 * (github.c). */
void sweep_report_to_github(const struct sweep_report *report, FILE *out);

#endif
