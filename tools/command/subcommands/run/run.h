/* Internal interface of `raftsim run`, which runs scenario files with one seed
 * or many, prints a report of each run, and saves the failures. A scenario is a
 * JSON file that describes a cluster, its faults and the expected result. A
 * part of it, such as a fault, is untested if it never took effect. */
#ifndef TOOLS_RUN_H
#define TOOLS_RUN_H

#include "tools/command/cli/progress_bar.h"
#include "tools/command/report/failure_list.h"
#include "tools/command/report/remark_counts.h"
#include "tools/command/report/report.h"
#include "tools/command/triage/failure/debug.h"
#include "tools/command/triage/failure/duplicates.h"
#include "tools/command/triage/failure/isolation.h"
#include "tools/command/workers/runner/demands.h"
#include "tools/command/workers/runner/guide.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/source.h"
#include "tools/command/workers/runner/without.h"

/* The run in progress. It is in memory that a child process shares, so that it
 * can be reported if a node ends that process. */
struct run_state {
    const char *path;              /* Path of its scenario. */
    const struct input_text *text; /* Text of its scenario. */
    uint64_t seed;
    char draws[DRAWS_SIZE]; /* Seeds that chose its settings: "17,4", or "". */
    uint64_t n_done, n_passed; /* Counts of the earlier runs. */
    uint64_t n_not_tested;     /* Those of `n_passed` that had unmet needs. */
    uint64_t n_unchecked; /* Those with an undecided expectation instead. */
    bool is_undecided;    /* Whether report_is_undecided() for the last run. */
    struct unmet_needs unmet_needs; /* Those of the last such run. */
    char limits[4096]; /* For JUnit, what the last run has left unchecked. */
    bool io_failed;    /* Whether some output could not be written. */
};

/* What the options ask of each run. The worker of another command has options
 * like a user's, so no other code needs to know whom it serves. */
struct run_mode {
    /* What the first run collects: */
    bool is_brief; /* It lists no expectations, and notes no drawn values. */
    bool skips_statistics; /* This implies `is_brief`. */
    bool keeps_tail;       /* It keeps the trace of its last steps. */
    bool finds_blame;      /* It is recorded; this implies a `diagnosis`. */

    /* How a failed run is repeated: */
    enum {
        RUN_REPEAT_NEVER,
        RUN_REPEAT_ONCE,  /* To check that it is reproducible. */
        RUN_REPEAT_FULLY, /* Also for what the nodes did. */
    } repeat;
    enum {
        RUN_DIAGNOSE_NOTHING,
        RUN_DIAGNOSE_STEP,      /* The guilty step and its rule. */
        RUN_DIAGNOSE_STATEMENT, /* Also the guilty line. */
    } diagnosis;
    bool keeps_going; /* It is made again, past a survivable check. */

    /* What is printed: */
    enum {
        RUN_PRINT_SCREEN,  /* One screen for each run. */
        RUN_PRINT_DETAILS, /* The whole summary of each run. */
        RUN_PRINT_LINE,    /* One line for each failed run. */
        RUN_PRINT_JSON,    /* One line for each run. */
    } output;
    bool prints_totals; /* Totals and annotations follow the reports. */
    FILE *notes; /* For other sentences: stdout, or stderr beside JSON. */
};

struct run {
    const char *program;        /* raftsim's name, as typed. */
    struct run_request request; /* The current run's command-line options. */
    struct run_mode mode;       /* It is set once the node is loaded. */
    struct debug_request debug;
    enum sim_trace_format trace_format;
    const char *junit;   /* Path of the JUnit report to write, or NULL. */
    bool details;        /* Whether --details was given. */
    bool many_seeds;     /* Whether --seeds or --until-failure was given. */
    struct guide *guide; /* State of a coverage-guided search, or NULL. */
    FILE *trace;         /* File of --trace, opened with the first run. */
    struct remark_counts *remarks; /* Scenario's untested parts, or NULL. */
    /* What was dropped from the current scenario, or changed in it. */
    const struct sim_remarks *changes;
    const struct demands *demands;        /* Those of the current scenario. */
    const struct scenario_source *source; /* NULL with many seeds. */
    bool is_single;                /* Whether the command makes only one run. */
    struct duplicates duplicates;  /* Counts of equal failures. */
    struct failure_list *failures; /* Failures to list at the end. */
    struct run_state *state;       /* The run in progress. */
    struct progress_bar bar; /* Progress of all runs, or of the current one. */
    char *first_repro;       /* Command to rerun the first failed seed. */
    char *first_explain;     /* Command that explains it, or NULL. */
    bool needs_same_input;   /* Whether those commands read a piped scenario. */
    struct sim_text origin_warnings; /* Warnings on shrunk scenarios. */
    struct strvec guesses;           /* What raftsim assumed about the Raft. */
    struct strvec paths, operands;   /* Scenarios, and names for commands. */
    struct runner_options runner;    /* Options of the simulation itself. */
};

