/* Internal interface of a hunt, a mutation test. A "start" is one search for
 * one mutant, a "ground" is the scenarios that it runs, the "control" is the
 * unmutated build, and an "ablation" omits a nemesis (a random fault). */
#ifndef TOOLS_HUNT_INTERNAL_H
#define TOOLS_HUNT_INTERNAL_H

#include "sim/base/text.h"
#include "tools/command/subcommands/hunt/hunt.h"

#define ALL_NEMESES UINT32_MAX
#define NO_MUTANT UINT32_MAX

/* The state of a running hunt. */
struct hunter {
    struct driver driver;
    struct hunt *hunt;
    size_t n_first;              /* Starts that need no earlier result. */
    size_t next;                 /* Index of the next of them to begin. */
    uint32_t n_found, n_escaped; /* Counts of starts, by their result. */
    uint32_t n_tasks, n_done;
};

/* One worker's job: a start, a run of the control, or an ablation. */
struct task {
    struct job job;
    struct hunter *hunter;
    uint32_t mutant; /* Index in the corpus; NO_MUTANT for the control. */
    uint32_t ground, start;
    uint32_t nemesis; /* Index that an ablation leaves out, or ALL_NEMESES. */
    char *without;    /* Owned value of --without, or NULL. */
    void (*take)(struct task *task, const struct outcome *outcome);
    bool is_over; /* Set by `take` if no further run is wanted. */
};

/* --- hunt.c --------------------------------------------------------------- */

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

/* Starts the control once this start is over for all mutants of the ground. */
void hunt__begin_control(struct hunter *hunter, uint32_t ground,
                         uint32_t start);

/* --- jobs (jobs.c) -------------------------------------------------------- */

/* Returns the job of a copy of `task`, which frees itself at its end. It runs
 * all seeds of the start through the scenarios of the ground, for `cpu_us` (0:
 * without end). */
struct job *hunt__seeds_job(const struct task *task, const char *program,
                            uint64_t cpu_us);

/* Like hunt__seeds_job(), for only the run that found the mutant. */
struct job *hunt__single_job(const struct task *task, const char *program);

/* Writes a word for how a run ended (hunt.h), or "" if it was as expected. */
void hunt__name_outcome(const struct outcome *outcome,
                        char what[FAILURE_WHAT_SIZE]);

/* Returns whether the worker has exited without an error, and without a run. */
bool hunt__has_quit(const struct outcome *outcome);

/* --- grounds (grounds.c) -------------------------------------------------- */

/* Gives each mutant its ground, and reads their scenarios. Returns false, after
 * printing why, if one is not valid. The caller frees them in any case. */
bool hunt__assign_grounds(struct hunt *hunt);
void hunt__free_grounds(struct hunt *hunt);

/* --- scenarios (scenarios.c) ---------------------------------------------- */

bool hunt__read_scenario(struct hunt_scenario *scenario,
                         const struct run_request *request, const char *path);

/* Sets `drawn[i]` to whether nemesis i was on in the run that found a
 * mutant. */
void hunt__draw(const struct hunt_scenario *scenario,
                const struct hunt_start *at, bool *drawn);
void hunt__free_scenario(struct hunt_scenario *scenario);

/* --- metrics (metrics.c) -------------------------------------------------- */

/* A cell of a table, or a metric, fits into this size. */
#define HUNT_CELL_SIZE 256u

enum hunt_metric { METRIC_RUNS, METRIC_STEPS, METRIC_TIME };

/* Returns whether the start found its mutant, as confirmed by the control. */
bool hunt__is_found(const struct hunt_start *start);

/* Returns how many finds are void, because the control fails likewise. */
uint32_t hunt__count_shared(const struct hunt *hunt);

/* Computes the median and the maximum of a metric over a mutant's finished
 * starts. An escape counts as UINT64_MAX. */
void hunt__measure(const struct hunt *hunt, size_t mutant,
                   enum hunt_metric metric, uint64_t *median, uint64_t *worst);

/* Returns the median, or the upper of two, and sorts the numbers. */
uint64_t hunt__median_of(uint64_t *numbers, size_t count);

/* Returns a number of that metric as text; "-" for an escape. */
struct sim_phrase hunt__format(uint64_t number, enum hunt_metric metric);

/* Prints the tables of the mutants and the nemeses (table.c). */
void hunt__print_tables(const struct hunt *hunt, bool markdown, FILE *out);

#endif
