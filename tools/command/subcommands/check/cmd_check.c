/* The command `check` validates scenarios and files that configure a server,
 * without running them. */
#include <errno.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/base/json_write.h"
#include "sim/base/remarks.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/file_kind.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/subcommands/check/server.h"
#include "tools/command/workers/runner/request.h"
#include "tools/server_file/server_file.h"

struct option_values {
    struct run_request request; /* Options that edit a scenario, as --set. */
    bool json;                  /* Whether to print JSON in place of text. */
};

static const struct option_row options[] = {
    {.group = run_request_rows,
     .offset = offsetof(struct option_values, request)},
    {.name = "json",
     .letter = 'j',
     OPTION_FIELD(struct option_values, json),
     .help = "Print a line of JSON for each FILE, and nothing else, on "
             "standard output."},
    {0},
};

/* A remark is printed only if it holds for this many seeds. */
#define REMARK_SEEDS UINT64_C(16)

static void add_seed_remarks(const char *text, size_t size, uint64_t seed,
                             struct sim_remarks *remarks)
{
    struct sim_scenario *scenario = sim_scenario_parse(text, size, &seed, NULL);
    if (scenario != NULL) {
        for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
            scenario->nemeses[i].enabled = true; /* Its "chance" is ignored. */
        }
        sim_scenario_remark(scenario, remarks);
    }
    sim_scenario_free(scenario);
}

static void mark_remarks_in_json(const struct sim_remarks *remarks,
                                 struct sim_json *json)
{
    for (size_t i = 0; i < json->n_values; i++) {
        char *pointer = sim_json_pointer(json, &json->values[i]);
        const struct sim_remark *remark = sim_remarks_find(remarks, pointer);
        if (remark != NULL) {
            sim_json_refuse(json, &json->values[i], "%s", remark->text);
        }
        free(pointer);
    }
}

/* Finds the parts of a valid scenario that test nothing, whatever the seed.
 * `locations` has them in the order of the text. The caller frees both. */
static void find_remarks(const char *text, size_t size,
                         struct sim_remarks *remarks,
                         struct sim_scenario_problems *locations)
{
    struct sim_json json;
    add_seed_remarks(text, size, 1, remarks);
    for (uint64_t seed = 2; seed <= REMARK_SEEDS && remarks->count > 0;
         seed++) {
        struct sim_remarks other = {0};
        struct sim_remarks both = {0};
        add_seed_remarks(text, size, seed, &other);
        for (size_t i = 0; i < remarks->count; i++) {
            const struct sim_remark *one = &remarks->items[i];
            if (sim_remarks_find(&other, one->pointer) != NULL) {
                sim_remarks_add(&both, one->kind, one->pointer, "%s",
                                one->text);
            }
        }
        sim_remarks_clear(&other);
        sim_remarks_clear(remarks);
        *remarks = both;
    }
    if (sim_json_open(&json, text, size)) {
        mark_remarks_in_json(remarks, &json);
    }
    sim_json_close(&json, locations);
}

/* Writes a remark, or a problem if `id` is NULL. */
static void put_problem(struct sim_json_writer *json, const char *id,
                        const struct sim_scenario_problem *problem)
{
    sim_json_open_object(json, NULL);
    json_put_if_any(json, "id", id);
    sim_json_put_number(json, "line", problem->line);
    sim_json_put_number(json, "column", problem->column);
    sim_json_put_text(json, "pointer", problem->pointer);
    sim_json_put_text(json, "message", problem->message);
    sim_json_close_object(json);
}

