/* What the parts of `raftsim run` share. */
#ifndef TOOLS_RUN_H
#define TOOLS_RUN_H

#include "tools/cli/progress_bar.h"
#include "tools/failure/alike.h"
#include "tools/failure/artifact.h"
#include "tools/failure/died.h"
#include "tools/report/ending.h"
#include "tools/report/remark_counts.h"
#include "tools/report/report.h"
#include "tools/run/guide.h"
#include "tools/run/request.h"
#include "tools/run/without.h"

/* What has to be known when a node has ended the process of the runs. It is in
 * memory that this process shares with that one. */
struct run_state {
    const char *path; /* of the present run */
    const struct input_text *text;
    uint64_t seed;
    char draws[DRAWS_SIZE];
    uint64_t done, good; /* runs before it, of many */
    bool failed; /* the trace, or standard output, could not be written */
};

struct run {
    const char *program;
    struct run_request request; /* its draws are those of the present run */
    enum sim_trace_format trace_format;
    bool many; /* seeds: a line for each that fails is all that is told */
    struct guide *guide; /* learns from the present run; NULL: none does */
    FILE *trace;         /* opened with the first run */
    struct remark_counts *counts; /* of many: gets the remarks of each run of
                                     the present file */
    struct alike alike;
    struct ending *ending;
    struct run_state *state;
    struct progress_bar bar; /* of many together, or of each */
    char *first_repeat;  /* of many: repeats the first that failed; or NULL */
    char *first_explain; /* explains it; NULL: it cannot be explained */
    bool repeat_reads_stream;
    struct sim_text origins; /* the notes of the files, for the totals */
    struct runner_options runner;
};

/* --- run_scenario.c ------------------------------------------------------- */

/* Opens the trace if one is wanted and none is open, once a scenario is known
 * to be good; false if that failed. Nothing but a trace is overwritten. */
bool run_open_trace(struct run *run);

/* After the last run, whose worst result was `code`: closes the trace, and
 * returns what to exit with. */
enum exit_code run_finish(struct run *run, enum exit_code code);

/* Returns the note of origin.h for the scenario at `path`. */
char *run_origin(const struct run *run, const char *path,
                 const struct sim_scenario *scenario);

/* Keeps that note for run_print_origins(), which prints all before the totals.
 */
void run_keep_origin(struct run *run, const char *path,
                     const struct sim_scenario *scenario);
void run_print_origins(const struct run *run);

/* Whether little more than the verdict of each run is printed. */
bool run_is_brief(const struct run *run);

/* Runs a scenario that is ready to run, and tells of it. `seed` is the one that
 * it was parsed with, from `text`. */
enum exit_code run_scenario(struct run *run, const char *path,
                            const struct input_text *text,
                            const struct sim_scenario *scenario, uint64_t seed);

/* --- run_apart.c ---------------------------------------------------------- */

/* Notes the run that begins, with the draws of the request. */
void run_note(struct run *run, const char *path, const struct input_text *text,
              uint64_t seed);

/* Does work that makes runs, in a process of its own if a node might end it.
 * False if one did: then the run that was noted last is one more failure, which
 * was saved, printed and noted for the end. A run has to be noted before. */
bool run_apart(struct run *run, struct died_work *work, enum exit_code *code);

/* --- run_seeds.c, run_batches.c ------------------------------------------- */

/* Of many: a line for a run that was not as expected, nothing for others. */
void run_tell_short(struct run *run, const struct report *report);

/* Runs all files with the first seed, then all with the next, until the last
 * seed or, if that is wanted, the first failure. */
enum exit_code run_seeds(struct run *run, const char *const *files, int count);

/* The worker of a sweep: runs what standard input asks for until it ends, each
 * time as run_seeds() would in a process of its own. A request is "A..B FILE"
 * with a zero byte at its end. */
enum exit_code run_batches(const struct run *run);

#endif
