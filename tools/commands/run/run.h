/* What the parts of `raftsim run` share. */
#ifndef TOOLS_RUN_H
#define TOOLS_RUN_H

#include "tools/cli/options.h"
#include "tools/cli/progress_bar.h"
#include "tools/cli/seeds.h"
#include "tools/failure/alike.h"
#include "tools/failure/artifact.h"
#include "tools/report/ending.h"
#include "tools/report/remark_counts.h"
#include "tools/report/report.h"
#include "tools/run/draws.h"
#include "tools/run/guide.h"
#include "tools/run/without.h"

struct run {
    const char *program;
    bool has_seed;
    uint64_t seed;
    bool has_seeds;
    struct seeds seeds;
    bool batches; /* standard input says which seeds of which files */
    bool until_failure;
    bool many; /* seeds: a line for each that fails is all that is told */
    uint64_t double_check; /* seeds that it divides run twice; 0: none does */
    struct without without;
    bool guided;            /* each run learns from those before */
    char draws[DRAWS_SIZE]; /* of the present run; empty: those of its seed */
    struct guide *guide;    /* learns from the present run; NULL: none does */
    const char *trace_path; /* NULL: no trace */
    FILE *trace;            /* opened with the first run */
    bool json;
    bool quiet;           /* nothing is told of a run that is as expected */
    const char *failures; /* the directory that keeps failures; or NULL */
    bool strict;          /* a part that tested nothing is a failure */
    struct remark_counts *counts; /* of many: gets the remarks of each run of
                                     the present file */
    uint64_t max_alike; /* of many, so many of a kind are told and kept */
    struct alike alike;
    struct ending ending;
    bool failed; /* the trace, or standard output, could not be written */
    struct progress_bar bar; /* of many together, or of each */
    char *first_repeat;  /* of many: repeats the first that failed; or NULL */
    char *first_explain; /* explains it; NULL: it cannot be explained */
    bool repeat_reads_stream;
    struct runner_options runner;
};

/* --- run_options.c -------------------------------------------------------- */

/* True if the options are good; else `*code` is what to exit with. */
bool run_take_options(struct run *run, const struct options *options,
                      int *code);

/* Whether they can be done with so many files. If not, that was said. */
bool run_check_files(const struct run *run, int n_files);

/* --- run_scenario.c ------------------------------------------------------- */

/* Opens the trace if one is wanted and none is open, once a scenario is known
 * to be good; false if that failed. Nothing but a trace is overwritten. */
bool run_open_trace(struct run *run);

/* After the last run, whose worst result was `code`: closes the trace, and
 * returns what to exit with. */
enum exit_code run_finish(struct run *run, enum exit_code code);

/* Runs a scenario that is ready to run, and tells of it. `seed` is the one that
 * it was parsed with, from `text`. */
enum exit_code run_scenario(struct run *run, const char *path,
                            const struct artifact_text *text,
                            const struct sim_scenario *scenario, uint64_t seed);

/* --- run_apart.c ---------------------------------------------------------- */

/* As run_scenario(), but a node that ends its process is one more failure. */
enum exit_code run_scenario_apart(struct run *run, const char *path,
                                  const struct artifact_text *text,
                                  const struct sim_scenario *scenario,
                                  uint64_t seed);

/* Saves such a failure, tells of it, and notes it for the end. */
struct death;
void run_tell_death(struct run *run, const char *path,
                    const struct artifact_text *text, uint64_t seed,
                    const struct death *death);

/* --- run_seeds.c, run_batches.c ------------------------------------------- */

/* Of many: a line for a run that was not as expected, nothing for others. */
void run_tell_short(struct run *run, const struct report *report);

/* Runs all files with the first seed, then all with the next, until the last
 * seed or, if that is wanted, the first failure. */
enum exit_code run_seeds(struct run *run, char **files, int count);

/* The worker of a sweep: runs what standard input asks for until it ends, each
 * time as run_seeds() would in a process of its own. A request is "A..B FILE"
 * with a zero byte at its end. */
enum exit_code run_batches(const struct run *run);

#endif
