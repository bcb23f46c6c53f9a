/* Prints the report of one simulated run, as text or as JSON. The verdict says
 * whether the run ended as the scenario expects. */
#ifndef TOOLS_REPORT_H
#define TOOLS_REPORT_H

#include "sim/base/text.h"
#include "tools/command/cli/command.h"
#include "tools/command/host/program/cost.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/runner/other_rafts.h"
#include "tools/command/workers/runner/runner.h"

struct failures;
struct lines;
struct replay;
struct scenario_source;
struct sim_json_writer;
struct sim_tables;
struct timeline;

/* This many of the steps before a failure are printed. */
#define REPORT_LAST_STEPS 20u

/* Why --strict fails a run. */
#define REPORT_TESTED_NOTHING                                                  \
    "a part of the scenario tested nothing, or not what it seems to"

struct report {
    const char *path; /* Path of the scenario, as typed. */
    const struct sim_scenario *scenario;
    const struct runner_options *options;
    const struct runner_outcome *outcome;
    char *last_steps; /* Lines of the trace, or NULL. */
    bool twice;       /* Two runs of the seed were compared in full. */
    bool differs;     /* Any repetition, even a partial one, differed. */
    const struct sim_difference *difference; /* How they differ, or NULL. */
    const char *repro_command;               /* Command that repeats the run. */
    const char *explain_command; /* Command that explains a violation. */
    bool reads_stream; /* Whether `path` is a pipe, readable only once. */
    /* Warning that the file is from another Raft or raftsim, or NULL. */
    const char *origin_warning;
    const char *saved_path;      /* Path of the saved failure, or NULL. */
    const struct replay *replay; /* NULL unless a failure was replayed. */
    /* What the run did not test, or NULL if that is unknown. */
    const struct sim_remarks *remarks;
    const struct sim_expectations *expectations; /* Or NULL. */
    const struct strvec *sources; /* Files that the nodes loaded, or NULL. */
    const struct sim_samples *samples; /* Measured latencies, or NULL. */
    const struct lines *line_coverage; /* Source lines that ran, or NULL. */
    const struct program_cost *cost;   /* Where its time went, or NULL. */
    const struct diagnosis *diagnosis; /* That of --identify or --diagnose. */
    const struct scenario_source *source; /* Its file's text, or NULL. */
    const struct sim_tables *tables;      /* Those of its violation, or NULL. */
    struct timeline *timeline; /* That of a short report that is not quiet. */
    struct unmet_needs unmet_needs; /* What the Raft lacks for it. */
    bool continues; /* The run is made again, past the check that it failed. */
    const char *continues_at; /* Only at this kind of message, unless NULL. */
    bool strict;              /* --strict: remarks make the run fail. */
    bool is_quiet;   /* Only the failure and the verdict are printed. */
    bool is_allowed; /* The run failed, and --allow waives that. */
    const struct failures *failures; /* All of them, or NULL. */
    bool is_single;                  /* The command makes no other run. */
    bool is_short;                   /* The report fits on a screen. */
};

/* Repeats a run that violated a property or the node interface, unless it is
 * known to differ. It sets `differs`, and `last_steps`, to be freed. */
void report_repeat_failure(struct report *report);

/* Returns the command's exit code for this run, with --strict and --allow. */
enum exit_code report_exit_code(const struct report *report);

/* Returns whether a run that is as expected fails because of its remarks. */
bool report_fails_strict(const struct report *report);

/* Returns whether the run was safe, but the node lacks what the scenario needs.
 */
bool report_is_not_tested(const struct report *report);

/* Returns whether nothing fails the run, but it has not evaluated all that the
 * user has asked for. Its command passes only if another seed makes up for
 * that.
 */
bool report_is_undecided(const struct report *report);

/* Returns one line that names the Raft that runs, to be freed. */
char *report_implementation(const struct runner_options *options);

/* Ends the verdict's line with report_implementation() in parentheses. */
void report_end_verdict(const struct runner_options *options, FILE *out);

/* Writes "node" (the value of --node), "substituted" (libraries that its build
 * replaced) and "guesses" (what raftsim had to assume about the program). */
void report_put_implementation(struct sim_json_writer *json,
                               const struct runner_options *options);

/* Prints the summary, for people. */
void report_print(const struct report *report, FILE *out);

/* Returns whether the report lists the property: the optional ones are checked
 * and listed only if the scenario's "expect" has "keeps_promises": true. */