/* --- run_scenario.c ------------------------------------------------------- */

/* Opens the trace, if one is wanted and none is open, once a scenario is known
 * to be valid. It overwrites only a trace. Returns false if that fails. */
bool run_open_trace(struct run *run);

/* Closes the trace after the last run. Returns the exit code, given that the
 * worst result was `code`. */
enum exit_code run_finish(struct run *run, enum exit_code code);

/* Runs and reports a scenario, which was parsed from `text` with `seed`.
 * Returns its exit code. */
enum exit_code run_scenario(struct run *run, const char *path,
                            const struct input_text *text,
                            const struct sim_scenario *scenario, uint64_t seed);

/* --- run_demands.c -------------------------------------------------------- */

/* Remarks on each key of the user whose feature the Raft lacks. Returns what it
 * lacks, unless --portable excuses that. */
struct unmet_needs run_remark_lacking(const struct run *run,
                                      const struct sim_scenario *scenario,
                                      struct sim_remarks *remarks);

/* Remarks on each of the run's `expectations` that the user has stated, and
 * that was not checked although no unexpected failure has ended the run. */
void run_remark_undecided(const struct run *run, const struct report *report,
                          const struct sim_expectations *expectations,
                          struct sim_remarks *remarks);

/* --- run_print.c ---------------------------------------------------------- */

/* Prints the report of a run, with the commands that repeat it, and counts it
 * for the totals. A `surplus` failure is one of too many equal ones, which only
 * JSON prints. */
void run_print_report(struct run *run, struct report *report, bool surplus);

/* Keeps what the run has left unchecked, if a JUnit report is wanted. */
void run_note_limits(struct run *run, const struct report *report);

/* Prints why `file` could not be written, which ends the command. */
void run_print_write_error(struct run *run, const char *file, int error);

/* Collects a warning if the scenario was minimized (shrunk) with another Raft
 * or raftsim version. run_print_origins() prints them before the totals. */
void run_add_origin(struct run *run, const char *path,
                    const struct sim_scenario *scenario);
void run_print_origins(const struct run *run);

/* Prints the line "3 of 5 runs as expected", with another `noun` than "run" if
 * need be. Runs that were not tested are taken out of `n_passed`. */
void run_print_counts(const struct run *run, uint64_t n_passed, uint64_t n_done,
                      const char *noun);

/* Returns the exit code of `n_done` runs whose highest is `code`. If none of
 * them has tested its scenario, or if some scenario `is_undecided`, it says
 * that the result is undecided. */
enum exit_code run_decide(const struct run *run, uint64_t n_done,
                          bool is_undecided, enum exit_code code);

/* --- run_isolated.c ------------------------------------------------------- */

/* Records the run that begins in `run->state`. */
void run_set_current(struct run *run, const char *path,
                     const struct input_text *text, uint64_t seed);

/* Calls `work`, in a child process if a node might end the process, and sets
 * `*code`. Returns false if the child died. It then saves and reports the run
 * of run_set_current(), which must have been called, as a failure. */
bool run_isolated(struct run *run, struct isolated_work *work,
                  enum exit_code *code);

/* --- run_seeds.c ---------------------------------------------------------- */

/* Runs all `count` scenario files with the first seed, then all with the next,
 * until the last seed or, with --until-failure, the first failure. */
enum exit_code run_seeds(struct run *run, const char *const *files, int count);

/* Acts as a worker of `raftsim sweep`: calls run_seeds() for each request on
 * standard input, "A..B FILE" with a closing NUL. Returns the worst code. */
enum exit_code run_batches(const struct run *run);

#endif
