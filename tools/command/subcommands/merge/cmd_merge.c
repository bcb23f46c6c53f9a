/* The command `raftsim merge` joins the JSON reports of `raftsim sweep` (runs
 * of many seeds) or of `raftsim test`, and prints and writes the result. */
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include "tools/command/cli/file_kind.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/files.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/sweep/kept.h"
#include "tools/command/subcommands/sweep/report.h"
#include "tools/command/subcommands/test/evidence.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/causes/baseline.h"
#include "tools/command/triage/failure/duplicates.h"
#include "tools/command/workers/runner/request.h"

struct option_values {
    struct report_files files;  /* The reports to write. */
    struct run_request request; /* Only its --strict and --max-alike. */
    struct baseline baseline;
    bool verbose;
};

static const struct option_row options[] = {
    {.group = report_files_rows,
     .offset = offsetof(struct option_values, files)},
    {.group = report_lcov_rows,
     .offset = offsetof(struct option_values, files)},
    {.group = run_request_rows,
     .offset = offsetof(struct option_values, request)},
    {.group = baseline_rows,
     .offset = offsetof(struct option_values, baseline)},
    {.name = "verbose",
     .letter = 'v',
     OPTION_FIELD(struct option_values, verbose),
     .help = "For reports of tests, print all that 'raftsim test -v' prints."},
    {0},
};

/* Returns false, after printing why, if the baseline cannot be updated. */
static bool judge_sweep(struct sweep_report *all, struct option_values *command)
{
    if (!sweep_apply_baseline(&command->baseline, all, false)) {
        return false;
    }
    sweep_decide(all, &command->baseline, command->files.strict,
                 !sweep_report_is_complete(all));
    sweep_list_late_failures(all);
    return true;
}

/* Prints and writes the merged sweep, with up to `max_alike` equal failures.
 * Returns the exit code. */
static enum exit_code publish_sweep(const struct sweep_report *all,
                                    const char *program,
                                    const struct report_files *files,
                                    uint64_t max_alike)
{
    const struct sweep_summary summary = {
        .program = program, .max_alike = max_alike, .strict = files->strict};
    struct duplicates duplicates = {0};
    FILE *out = report_files_out(files);
    enum exit_code code = all->decision.exit_code;
    for (size_t i = 0; i < all->corpus.count; i++) {
        sweep_kept_print(&all->corpus.items[i], out);
    }
    for (uint32_t i = 0; i < all->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &all->scenarios[i];
        for (size_t k = 0; k < scenario->n_failures; k++) {
            const struct failed_run *failure = &scenario->failures[k];
            if (duplicates_add(&duplicates, scenario->path, &failure->id,
                               failure->seed) <= max_alike) {
                sweep_print_failure(scenario, failure, out);
            }
        }
    }
    duplicates_clear(&duplicates);
    sweep_print_summary(all, &summary, out);
    sweep_print_missing(all, out);
    sweep_print_first(all, out);
    sweep_print_verdict(all, out);
    if (!sweep_publish(files, all) && code < EXIT_BAD_INPUT) {
        code = EXIT_BAD_INPUT;
    }
    return code;
}

static enum exit_code publish_test(struct test_verdict *all,
                                   const char *program,
                                   struct option_values *command)
{
    FILE *out = report_files_out(&command->files);
    all->is_missing_shards = all->shards.count > 1;
    if (!test_apply_baseline(&command->baseline, all, program)) {
        return EXIT_BAD_INPUT;
    }
    test_decide(all, &command->baseline);
    if (command->verbose) {
        test_print(all, program, out);
    } else {
        test_print_short_causes(all, program, false, out);
        test_print_short_rest(all, program, false, out);
    }
    return test_publish(all, &command->files, program) ? all->decision.exit_code
                                                       : EXIT_BAD_INPUT;
}

/* The report of a test or of a sweep. The other member stays empty. */
struct any_report {
    bool is_test;
    struct test_verdict verdict;
    struct sweep_report sweep;
};

