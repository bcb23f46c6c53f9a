#include "tools/command/subcommands/check/server.h"

#include <cjson/cJSON.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/adapters.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/host/program/launch.h"

/* Returns the kit's lines of JSON, to be freed, or NULL if it cannot be run. */
static char *ask_kit(const char *path, struct input_text text)
{
    char *kit = adapters_file("native/kit", "");
    char *real = strcmp(path, "-") != 0 ? realpath(path, NULL) : NULL;
    char *argv[] = {kit, "--check", real != NULL ? dirname(real) : ".", NULL};
    FILE *input = tmpfile(); /* The file may be a stream. */
    char *lines = NULL;
    if (kit != NULL && input != NULL &&
        fwrite(text.bytes, 1, text.size, input) == text.size &&
        fseek(input, 0, SEEK_SET) == 0) {
        lines = launch_run_kit(argv, input);
    }

    if (input != NULL) {
        fclose(input);
    }
    free(real);
    free(kit);
    return lines;
}

/* Returns where the value at `pointer` begins, or 0 if there is none. */
static size_t offset_of(const struct sim_json *json, const char *pointer)
{
    size_t offset = 0;
    for (size_t i = 0; offset == 0 && i < json->n_values; i++) {
        char *own = sim_json_pointer(json, &json->values[i]);
        offset = strcmp(own, pointer) == 0 ? json->values[i].begin : 0;
        free(own);
    }
    return offset;
}

/* Notes a message of the kit, unless another part had the same one. */
static void note(struct sim_json *notes, size_t offset, const char *pointer,
                 const char *message)
{
    const struct sim_phrase prefix = sim_phrase("%s: ", pointer);
    if (strncmp(message, prefix.text, strlen(prefix.text)) == 0) {
        message += strlen(prefix.text);
    }
    for (size_t i = 0; i < notes->n_problems; i++) {
        if (strcmp(notes->problems[i].message, message) == 0) {
            return;
        }
    }
    json__note(notes, offset, sim_strdup(pointer), "%s", message);
}

/* Sorts the errors in the kit's lines, which it modifies. */
static void read_lines(char *lines, struct sim_json *mistakes,
                       struct sim_json *obstacles)
{
    struct sim_json file;
    /* A server's file need not be strict JSON, and then has no positions. */
    bool is_strict = sim_json_open(&file, mistakes->text, mistakes->size);
    struct sim_phrase pointer = {""};
    struct sim_json *notes = mistakes;
    char *rest = NULL;

    for (const char *line = strtok_r(lines, "\n", &rest); line != NULL;
         line = strtok_r(NULL, "\n", &rest)) {
        cJSON *object = cJSON_Parse(line);
        json_make_plain(object);
        if (json_text(object, "part") != NULL) {
            pointer = sim_phrase("%s", json_text(object, "part"));
            notes = mistakes;
        } else if (json_text(object, "program") != NULL) {
            notes = obstacles;
        } else {
            note(notes, is_strict ? offset_of(&file, pointer.text) : 0,
                 pointer.text, json_text_or_empty(object, "error"));
        }
        cJSON_Delete(object);
    }
    sim_json_close(&file, NULL);
}

void check_server_with_kit(const char *path, struct input_text text,
                           struct sim_scenario_problems *problems,
                           struct sim_scenario_problems *remarks)
{
    struct sim_json mistakes = {.text = text.bytes, .size = text.size};
    struct sim_json obstacles = mistakes;
    char *lines = ask_kit(path, text);
    if (lines != NULL && *lines != '\0') {
        read_lines(lines, &mistakes, &obstacles);
    } else {
        note(&obstacles, 0, "",
             "the native kit cannot be run here, so placeholders, addresses "
             "and programs were not checked");
    }
    sim_json_close(&mistakes, problems);
    sim_json_close(&obstacles, remarks);
    free(lines);
}
