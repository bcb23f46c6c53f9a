#include <stdio.h>
#include <stdlib.h>

#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/failure/duplicates.h"
#include "tools/command/runner/request.h"
#include "tools/command/subcommands/sweep/report.h"
#include "tools/command/subcommands/test/screen.h"

struct command {
    struct report_files files;
    struct run_request request;
    bool verbose;
};

static const struct option_row options[] = {
    {.group = report_files_rows, .offset = offsetof(struct command, files)},
    {.group = report_lcov_rows, .offset = offsetof(struct command, files)},
    {.group = run_request_rows, .offset = offsetof(struct command, request)},
    {.name = "verbose",
     .letter = 'v',
     .type = &option_flag,
     .offset = offsetof(struct command, verbose),
     .help = "For reports of tests, print all that 'raftsim test -v' prints."},
    {0},
};

/* Prints and writes the merged report, and returns the exit code. A missing
 * seed is not known to be as expected. */
static enum exit_code print_report(const struct sweep_report *all,
                                   const char *program,
                                   const struct report_files *files,
                                   uint64_t max_alike)
{
    const struct sweep_summary summary = {
        .program = program, .max_alike = max_alike, .strict = files->strict};
    struct duplicates duplicates = {0};
    FILE *out = report_files_out(files);
    enum exit_code code = sweep_report_code(all);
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
    if (!sweep_report_is_complete(all) && code < EXIT_UNEXPECTED) {
        code = EXIT_UNEXPECTED;
    }
    if (files->strict) {
        code = sweep_strict_exit_code(all, code, out);
    }
    if (!sweep_publish(files, all) && code < EXIT_BAD_INPUT) {
        code = EXIT_BAD_INPUT;
    }
    return code;
}

/* The reports are read in turn, and each only once, because it may be a pipe.
 */
struct reports {
    const struct command_line *line;
    int next;
    const char *path;
    char *text; /* It is NULL after an error has been printed. */
    size_t size;
    bool is_test; /* The first report is one of 'raftsim test'. */
};

/* Refuses the report that was read, if it is not of the first one's kind. */
static void check_kind(struct reports *reports)
{
    enum file_kind kind = file_kind_of(reports->text, reports->size);
    if (reports->next == 1) {
        reports->is_test = kind == FILE_VERDICT;
    } else if (kind == (reports->is_test ? FILE_SWEEP_REPORT : FILE_VERDICT)) {
        fprintf(stderr,
                "raftsim: %s: reports of tests and of sweeps cannot be joined; "
                "merge each kind separately\n",
                input_name(reports->path));
        free(reports->text);
        reports->text = NULL;
    }
}

static bool read_next(struct reports *reports)
{
    free(reports->text);
    reports->text = NULL;
    if (reports->next == reports->line->n_operands) {
        return false;
    }
    reports->path = reports->line->operands[reports->next++];
    reports->text = input_read_any(reports->path, &reports->size);
    if (reports->text != NULL) {
        check_kind(reports);
    }
    return true;
}

static bool parse_sweep(struct sweep_report *report,
                        const struct reports *reports)
{
    return reports->text != NULL &&
           sweep_report_parse(report, reports->path, reports->text,
                              reports->size);
}

/* Merges all reports or none, because a missing one would go unnoticed. */
static enum exit_code merge_sweeps(const struct command *command,
                                   struct reports *reports)
{
    struct sweep_report all = {0};
    enum exit_code code = EXIT_BAD_INPUT;
    if (parse_sweep(&all, reports)) {
        sweep_report_finalize(&all);
        code = EXIT_AS_EXPECTED;
    }
    while (code == EXIT_AS_EXPECTED && read_next(reports)) {
        struct sweep_report one = {0};
        code = parse_sweep(&one, reports)
                   ? sweep_report_merge(&all, &one, reports->path)
                   : EXIT_BAD_INPUT;
        sweep_report_clear(&one);
    }
    if (code == EXIT_AS_EXPECTED) {
        code = print_report(&all, reports->line->program, &command->files,
                            command->request.max_alike);
    }
    sweep_report_clear(&all);
    return code;
}

static enum exit_code merge_tests(const struct command *command,
                                  struct reports *reports)
{
    const char *program = reports->line->program;
    struct test_verdict all;
    bool good =
        test_verdict_parse(&all, reports->path, reports->text, reports->size);
    while (good && read_next(reports)) {
        struct test_verdict one = {.node = NULL};
        good = reports->text != NULL &&
               test_verdict_parse(&one, reports->path, reports->text,
                                  reports->size) &&
               test_verdict_merge(&all, &one, reports->path);
        test_verdict_clear(&one);
    }
    enum exit_code code = EXIT_BAD_INPUT;
    if (good) {
        all.is_missing_shards = all.shards.count > 1;
        FILE *out = report_files_out(&command->files);
        if (command->verbose) {
            test_print(&all, program, out);
        } else {
            test_print_short_causes(&all, program, false, out);
            test_print_short_rest(&all, program, false, out);
        }
        if (test_publish(&all, &command->files, program)) {
            code = test_verdict_exit_code(&all);
        }
    }
    test_verdict_clear(&all);
    return code;
}

static enum exit_code cmd_merge(const struct command_line *line)
{
    struct command *command = line->values;
    struct reports reports = {.line = line};
    enum exit_code code = EXIT_BAD_INPUT;
    command->files.strict = command->request.strict;
    command->files.merged = true;
    read_next(&reports);
    bool is_test = reports.is_test;
    if (!is_test && reports.text != NULL && command->files.lcov != NULL) {
        options_usage_error("merge", "--lcov needs reports of 'raftsim test'");
    } else if (report_files_check(&command->files,
                                  is_test ? FILE_VERDICT : FILE_SWEEP_REPORT)) {
        code = is_test ? merge_tests(command, &reports)
                       : merge_sweeps(command, &reports);
    }
    free(reports.text);
    return code;
}

extern const struct help_section merge_page[];

const struct help_page help_merge = {
    .name = "merge",
    .man_section = '1',
    .purpose = "join the reports of sweeps or tests",
    .run = cmd_merge,
    .usage = "REPORT...",
    .options = options,
    .size = sizeof(struct command),
    .operands = OPERANDS_FILES,
    .needs = "reports that 'raftsim sweep --json' wrote",
    .sections = merge_page,
};
