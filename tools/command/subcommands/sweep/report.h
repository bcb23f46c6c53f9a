/* What came of a sweep, or of several that were merged: which seeds of which
 * scenarios were run, and which of them failed. It is written as JSON and read
 * back, and everything else that is told of a sweep is made from it.
 *
 * Nothing in it depends on the number of workers, on time or on the machine:
 * the same seeds of the same scenarios give the same report, byte for byte,
 * whether they were run in one sweep or in shards that were merged.
 *
 * For each batch of seeds that one sweep ran as a whole there is a digest of
 * how all of its runs ended: where two reports have the same batch, a run that
 * does not repeat shows, also if it was good both times.
 */
#ifndef TOOLS_SWEEP_REPORT_H
#define TOOLS_SWEEP_REPORT_H

#include <stdbool.h>
#include <stdio.h>

#include "tools/command/cli/arguments.h"
#include "tools/command/cli/command.h"
#include "tools/command/failure/failed_run.h"
#include "tools/command/jobs/shards.h"
#include "tools/command/report/field_rows.h"
#include "tools/command/report/files.h"
#include "tools/command/report/remark_counts.h"
#include "tools/command/subcommands/sweep/kept.h"
#include "tools/command/subcommands/sweep/ranges.h"

#define SWEEP_FORMAT "raftsim sweep"
#define SWEEP_FORMAT_VERSION 1u

/* A batch that was run as a whole. */
struct sweep_digest {
    uint64_t batch, value;
};

struct sweep_scenario {
    char *path;               /* as it was given */
    uint64_t hash;            /* of the file's bytes */
    char *shrunk_with;        /* that key of the file, or NULL */
    uint32_t machine_version; /* likewise; reports do not have it */
    struct ranges done;
    uint32_t lacks; /* SIM_FEATURE_... that its runs wanted in vain */
    struct failed_run *failures; /* by seed */
    size_t n_failures, failures_capacity;
    struct sweep_digest *digests; /* by batch */
    size_t n_digests, digests_capacity;
    struct remark_counts remarks; /* of all runs; those of a report without any
                                     are not known */
};

struct sweep_report {
    struct ranges seeds;   /* that were wanted. By time: from the first to the
                              end of all seeds */
    bool by_time;          /* as many of them as there was time for */
    struct shards shards;  /* `has` matters only with `by_time` */
    uint64_t max_steps;    /* SIM_UNLIMITED: no limit */
    uint64_t max_time_us;  /* virtual; 0: no limit */
    uint64_t double_check; /* seeds that it divides were run twice; 0: none */
    bool guided;           /* runs learnt from each other */
    bool single;           /* each seed is a batch: nodes are programs */
    char *node;            /* whose Raft (load/node.h); never NULL */
    struct arguments substituted;     /* see report/implementation.h */
    struct sweep_corpus corpus;       /* what was replayed before */
    struct sweep_scenario *scenarios; /* in the order given */
    uint32_t n_scenarios;
    char *
        diagram; /* of the first failure, for Mermaid; in no file. NULL: none */
};

/* How many seeds its batches have. */
uint32_t sweep_report_batch(const struct sweep_report *report);

/* Puts a failure, which it takes over, in its place by seed. */
void sweep_scenario_add(struct sweep_scenario *scenario,
                        struct failed_run failure);

/* The failure of a seed; NULL if there is none. */
const struct failed_run *
sweep_scenario_failure(const struct sweep_scenario *scenario, uint64_t seed);

/* Puts a digest in its place, unless one is there. */
void sweep_scenario_digest(struct sweep_scenario *scenario,
                           struct sweep_digest digest);

/* --- questions ------------------------------------------------------------ */

/* Runs in all, those that were made twice, and those not as expected. */
uint64_t sweep_report_runs(const struct sweep_report *report);
uint64_t sweep_report_twice(const struct sweep_report *report);
uint64_t sweep_report_failed(const struct sweep_report *report);

/* Whether all that was wanted is there. */
bool sweep_report_is_complete(const struct sweep_report *report);

