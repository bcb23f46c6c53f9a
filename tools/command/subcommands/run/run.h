/* The state of the command `raftsim run`, and the functions that its files
 * share. */
#ifndef TOOLS_RUN_H
#define TOOLS_RUN_H

#include "tools/command/cli/progress_bar.h"
#include "tools/command/failure/artifact.h"
#include "tools/command/failure/duplicates.h"
#include "tools/command/failure/isolation.h"
#include "tools/command/report/failure_list.h"
#include "tools/command/report/remark_counts.h"
#include "tools/command/report/report.h"
#include "tools/command/runner/guide.h"
#include "tools/command/runner/request.h"
#include "tools/command/runner/without.h"

/* The run in progress. It is in memory that a child process shares, so that it
 * can be reported if a node ends that process. */
struct run_state {
    const char *path; /* Path of its scenario. */
    const struct input_text *text;
    uint64_t seed;
    char draws[DRAWS_SIZE];
    uint64_t n_done,
        n_passed;   /* Earlier runs, and those of them that passed. */
    bool io_failed; /* The trace or standard output could not be written. */
};

struct run {
    const char *program;
    struct run_request request; /* The options, with the current run's draws. */
    enum sim_trace_format trace_format;
    const char *junit; /* Path of --junit, or NULL. */
    bool many; /* With --seeds: only a line for each failure is printed. */
    struct guide *guide; /* Guided search of the current file, or NULL. */
    FILE *trace;         /* File of --trace, opened with the first run. */
    struct remark_counts
        *remarks; /* With `many`: remarks of the current file. */
    struct duplicates duplicates;
    struct failure_list *failures;
    struct run_state *state;
    struct progress_bar bar; /* For many runs together, or for each. */
    char *
        first_repeat; /* With `many`: command that repeats the first failure. */
    char *first_explain; /* Command that explains it, or NULL. */
    bool repeat_reads_stream;
    struct sim_text origins; /* Notes of origin.h, for the totals. */
    struct strvec
        guesses; /* Guesses about the node in all runs, for --junit. */
    struct runner_options runner;
};

/* --- run_scenario.c ------------------------------------------------------- */

/* Opens the trace, if one is wanted and none is open, once a scenario is known
 * to be valid. It overwrites only a trace. Returns false if that fails. */
bool run_open_trace(struct run *run);

/* Closes the trace after the last run. Returns the exit code, given that the
 * worst result was `code`. */
enum exit_code run_finish(struct run *run, enum exit_code code);

/* Collects the scenario's note (origin.h), to be printed before the totals. */
void run_add_origin(struct run *run, const char *path,
                    const struct sim_scenario *scenario);
void run_print_origins(const struct run *run);

/* Returns whether little more than the verdict of each run is printed. */
bool run_is_brief(const struct run *run);

/* Runs and reports a scenario, which was parsed from `text` with `seed`.
 * Returns its exit code. */
enum exit_code run_scenario(struct run *run, const char *path,
                            const struct input_text *text,
                            const struct sim_scenario *scenario, uint64_t seed);

/* --- run_isolated.c ------------------------------------------------------- */

/* Notes the run that begins, with the draws of the request. */
void run_set_current(struct run *run, const char *path,
                     const struct input_text *text, uint64_t seed);

/* Does work that makes runs, in a child process if a node might end it. Returns
 * false if one did. The run that was noted last, which there has to be, is then
 * saved, printed and listed as one more failure. */
bool run_isolated(struct run *run, struct isolated_work *work,
                  enum exit_code *code);

/* --- run_seeds.c ---------------------------------------------------------- */

/* Prints a line for a run among many, unless it was as expected. */
void run_print_short(struct run *run, const struct report *report);

/* Runs all files with the first seed, then all with the next, until the last
 * seed or, if that is wanted, the first failure. */
enum exit_code run_seeds(struct run *run, const char *const *files, int count);

/* Works for a sweep: runs what standard input asks for until it ends, each time
 * as run_seeds() would in a process of its own. A request is "A..B FILE" with a
 * zero byte at its end. */
enum exit_code run_batches(const struct run *run);

#endif
