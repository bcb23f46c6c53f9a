#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/utf8.h"
#include "tools/cli/amounts.h"
#include "tools/cli/command.h"
#include "tools/cli/help.h"
#include "tools/cli/input.h"
#include "tools/cli/options.h"
#include "tools/commands/history/number.h"
#include "tools/commands/history/verdict.h"

/* Longer texts have no names in 32 bits. */
#define MAX_BYTES ((size_t)UINT32_MAX)

/* Prints the text at once, and frees it. */
static void print(struct sim_text *text)
{
    if (text->bytes != NULL) {
        fputs(text->bytes, stdout);
        fflush(stdout);
    }
    free(text->bytes);
}

struct announcer {
    struct sim_linearizability_listener base;
    char *name; /* of the file, fit to be printed */
};

/* `base` is the first member of the struct that is meant. */
static void announce(struct sim_linearizability_listener *base)
{
    struct sim_text text = {0};
    verdict_add_failure(&text, ((struct announcer *)base)->name);
    print(&text);
}

static int code_of(const struct verdict *verdict)
{
    if (verdict->operations.problem != NULL) {
        return EXIT_BAD_INPUT;
    }
    return verdict->found.verdict == SIM_LINEARIZABLE ? EXIT_AS_EXPECTED
                                                      : EXIT_UNEXPECTED;
}

static int check(const char *path, struct verdict_options options, bool as_json)
{
    struct sim_text out = {0};
    size_t size = 0;
    char *text = input_read_any(path, MAX_BYTES, "history", &size);
    if (text == NULL) {
        if (as_json) {
            verdict_add_json_unopened(&out, path, strerror(errno));
        }
        print(&out);
        return EXIT_BAD_INPUT;
    }
    struct announcer announcer = {{announce}, sim_strdup(input_name(path))};
    struct verdict verdict;
    sim_utf8_clean(announcer.name);
    options.listener = as_json ? NULL : &announcer.base;
    verdict_judge(&verdict, text, size, &options);
    if (as_json) {
        verdict_add_json(&out, &verdict, path);
    } else {
        verdict_add_text(&out, &verdict, announcer.name);
    }
    print(&out);
    int code = code_of(&verdict);
    verdict_free(&verdict);
    free(announcer.name);
    free(text);
    return code;
}

/* One value in JSON or EDN. The shell takes quotes away, so any other word is a
 * string. False after saying what is wrong. */
static bool read_initial(const char *text, struct data_value *value)
{
    size_t size = strlen(text);
    struct data_reader reader = {.at = text, .end = text + size};
    struct data_value more;
    if (!data_next(&reader, value) || data_next(&reader, &more) ||
        reader.problem != NULL) {
        fputs(
            "raftsim: --initial-value takes one value in JSON or EDN, such as "
            "0, '\"two words\"' or '[1, 2]'\n",
            stderr);
        return false;
    }
    char *spelling = sim_calloc(size + NUMBER_MORE_BYTES, 1);
    if (value->kind == DATA_WORD && number_spell(value, false, spelling) == 0 &&
        !data_is(value, "true") && !data_is(value, "false")) {
        value->kind = DATA_STRING;
    }
    free(spelling);
    return true;
}

int cmd_check_history(const char *program, int argc, char **argv)
{
    struct options options = {"check-history", help_check_history_options, argc,
                              argv};
    struct verdict_options asked = {0};
    const char *value;
    bool as_json = false;
    int key;
    int count;
    (void)program;
    while ((key = options_next(&options, &value)) != OPTIONS_END) {
        switch (key) {
        case 'h':
            return help_page("check-history", stdout) ? EXIT_AS_EXPECTED
                                                      : EXIT_BROKEN;
        case 'j':
            as_json = true;
            break;
        case HELP_CHECK_HISTORY_MAX_STEPS:
            if (!amounts_count("max-steps", value, 1, AMOUNTS_MAX,
                               &asked.max_steps)) {
                return EXIT_BAD_INPUT;
            }
            break;
        case HELP_CHECK_HISTORY_INITIAL_VALUE:
            if (!read_initial(value, &asked.initial)) {
                return EXIT_BAD_INPUT;
            }
            break;
        default:
            return EXIT_BAD_INPUT;
        }
    }
    char **files = options_operands(&options, &count);
    if (count == 0) {
        fputs("raftsim: check-history needs a file with a history\n", stderr);
        options_hint("check-history");
        return EXIT_BAD_INPUT;
    }
    int code = EXIT_AS_EXPECTED;
    for (int i = 0; i < count; i++) {
        int result = check(files[i], asked, as_json);
        code = result > code ? result : code;
    }
    return code;
}