/* Prints the result. `error` is the errno if the file is unreadable, or 0. */
static void print_json(const char *path, int error,
                       const struct sim_scenario_problems *problems,
                       const struct sim_remarks *remarks,
                       const struct sim_scenario_problems *locations)
{
    struct sim_json_writer json = {0};
    sim_json_open_object(&json, NULL);
    sim_json_put_text(&json, "scenario", path);
    sim_json_put_bool(&json, "valid", error == 0 && problems->count == 0);
    sim_json_open_list(&json, "problems");
    if (error != 0) {
        put_problem(&json, NULL,
                    &(struct sim_scenario_problem){.pointer = "",
                                                   .message = strerror(error)});
    }
    for (uint32_t i = 0; i < problems->count; i++) {
        put_problem(&json, NULL, &problems->items[i]);
    }
    sim_json_close_list(&json);
    sim_json_open_list(&json, "remarks");
    for (uint32_t i = 0; i < locations->count; i++) {
        const struct sim_scenario_problem *item = &locations->items[i];
        const struct sim_remark *remark =
            sim_remarks_find(remarks, item->pointer);
        /* The remarks about a server's file are all of one kind. */
        put_problem(&json,
                    remark != NULL ? sim_remark_name(remark->kind)
                                   : "cannot_run_here",
                    item);
    }
    sim_json_close_list(&json);
    json_print_line(&json, stdout);
}

/* Returns whether the text, even as broken JSON, configures a native server. */
static bool is_server_file(const char *text, size_t size)
{
    enum file_kind kind = file_kind_of(text, size);
    return kind == FILE_NATIVE ||
           (kind == FILE_OTHER && sim_is_server_file(text, size));
}

static enum exit_code check_file(const struct option_values *values,
                                 const char *path)
{
    struct sim_scenario_problems problems = {0};
    struct sim_scenario_problems locations = {0};
    struct sim_remarks remarks = {0};
    size_t size = 0;
    char *text = input_read(path, &size);
    int error = text == NULL ? errno : 0;
    struct sim_scenario *scenario = NULL;
    bool is_valid = false;
    bool is_server = text != NULL && is_server_file(text, size);
    if (is_server) {
        if (sim_server_file_read(text, size, NULL, &problems)) {
            check_server_with_kit(path, (struct input_text){text, size},
                                  &problems, &locations);
        }
        is_valid = problems.count == 0;
    } else if (text != NULL) {
        errno = 0;
        text = run_request_edit(&values->request, path, text, &size);
        error = text != NULL ? 0 : errno == EFBIG ? EFBIG : EINVAL;
        scenario = text != NULL
                       ? input_parse_quietly(text, size, NULL, &problems)
                       : NULL;
        is_valid = scenario != NULL;
    }
    if (scenario != NULL) {
        find_remarks(text, size, &remarks, &locations);
    }
    if (values->json) {
        print_json(path, error, &problems, &remarks, &locations);
    } else if (is_valid) {
        printf("%s: ok%s\n", input_name(path),
               locations.count > 0 ? ", with remarks:" : "");
        input_print_problems(path, &locations, stdout);
    } else {
        input_print_problems(path, &problems, stdout);
        if (!is_server) {
            input_print_examples(&problems, stdout);
        }
    }
    enum exit_code code = is_valid ? EXIT_AS_EXPECTED : EXIT_BAD_INPUT;
    sim_scenario_free(scenario);
    sim_scenario_problems_free(&problems);
    sim_scenario_problems_free(&locations);
    sim_remarks_clear(&remarks);
    free(text);
    return code;
}

static enum exit_code cmd_check(const struct command_line *line)
{
    const struct option_values *values = line->values;
    struct strvec files = {0};
    enum exit_code code =
        scenario_files_add(&files, line->operands, line->n_operands)
            ? EXIT_AS_EXPECTED
            : EXIT_BAD_INPUT;
    for (size_t i = 0; i < files.count; i++) {
        enum exit_code one = check_file(values, files.items[i]);
        code = one > code ? one : code;
    }
    strvec_free(&files);
    return code;
}

extern const struct help_section check_page[];

const struct help_page help_check = {
    .name = "check",
    .purpose = "check scenario files without running them",
    .run = cmd_check,
    .usage = "FILE...",
    .options = options,
    .size = sizeof(struct option_values),
    .operands = OPERANDS_SCENARIOS,
    .needs = "a scenario file, or a folder of them",
    .sections = check_page,
};