/* Reads a report in one pass, because it may be a pipe. The first report
 * decides whether tests or sweeps are merged. Returns false on an error. */
static bool read_report(struct any_report *report, const char *path,
                        bool is_first, const struct report_files *files)
{
    size_t size = 0;
    char *text = input_read_any(path, &size);
    enum file_kind kind = text != NULL ? file_kind_of(text, size) : FILE_OTHER;
    bool is_test = is_first ? kind == FILE_VERDICT : report->is_test;
    bool good = text != NULL;
    if (kind == (is_test ? FILE_SWEEP_REPORT : FILE_VERDICT)) {
        complain("%s: reports of tests and of sweeps cannot be joined; merge "
                 "each kind separately",
                 input_name(path));
        good = false;
    } else if (good && !is_test && files->lcov != NULL) {
        good = options_usage_error("merge",
                                   "--lcov needs reports of 'raftsim test'");
    } else if (good && is_first) {
        good = report_files_check(files,
                                  is_test ? FILE_VERDICT : FILE_SWEEP_REPORT);
    }
    report->is_test = is_test;
    good = good &&
           (is_test ? test_verdict_parse(&report->verdict, path, text, size)
                    : sweep_report_parse(&report->sweep, path, text, size));
    free(text);
    return good;
}

/* Only shards with a baseline go on after a breach, and only the merged runs
 * show whether a rate has risen. So all commands have one, or none. */
static bool load_baseline(struct baseline *baseline,
                          const struct any_report *report)
{
    bool had_one = report->verdict.has_baseline || report->sweep.has_baseline;
    if (had_one == (baseline->path != NULL)) {
        return baseline_load(baseline, "merge", 1);
    }
    return options_usage_error(
        "merge", had_one ? "the shards had --baseline, so give it here too"
                         : "--baseline needs reports that were made with it");
}

/* Merges all reports or none, because a missing one would go unnoticed. */
static enum exit_code cmd_merge(const struct command_line *line)
{
    struct option_values *command = line->values;
    struct report_files *files = &command->files;
    struct any_report all = {.is_test = false};
    enum exit_code code = EXIT_BAD_INPUT;
    files->strict = command->request.strict;
    files->merged = true;
    if (read_report(&all, line->operands[0], true, files) &&
        load_baseline(&command->baseline, &all)) {
        sweep_report_finalize(&all.sweep);
        code = EXIT_AS_EXPECTED;
    }
    for (int i = 1; i < line->n_operands && code == EXIT_AS_EXPECTED; i++) {
        const char *path = line->operands[i];
        struct any_report one = {.is_test = all.is_test};
        if (!read_report(&one, path, false, files) ||
            (all.is_test &&
             !test_verdict_merge(&all.verdict, &one.verdict, path))) {
            code = EXIT_BAD_INPUT;
        } else if (!all.is_test) {
            code = sweep_report_merge(&all.sweep, &one.sweep, path);
        }
        test_verdict_clear(&one.verdict);
        sweep_report_clear(&one.sweep);
    }
    if (code == EXIT_AS_EXPECTED && !all.is_test &&
        !judge_sweep(&all.sweep, command)) {
        code = EXIT_BAD_INPUT;
    }
    if (code == EXIT_AS_EXPECTED) {
        code = all.is_test ? publish_test(&all.verdict, line->program, command)
                           : publish_sweep(&all.sweep, line->program, files,
                                           command->request.max_alike);
    }
    baseline_clear(&command->baseline);
    test_verdict_clear(&all.verdict);
    sweep_report_clear(&all.sweep);
    return code;
}

extern const struct help_section merge_page[];

const struct help_page help_merge = {
    .name = "merge",
    .purpose = "join the reports of sweeps or tests",
    .run = cmd_merge,
    .usage = "REPORT...",
    .options = options,
    .size = sizeof(struct option_values),
    .operands = OPERANDS_FILES,
    .needs = "reports that 'raftsim sweep --json' wrote",
    .sections = merge_page,
};
