#include <stdio.h>

#include "tools/cli/help.h"
#include "tools/commands/sweep/files.h"
#include "tools/failure/alike.h"
#include "tools/run/request.h"

struct command {
    struct sweep_files files;
    struct run_request request;
};

static const struct option_row options[] = {
    {.group = sweep_files_rows, .offset = offsetof(struct command, files)},
    {.group = run_request_rows, .offset = offsetof(struct command, request)},
    {0},
};

/* All of them, or nothing: a report that was left out would not be missed. */
static enum exit_code join(struct sweep_report *all, char **paths, int count)
{
    enum exit_code code = EXIT_AS_EXPECTED;
    for (int i = 0; i < count && code == EXIT_AS_EXPECTED; i++) {
        struct sweep_report one;
        code = sweep_report_read(&one, paths[i])
                   ? sweep_report_merge(all, &one, paths[i])
                   : EXIT_BAD_INPUT;
        sweep_report_clear(&one);
    }
    return code;
}

/* Something missing is not known to be as expected. */
static enum exit_code tell(const struct sweep_report *all,
                           const struct sweep_files *files, uint64_t max_alike)
{
    const struct sweep_summary summary = {.max_alike = max_alike};
    struct alike alike = {0};
    FILE *out = sweep_files_out(files);
    enum exit_code code = sweep_report_code(all);
    for (size_t i = 0; i < all->corpus.count; i++) {
        sweep_kept_print(&all->corpus.items[i], out);
    }
    for (uint32_t i = 0; i < all->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &all->scenarios[i];
        for (size_t k = 0; k < scenario->n_failures; k++) {
            const struct sweep_failure *failure = &scenario->failures[k];
            if (alike_add(&alike, scenario->path, &failure->id,
                          failure->seed) <= max_alike) {
                sweep_print_failure(scenario, failure, out);
            }
        }
    }
    alike_clear(&alike);
    sweep_print_summary(all, &summary, out);
    sweep_print_missing(all, out);
    sweep_print_first(all, out);
    if (!sweep_report_is_complete(all) && code < EXIT_UNEXPECTED) {
        code = EXIT_UNEXPECTED;
    }
    if (files->strict) {
        code = sweep_judge_idle(all, code, out);
    }
    if (!sweep_files_write(files, all) && code < EXIT_BAD_INPUT) {
        code = EXIT_BAD_INPUT;
    }
    return code;
}

static enum exit_code cmd_merge(const struct command_line *line)
{
    struct command *command = line->values;
    struct sweep_report all = {0};
    command->files.strict = command->request.strict;
    enum exit_code code = sweep_files_check(&command->files)
                              ? join(&all, line->operands, line->n_operands)
                              : EXIT_BAD_INPUT;
    if (code == EXIT_AS_EXPECTED) {
        code = tell(&all, &command->files, command->request.max_alike);
    }
    sweep_report_clear(&all);
    return code;
}

extern const struct help_section merge_page[];

const struct help_topic help_merge = {
    .name = "merge",
    .chapter = '1',
    .purpose = "join the reports of sweeps",
    .run = cmd_merge,
    .usage = "REPORT...",
    .options = options,
    .size = sizeof(struct command),
    .operands = OPERANDS_FILES,
    .needs = "reports that 'raftsim sweep --json' wrote",
    .sections = merge_page,
};
