#include "tools/command/cli/input.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/scenario/scenario.h"
#include "tools/command/cli/examples.h"
#include "tools/command/cli/file_kind.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/text_file.h"

/* So many problems of a file are printed, which fit on a screen. */
#define MAX_PROBLEMS 20u

/* A message of more bytes, as with the list of all actions, is printed once. */
#define LONG_MESSAGE 270u

#define NO_MEMORY "the file does not fit into memory"

const char *input_name(const char *path)
{
    /* Callers keep the result as long as the path, so these are never freed. */
    static struct strvec plain_names;
    if (strcmp(path, "-") == 0) {
        return "standard input";
    }

    char *name = sim_strdup(path);
    terminal_make_plain(name, TERMINAL_ONE_LINE);
    if (strcmp(name, path) == 0) {
        free(name);
        return path;
    }
    for (size_t i = 0; i < plain_names.count; i++) {
        if (strcmp(plain_names.items[i], name) == 0) {
            free(name);
            return plain_names.items[i];
        }
    }
    strvec_take(&plain_names, name);
    return name;
}

/* Returns an earlier problem with the same long message as the one at `index`,
 * or NULL. */
static const struct sim_scenario_problem *
earlier_equal(const struct sim_scenario_problems *problems, uint32_t index)
{
    const char *message = problems->items[index].message;
    if (strlen(message) <= LONG_MESSAGE) {
        return NULL;
    }
    for (uint32_t i = 0; i < index; i++) {
        if (strcmp(problems->items[i].message, message) == 0) {
            return &problems->items[i];
        }
    }
    return NULL;
}

static void print_problem(FILE *out, const char *name,
                          const struct sim_scenario_problems *problems,
                          uint32_t index)
{
    const struct sim_scenario_problem *problem = &problems->items[index];
    const struct sim_scenario_problem *equal = earlier_equal(problems, index);
    fprintf(out, "%s:%u:%u: ", name, (unsigned)problem->line,
            (unsigned)problem->column);
    if (problem->pointer[0] != '\0') {
        fprintf(out, "%s: ", problem->pointer);
    }
    if (equal != NULL) {
        fprintf(out, "the same problem as at %u:%u\n", (unsigned)equal->line,
                (unsigned)equal->column);
    } else {
        fprintf(out, "%s\n", problem->message);
    }
}

static uint32_t count_shown(const struct sim_scenario_problems *problems)
{
    return problems->count > MAX_PROBLEMS + 1 ? MAX_PROBLEMS : problems->count;
}

static void print_read_error(const char *path, int error)
{
    complain("%s: %s", input_name(path),
             error == EFBIG    ? SIM_JSON_TOO_LARGE
             : error == ENOMEM ? NO_MEMORY
                               : strerror(error));
}

char *input_read_any(const char *path, size_t *size)
{
    char *text = text_file_read(path, size);
    int error = errno;
    if (text == NULL) {
        print_read_error(path, error);
    }
    errno = error;
    return text;
}

void input_print_problems(const char *path,
                          const struct sim_scenario_problems *problems,
                          FILE *out)
{
    uint32_t shown = count_shown(problems);
    for (uint32_t i = 0; i < shown; i++) {
        print_problem(out, input_name(path), problems, i);
    }
    if (shown < problems->count) {
        fprintf(out, "%s: %u more messages are not shown\n", input_name(path),
                (unsigned)(problems->count - shown));
    }
}

void input_print_examples(const struct sim_scenario_problems *problems,
                          FILE *out)
{
    struct sim_scenario_problems shown = *problems;
    shown.count = count_shown(problems);
    examples_print_for_problems(&shown, out);
}

cJSON *input_tree(const char *path, const char *text, size_t size)
{
    struct sim_json json;
    struct sim_scenario_problems problems;
    bool good = sim_json_open(&json, text, size);
    sim_json_close(&json, &problems);
    input_print_problems(path, &problems, stderr);
    sim_scenario_problems_free(&problems);
    if (!good) {
        return NULL;
    }
    /* cJSON overlooks a byte order mark before a very short text. */
    size_t mark = strncmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    cJSON *tree = cJSON_ParseWithLength(text + mark, size - mark);
    if (tree == NULL) {
        complain("%s: " NO_MEMORY, input_name(path));
    }
    return tree;
}

