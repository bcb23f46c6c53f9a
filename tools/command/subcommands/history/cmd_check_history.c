/* The command `check-history` checks client histories for linearizability. */
#include <errno.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/checks/history_formats/data.h"
#include "sim/checks/history_formats/number.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/report/histories/verdict.h"

/* Prints the text at once, and frees it. */
static void print_and_free(char *text)
{
    fputs(text, stdout);
    fflush(stdout);
    free(text);
}

/* Prints "not linearizable" at once, before the slow search for the reason. */
struct announcer {
    struct sim_linearizability_listener base; /* The checker's callback. */
    char *name; /* The file's name, cleaned for printing. */
};

static void print_not_linearizable(struct sim_linearizability_listener *base)
{
    print_and_free(
        sim_format("%s: not linearizable\n", ((struct announcer *)base)->name));
}

static enum exit_code exit_code_of(const struct verdict *verdict)
{
    if (verdict->operations.problem != NULL) {
        return EXIT_BAD_INPUT;
    }
    return verdict->found.verdict == SIM_LINEARIZABLE ? EXIT_AS_EXPECTED
                                                      : EXIT_UNEXPECTED;
}

static enum exit_code check_file(const char *path,
                                 struct verdict_options options, bool as_json)
{
    size_t size = 0;
    char *text = input_read_any(path, &size);
    if (text == NULL) {
        if (as_json) {
            print_and_free(verdict_json_unopened(path, strerror(errno)));
        }
        return EXIT_BAD_INPUT;
    }
    struct announcer announcer = {{print_not_linearizable},
                                  sim_strdup(input_name(path))};
    struct verdict verdict;
    sim_utf8_clean(announcer.name);
    options.listener = as_json ? NULL : &announcer.base;
    verdict_check(&verdict, text, size, &options);
    if (as_json) {
        print_and_free(verdict_json(&verdict, path));
    } else {
        struct sim_text out = {0};
        verdict_add_text(&out, &verdict, announcer.name);
        print_and_free(out.bytes);
    }
    enum exit_code code = exit_code_of(&verdict);
    verdict_free(&verdict);
    free(announcer.name);
    free(text);
    return code;
}

/* Parses --initial-value as JSON or EDN. A bare word other than a number or a
 * boolean is a string, because the shell removes quotes. */
static bool read_initial(const struct option_row *row, const char *text,
                         void *field)
{
    struct data_value *value = field;
    size_t size = strlen(text);
    struct data_reader reader = {.at = text, .end = text + size};
    struct data_value more;
    if (!data_next(&reader, value) || data_next(&reader, &more) ||
        reader.problem != NULL) {
        return options_refuse(row->name, text,
                              "expected one value in JSON or EDN, such as 0, "
                              "'\"two words\"' or '[1, 2]'");
    }
    char *spelling = sim_calloc(size + NUMBER_MORE_BYTES, 1);
    if (value->kind == DATA_WORD &&
        number_canonical(value, false, spelling) == 0 &&
        !data_is(value, "true") && !data_is(value, "false")) {
        value->kind = DATA_STRING;
    }
    free(spelling);
    return true;
}

static const struct option_type initial_value_type = {.read = read_initial};

struct option_values {
    struct verdict_options verdict; /* --initial-value and --max-steps. */
    bool json; /* Whether to print JSON in place of text. */
};

static const struct option_row options[] = {
    {.name = "initial-value",
     .value = "VALUE",
     .type = &initial_value_type,
     .offset = offsetof(struct option_values, verdict.initial),
     .help = "Let every key have VALUE at first, written as in FILE: 0, "
             "'\"text\"', '[1,2]' (default: no value)."},
    {.name = "max-steps",
     .value = "N",
     .type = &option_count,
     .offset = offsetof(struct option_values, verdict.max_steps),
     .max = OPTION_JSON_MAX,
     .help = "Stop the search for an order of a key's operations after N steps "
             "(default: a million, and ten for each operation). The key is "
             "then not evaluated. The search for the smallest contradiction "
             "takes a few times as many at most."},
    {.name = "json",
     .letter = 'j',
     .type = &option_flag,
     .offset = offsetof(struct option_values, json),
     .help = "Print a line of JSON for each FILE, and nothing else, on "
             "standard output."},
    {0},
};

static enum exit_code cmd_check_history(const struct command_line *line)
{
    const struct option_values *values = line->values;
    enum exit_code code = EXIT_AS_EXPECTED;
    for (int i = 0; i < line->n_operands; i++) {
        enum exit_code one =
            check_file(line->operands[i], values->verdict, values->json);
        code = one > code ? one : code;
    }
    return code;
}

extern const struct help_section check_history_page[];

const struct help_page help_check_history = {
    .name = "check-history",
    .man_section = '1',
    .purpose = "check whether a recorded history is linearizable",
    .run = cmd_check_history,
    .usage = "FILE...",
    .options = options,
    .size = sizeof(struct option_values),
    .operands = OPERANDS_FILES,
    .needs = "a file with a history",
    .sections = check_history_page,
};
