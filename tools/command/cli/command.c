#include "tools/command/cli/command.h"

#include <stdlib.h>

#include "sim/base/memory.h"
#include "tools/command/cli/mix_ups.h"
#include "tools/command/cli/terminal.h"

static enum exit_code run_with(const struct help_page *command,
                               const struct command_line *line)
{
    if (command->needs != NULL &&
        (line->n_operands == 0 ||
         (command->needs_one && line->n_operands > 1))) {
        complain("%s needs %s", command->name, command->needs);
        options_suggest_help(command->name);
        return EXIT_BAD_INPUT;
    }
    return command->run(line);
}

enum exit_code command_run(const struct help_page *command,
                           const struct help_page *const *pages,
                           const char *program, int argc, char **argv)
{
    struct command_line line = {.program = program,
                                .command = command->name,
                                .values = sim_calloc(1, command->size),
                                .argv = argv};
    struct option_table table;
    enum exit_code code = EXIT_BAD_INPUT;
    int first = 0;
    options_list(&table, command->options, command->name);
    switch (mix_ups_explain(command, pages, argc, argv)
                ? OPTIONS_WRONG
                : options_parse(&table, argc, argv, line.values, &first)) {
    case OPTIONS_GOOD:
        line.operands = argv + first;
        line.n_operands = argc - first;
        code = run_with(command, &line);
        break;
    case OPTIONS_HELP:
        help_print(command, &help_as_text, stdout);
        code = EXIT_AS_EXPECTED;
        break;
    case OPTIONS_BRIEF:
        help_print_brief(command, stdout);
        code = EXIT_AS_EXPECTED;
        break;
    case OPTIONS_WRONG:
        options_suggest_help(*command->name != '\0' ? command->name : NULL);
        break;
    }
    options_release(&table, line.values);
    free(line.values);
    return code;
}