static void print_scenario_limits(const char *path)
{
    complain("%s: the file is too large: a scenario may have %u MiB and %u "
             "values; for a saved failure, use 'raftsim replay'",
             input_name(path), INPUT_SCENARIO_MIB, INPUT_SCENARIO_VALUES);
}

bool input_check_size(const char *path, const char *text, uint64_t size)
{
    size_t n_values = 0; /* One of these bytes precedes each. */
    bool in_string = false;
    bool may_have_more = size > INPUT_SCENARIO_VALUES;
    for (size_t i = 0; may_have_more && i < size; i++) {
        in_string = in_string != (text[i] == '"');
        n_values += !in_string && strchr(",[{", text[i]) != NULL;
        i += text[i] == '\\';
    }
    if (size <= INPUT_SCENARIO_MIB << 20 && n_values <= INPUT_SCENARIO_VALUES) {
        return true;
    }
    print_scenario_limits(path);
    errno = EFBIG;
    return false;
}

static char *read_scenario(const char *path, text_file_may_go_on *may_go_on,
                           size_t *size)
{
    char *text =
        text_file_read_at_most(path, INPUT_SCENARIO_MIB << 20, may_go_on, size);
    int error = errno;
    if (text != NULL) {
        return text;
    }

    if (error == EFBIG) {
        print_scenario_limits(path);
    } else {
        print_read_error(path, error);
    }
    if (error == ENOENT) {
        shipped_suggest(path);
    }
    errno = error;
    return NULL;
}

char *input_read(const char *path, size_t *size)
{
    return read_scenario(path, NULL, size);
}

static bool is_saved_failure(const char *head, size_t size)
{
    return file_kind_of(head, size) == FILE_FAILURE;
}

char *input_read_scenario_or_failure(const char *path, size_t *size)
{
    return read_scenario(path, is_saved_failure, size);
}

struct sim_scenario *input_parse_quietly(const char *text, size_t size,
                                         const uint64_t *seed,
                                         struct sim_scenario_problems *problems)
{
    struct sim_scenario *scenario =
        sim_scenario_parse(text, size, seed, problems);
    enum file_kind kind =
        scenario == NULL ? file_kind_of(text, size) : FILE_OTHER;
    if (kind != FILE_OTHER && kind != FILE_SHRUNK) {
        sim_scenario_problems_free(problems);
        problems->items = sim_calloc(1, sizeof *problems->items);
        problems->count = 1;
        problems->items[0] = (struct sim_scenario_problem){
            .pointer = sim_strdup(""),
            .line = 1,
            .column = 1,
            .message = sim_format("this is %s, not a scenario%s",
                                  file_kind_name(kind), file_kind_advice(kind)),
        };
    }
    return scenario;
}

struct sim_scenario *input_parse(const char *path, const char *text,
                                 size_t size, const uint64_t *seed)
{
    struct sim_scenario_problems problems = {0};
    struct sim_scenario *scenario =
        input_parse_quietly(text, size, seed, &problems);
    input_print_problems(path, &problems, stderr);
    input_print_examples(&problems, stderr);
    sim_scenario_problems_free(&problems);
    return scenario;
}

struct sim_scenario *input_scenario(const char *path, const uint64_t *seed)
{
    size_t size = 0;
    char *text = input_read(path, &size);
    if (text == NULL) {
        return NULL;
    }
    struct sim_scenario *scenario = input_parse(path, text, size, seed);
    free(text);
    return scenario;
}

bool input_is_same_file(const char *a, const char *b)
{
    struct stat a_stat;
    struct stat b_stat;
    return stat(a, &a_stat) == 0 && stat(b, &b_stat) == 0 &&
           S_ISREG(a_stat.st_mode) && a_stat.st_dev == b_stat.st_dev &&
           a_stat.st_ino == b_stat.st_ino;
}