/* Whether a part, from 1, is there: all of its seeds, if not by time. */
bool sweep_report_has(const struct sweep_report *report, uint32_t shard);

/* The seeds that were wanted and not run, added to `missing`. Of a report by
 * time there are none. */
void sweep_report_missing(const struct sweep_report *report,
                          const struct sweep_scenario *scenario,
                          struct ranges *missing);

/* The highest exit code of its failures, those of the corpus included. */
enum exit_code sweep_report_code(const struct sweep_report *report);

/* Once nothing more is added: a report that has all parts is one of a sweep
 * that was not shared. */
void sweep_report_settle(struct sweep_report *report);

/* All zero is an empty one. */
void sweep_report_clear(struct sweep_report *report);

/* --- as JSON (json.c) ----------------------------------------------------- */

/* These rows describe a report, its object "limits", and a scenario. */
extern const struct field sweep_report_fields[], sweep_limit_fields[],
    sweep_scenario_fields[];

/* One line; to be freed. */
char *sweep_report_json(const struct sweep_report *report);

/* Reads the text of the file at `path`. Returns false, after printing why, if
 * it is not the report of a sweep. The caller clears the report in both cases.
 */
bool sweep_report_parse(struct sweep_report *report, const char *path,
                        const char *text, size_t size);

/* --- joined (merge.c) ----------------------------------------------------- */

/* Adds what `other`, of the file `path`, has. EXIT_AS_EXPECTED; or, after
 * saying so on stderr, EXIT_BAD_INPUT if the two are not of one kind of sweep,
 * and EXIT_BROKEN if the same run ended differently in them. */
enum exit_code sweep_report_merge(struct sweep_report *report,
                                  const struct sweep_report *other,
                                  const char *path);

/* --- for people and other programs ---------------------------------------- */

/* The line of a failure: "FILE, seed 7: ..." (summary.c). */
void sweep_print_failure(const struct sweep_scenario *scenario,
                         const struct failed_run *failure, FILE *out);

/* How a summary is printed. */
struct sweep_summary {
    const char *program;              /* as typed */
    const struct sim_node_type *type; /* that ran; NULL: not known */
    uint64_t max_alike; /* so many failures of a kind were listed */
    bool saved;         /* and saved */
    bool strict;        /* each nemesis that never struck is named */
    bool quiet;         /* nothing of what went well */
};

/* What was run, what failed, and what that says (summary.c). */
void sweep_print_summary(const struct sweep_report *report,
                         const struct sweep_summary *summary, FILE *out);

/* The command that reproduces the first failure, if there is one (summary.c).
 */
void sweep_print_first(const struct sweep_report *report, FILE *out);

/* Returns whether a part of the scenario tested nothing, or no seed of it was
 * run, for which --strict fails (idle.c). */
bool sweep_scenario_is_idle(const struct sweep_report *report,
                            const struct sweep_scenario *scenario);

/* A line for each of these parts (idle.c). */
void sweep_print_idle(const struct sweep_report *report, FILE *out);

/* With --strict: the exit code that comes of it, where it was `code`; says so
 * (idle.c). */
enum exit_code sweep_judge_idle(const struct sweep_report *report,
                                enum exit_code code, FILE *out);

/* Which shards and seeds are missing; nothing if none (summary.c). */
void sweep_print_missing(const struct sweep_report *report, FILE *out);

/* JUnit's XML, a test case for each failure that was kept, and for each
 * scenario, which with `strict` fails also for what tested nothing. A `merged`
 * report that is not complete has one more, which fails. To be freed (junit.c).
 */
char *sweep_report_junit(const struct sweep_report *report, bool strict,
                         bool merged);

/* Writes the files, and reports to GitHub if that runs the command. Returns
 * false, after printing the reason, if a file cannot be written (json.c). */
bool sweep_publish(const struct report_files *files,
                   const struct sweep_report *report);

/* Tells GitHub where it runs the command: annotations to `out`, and a summary
 * into the file that it names, or a line on stderr if that cannot be written
 * (github.c). */
void sweep_tell_github(const struct sweep_report *report, FILE *out);

#endif