bool report_has_property(const struct report *report,
                         enum sim_property property);

/* Prints the scenario's description, if it has one (report_screen.c). */
void report_print_description(const struct report *report, FILE *out);

/* Prints what a violation is, in sentences or in the report's table of
 * operations (report_failure.c). */
void report_print_violation(const struct report *report, FILE *out);

/* Prints the summary for programs: one JSON object on one line. */
void report_print_json(const struct report *report, FILE *out);

/* What is known of a run whose node ended its process. */
struct death_report {
    const char *path; /* Path of the file that was run, as typed. */
    const struct runner_options *options;
    uint64_t seed, steps; /* Its seed, and the number of steps made. */
    const struct failure *failure;
    const struct failures *failures;   /* That and the earlier ones, or NULL. */
    const struct diagnosis *diagnosis; /* The stack, if that is known. */
    const char *last_steps;            /* Lines of the trace, or NULL. */
    const struct replay *replay;       /* NULL unless a failure was replayed. */
    const char *repro_command;         /* Command that repeats the run. */
    bool is_allowed;                   /* --allow waives the failure. */
    bool for_explain; /* Whether to print the JSON of 'raftsim explain'. */
};

/* Prints such a run as one JSON object on one line. */
void report_print_death_json(const struct death_report *report, FILE *out);

/* Returns the failure that stands for the run. Its `problem` says why the run
 * is not as expected, even if that is no failure, as with --strict. */
struct failure report_failure(const struct report *report);

/* Prints that as one line among many, after "FILE, seed 7: ". */
void report_print_short(const struct report *report, FILE *out);

/* Returns whether 'raftsim explain' can trace what went wrong. */
bool report_can_be_explained(const struct report *report);

/* Prints the remarks on what tested nothing, if any, under a title. */
void report_print_remarks(const struct sim_remarks *remarks,
                          const struct scenario_source *source, FILE *out);

/* --- the expectations (report_expectations.c) ----------------------------- */

/* Returns how many the run has not checked. */
size_t report_n_unchecked(const struct report *report);

/* Returns whether the one at this JSON pointer is among those. */
bool report_lists_as_unchecked(const struct report *report,
                               const char *pointer);

/* Returns how many faults of the script have failed the run by not happening.
 */
size_t report_n_missed_faults(const struct sim_run_result *result);

/* Returns "FILE:LINE" for a JSON pointer into the scenario, or "" if the file
 * does not have that value. */
struct sim_phrase report_place(const struct report *report,
                               const char *pointer);

/* Prints an empty line and the table of the expectations, with the faults that
 * never happened. A quiet report has only the rows that were missed. */
void report_print_expectations(const struct report *report, FILE *out);

/* Writes the member "expectations". */
void report_put_expectations(struct sim_json_writer *json,
                             const struct sim_expectations *list);

/* --- other parts ---------------------------------------------------------- */

#define REPORT_NO_CHECKS "CHECKS WERE OFF (--no-checks): nothing was verified."

/* The metrics begin in this column, after two spaces and their labels. */
#define REPORT_INDENT 17

/* Prints the run's measurements, such as latencies (report_metrics.c). */
void report_print_metrics(const struct report *report, FILE *out);

/* Prints the metric "lacks", if the scenario uses features that the node lacks.
 */
void report_print_missing_features(const struct report *report, FILE *out);

/* Prints what was checked, and what was not (report_properties.c). */
void report_print_properties(const struct report *report, FILE *out);

/* Prints the values that the seed chose from ranges, among the metrics. */
void report_print_drawn(const struct sim_scenario *scenario, FILE *out);
/* Prints those values as comments at the head of a trace. */
void report_trace_drawn(const struct sim_scenario *scenario, FILE *out);
/* Writes those values as a member of the open JSON object. */
void report_put_drawn(struct sim_json_writer *json,
                      const struct sim_scenario *scenario);

/* Returns whether clients waited for requests of `kind`: an enum sim_operation
 * such as a write, or SIM_WAITS_FOR_SESSION for opening a session. */
bool report_has_waits(const struct sim_run_result *result, uint32_t kind);

/* Prints how two runs of one seed differ: the report's `difference`. */
void report_print_difference(const struct report *report, unsigned width,
                             FILE *out);

/* Returns that difference without the advice, to be freed. */
char *report_difference_text(const struct sim_difference *difference);

#endif
