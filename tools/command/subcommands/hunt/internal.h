/* Internal interface of a hunt, a mutation test. A "start" is one of a mutant's
 * numbered searches, each with its own seeds, which ends in a "find" (a run
 * fails) or an "escape". A "ground" is the scenarios that a mutant runs, and an
 * "ablation" repeats a find without one nemesis. */
#ifndef TOOLS_HUNT_INTERNAL_H
#define TOOLS_HUNT_INTERNAL_H

#include "tools/command/subcommands/hunt/hunt.h"

#define ALL_NEMESES UINT32_MAX /* As a task's `nemesis`: none is left out. */
#define NO_MUTANT UINT32_MAX   /* As a task's `mutant`: the control runs. */

/* The state of a running hunt. */
struct hunter {
    struct driver driver;        /* Runs the jobs in worker processes. */
    struct hunt *hunt;           /* Options and results. */
    size_t n_first;              /* Number of starts planned at the outset. */
    size_t next;                 /* Index of the next of them to begin. */
    uint32_t n_found, n_escaped; /* Counts of starts, by their result. */
    uint32_t n_tasks, n_done;    /* Tasks made so far, and those that ended. */
};

/* One worker's job: a start, a run of the control, or an ablation. `take` is
 * called with the outcome of each of its runs. */
struct task {
    struct job job;
    struct hunter *hunter;
    uint32_t mutant; /* Index of the mutant; NO_MUTANT for the control. */
    uint32_t ground, start; /* Index of its ground and its start. */
    uint32_t nemesis; /* Index that an ablation leaves out, or ALL_NEMESES. */
    char *without;    /* Owned list of nemeses for --without, or NULL. */
    void (*take)(struct task *task, const struct outcome *outcome);
    bool is_over; /* Set by `take` if no further run is wanted. */
};

/* --- hunt.c --------------------------------------------------------------- */

/* Returns the control's result for this ground and start. */
struct hunt_control *hunt__control_at(const struct hunt *hunt, uint32_t ground,
                                      uint32_t start);

/* Prints a progress line for a mutant once its starts are over and its finds
 * are checked. On a terminal, the progress bar is shown instead. */
void hunt__print_mutant(struct hunter *hunter, uint32_t mutant);

/* --- repeating a run (ablation.c) ----------------------------------------- */

/* Repeats the run that found a mutant: on the control, and without each of its
 * nemeses, to learn which are required. */
void hunt__examine_find(const struct task *found);

/* --- the control (control.c) ---------------------------------------------- */

/* Runs the control with the seeds of `start`, if all of the ground's mutants
 * are done with that start; otherwise does nothing. */
void hunt__begin_control(struct hunter *hunter, uint32_t ground,
                         uint32_t start);

/* --- jobs (jobs.c) -------------------------------------------------------- */

/* Returns the job of a copy of `task`, which frees itself at its end. The
 * executable `program` runs the start's seeds through the ground's scenarios,
 * for `cpu_us` of processor time (0: without end). */
struct job *hunt__seeds_job(const struct task *task, const char *program,
                            uint64_t cpu_us);

/* Like hunt__seeds_job(), for only the run that found the mutant. */
struct job *hunt__single_job(const struct task *task, const char *program);

/* Writes how a run failed, such as "crash" or a property's name; else "". */
void hunt__name_outcome(const struct outcome *outcome,
                        char what[FAILURE_WHAT_SIZE]);

/* Returns whether the outcome is the worker's exit with status 0, not a run. */
bool hunt__has_quit(const struct outcome *outcome);

/* --- grounds (grounds.c) -------------------------------------------------- */

/* Gives each mutant its ground, and reads their scenarios. Returns false, after
 * printing why, if one is not valid. The caller always frees the grounds. */
bool hunt__assign_grounds(struct hunt *hunt);
void hunt__free_grounds(struct hunt *hunt);

/* --- scenarios (scenarios.c) ---------------------------------------------- */

/* Reads the file with the request's options; false after printing why not. */
bool hunt__read_scenario(struct hunt_scenario *scenario,
                         const struct run_request *request, const char *path);

/* Sets `drawn[i]` to whether nemesis i was on in the failing run of `at`. */
void hunt__draw(const struct hunt_scenario *scenario,
                const struct hunt_start *at, bool *drawn);
void hunt__free_scenario(struct hunt_scenario *scenario);

/* --- metrics (metrics.c) -------------------------------------------------- */

/* Buffer size, in bytes, for the text of a table cell or a metric. */
#define HUNT_CELL_SIZE 256u

/* What a start cost: runs, steps (inputs to nodes), or processor time. */
enum hunt_metric { METRIC_RUNS, METRIC_STEPS, METRIC_TIME };

/* Returns whether the start found its mutant, as confirmed by the control. */
bool hunt__is_found(const struct hunt_start *start);

/* Returns how many finds are void, because the control fails likewise. */
uint32_t hunt__count_shared(const struct hunt *hunt);

/* Computes the median and maximum of a metric over a mutant's finished starts.
 * Time is processor time in microseconds. An escape counts as UINT64_MAX. */
void hunt__measure(const struct hunt *hunt, size_t mutant,
                   enum hunt_metric metric, uint64_t *median, uint64_t *worst);

/* Returns the median, or the upper of two, and sorts the numbers. */
uint64_t hunt__median_of(uint64_t *numbers, size_t count);

/* Returns a number of that metric as text; "-" for an escape. */
struct sim_phrase hunt__format(uint64_t number, enum hunt_metric metric);

/* Prints the tables of the mutants and the nemeses (table.c). */
void hunt__print_tables(const struct hunt *hunt, bool markdown, FILE *out);

#endif
