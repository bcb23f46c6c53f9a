/* `raftsim measure` runs one scenario with the same seeds in each row of a grid
 * of settings, for each Raft under test, and computes statistics such as
 * recovery times. They depend on neither the workers nor the wall clock. */
#ifndef TOOLS_MEASURE_H
#define TOOLS_MEASURE_H

#include "tools/command/report/statistics/format.h"
#include "tools/command/report/statistics/plot.h"
#include "tools/command/subcommands/measure/axes.h"
#include "tools/command/workers/jobs/plan.h"

/* The measured quantities, in thousandths of their unit. Values 0 to 2 are
 * those of enum sim_sampled, in ms: the time from a fault to the next leader,
 * that to the next response, and client latency. */
enum quantity {
    QUANTITY_COMMITS = SIM_SAMPLED_COUNT, /* Commits per second. */
    QUANTITY_NEEDLESS, /* Elections per run that replaced a healthy leader. */
    QUANTITY_COUNT,    /* The number of quantities. */
};

struct quantity_text {
    const char *name;    /* Name in JSON and CSV. */
    const char *title;   /* Heading for people. */
    const char *brief;   /* Short title for the head of a column. */
    const char *meaning; /* Definition of the quantity. */
    const char *if_none; /* Reason to print if it has no samples. */
    enum plot_unit unit;
};

extern const struct quantity_text quantities[QUANTITY_COUNT];

/* The name of each statistic, such as "median", in JSON and CSV. */
extern const char *const statistic_names[STATISTIC_COUNT];

/* The runs of a row that failed in the same way. */
struct row_failure {
    struct failed_run first; /* The earliest of them. */
    uint64_t count;
};

/* One combination of settings and Raft, with the results of its runs. Its
 * `baseline` has the figures to compare with, from the file of --beside. */
struct row {
    size_t grid_index;          /* Index of its settings in the grid. */
    struct run_request request; /* Options; the row owns `request.set`. */
    char *text;                 /* Scenario's JSON, as it is run. */
    uint64_t n_runs, n_failed;  /* Counts of all runs, and the failed. */
    uint64_t n_unrecovered; /* Runs with a fault that they never got over. */
    uint32_t lacks;         /* SIM_FEATURE_... bits that its node is missing. */
    struct remark_counts remarks; /* What its runs have not tested. */
    struct sample_set sample_sets[QUANTITY_COUNT];
    struct summary summaries[QUANTITY_COUNT];
    struct estimate baseline[QUANTITY_COUNT][STATISTIC_COUNT];
    struct row_failure *failures; /* One for each way in which runs failed. */
    size_t n_failures, failures_capacity;
};

struct measurement {
    /* The workers' runs; first, so that callbacks can cast it to this type. */
    struct plan plan;
    /* The command line sets the fields from here to `command`. */
    struct run_request request; /* Options that all rows share. */
    struct axes axes;           /* The settings that are varied. */
    struct strvec nodes; /* Values of --node; empty for the built-in Raft. */
    struct option_seeds seeds; /* Seeds that each row runs. */
    const char *failures;      /* Directory for saved failures. */
    const char *program;       /* Name of raftsim, as typed. */
    const char *scenario_name; /* Scenario's name or path, as typed. */
    char *command;             /* Command line that repeats the measurement. */

    char *path, *description; /* Path and description of the scenario. */
    char *baseline_name;      /* Label of the --beside figures, or NULL. */
    char *baseline_source;    /* Their citation, or NULL. */
    struct row *rows;         /* Rows by grid index, then by node. */
    size_t n_rows;
    enum driver_end end; /* Why the runs ended. */
};

/* Makes the rows, loads their nodes and reads their scenarios. Returns
 * EXIT_AS_EXPECTED, or another code after printing why. The caller clears the
 * measurement, whatever is returned. */
enum exit_code measure_prepare(struct measurement *measurement);

/* Calls measure_prepare(), and reads the baseline that `operand`, the value of
 * --beside, names. If nothing is varied, the baseline's rows are measured. */
enum exit_code baseline_prepare(struct measurement *measurement,
                                const char *operand);

/* Runs each row with each seed, and stores the results in the rows. */
void measure_run(struct measurement *measurement);

/* Returns the worst exit code of all runs. */
enum exit_code measure_exit_code(const struct measurement *measurement);

/* Returns the first row that has not evaluated what the user has asked for, or
 * NULL. */
const struct row *measure_undecided_row(const struct measurement *measurement);

void measure_clear(struct measurement *measurement);

/* --- texts that the outputs share (labels.c) ------------------------------ */

/* Returns the command that repeats a run of the row, to be freed. It is `run`,
 * or `view` if `prefers_viewer` is set and the viewer is built in. */
char *measure_command(const struct measurement *measurement,
                      const struct row *row, uint64_t seed,
                      bool prefers_viewer);

/* Returns the cells that label a row, to be freed: the values of the keys that
 * tell rows apart (of all varied keys, with `all_columns`), and its node if
 * needed. For a NULL `row`, it returns the headings, which are the keys. */
struct strvec measure_label_cells(const struct measurement *measurement,
                                  const struct row *row, bool all_columns);

/* Returns those cells joined into one text, to be freed: "300ms, 5". */
char *measure_label(const struct measurement *measurement,
                    const struct row *row);

/* Returns the names of the measured Rafts, joined by "and", to be freed. */
char *measure_implementations(const struct measurement *measurement);

/* Returns a sentence, to be freed, on the features that nodes[node] lacks and
 * the scenario would use, or NULL if there are none. */
char *measure_missing_features(const struct measurement *measurement,
                               size_t node);

/* Return whether any row has samples (or a baseline) of an enum quantity. */
bool measure_has_samples(const struct measurement *measurement,
                         size_t quantity);
bool measure_has_baseline(const struct measurement *measurement,
                          size_t quantity, enum statistic statistic);

/* Returns the quantity that decides which run of the row is the worst: the
 * first that has samples, or QUANTITY_COUNT. */
size_t measure_main_quantity(const struct row *row);

/* --- the outputs: table, CSV, JSON and HTML; texts are to be freed -------- */

void measure_print(const struct measurement *measurement, FILE *out);
char *measure_csv(const struct measurement *measurement);
char *measure_json(const struct measurement *measurement);
char *measure_page(const struct measurement *measurement);

#endif
