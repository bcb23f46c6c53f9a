/* Opens a server's file, and tells it from a scenario. */
#include "tools/server_file/server_file.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/base/utf8.h"
#include "sim/scenario/reader.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/spellings.h"
#include "tools/server_file/internal.h"

static bool is_digit(char byte)
{
    return byte >= '0' && byte <= '9';
}

/* Returns whether it is the 0 of "01", or the point of "1.". */
static bool is_extra_char(const char *text, size_t at)
{
    bool is_first = at > 0 && strchr(" \t\r\n[,:", text[at - 1]) != NULL;
    return is_digit(text[at + 1])
               ? text[at] == '0' && is_first
               : text[at] == '.' && at > 0 && is_digit(text[at - 1]);
}

/* Releases took some things in this file that JSON does not have: control
 * characters, Latin-1 in strings, and spare zeros and points in numbers.
 * Returns a copy, to be freed, with spaces in their place. */
static char *clean(const char *text, size_t size)
{
    char *copy = memcpy(sim_calloc(size + 1, 1), text, size);
    bool is_inside = false;
    for (size_t at = 0; at < size && copy[at] != '\0'; at++) {
        size_t bytes = sim_utf8_character(copy + at, size - at);
        if (copy[at] == '"') {
            is_inside = !is_inside;
        } else if (is_inside && copy[at] == '\\') {
            at++;
        } else if ((unsigned char)copy[at] < ' ' ||
                   (is_inside ? bytes == 0 : is_extra_char(copy, at))) {
            copy[at] = ' ';
        } else if (bytes > 1) {
            at += bytes - 1;
        }
    }
    return copy;
}

/* Opens the cleaned copy, which it stores in `*copy`. If that fails, the text
 * itself shows the mistake better, such as a string that lacks its end. */
static bool open_leniently(struct sim_json *json, const char *text, size_t size,
                           char **copy)
{
    *copy = clean(text, size);
    if (sim_json_open(json, *copy, size)) {
        return true;
    }
    sim_json_close(json, NULL);
    return sim_json_open(json, text, size);
}

/* Returns how many more top-level keys are a server's than a scenario's. */
static int64_t server_key_lead(const struct sim_json *json)
{
    const struct sim_json_value *each =
        sim_json_first(json, sim_json_top(json));
    int64_t lead = 0;
    for (; each != NULL; each = sim_json_next(json, each)) {
        lead += sim_key_below(&sim_key_server_file, sim_json_key(each)) != NULL;
        lead -= sim_key_below(&sim_key_top, sim_json_key(each)) != NULL;
    }
    return lead;
}

/* Returns whether a top-level key is a server's, and not a scenario's in any
 * spelling. */
static bool has_server_only_key(const struct sim_json *json)
{
    struct sim_keys of_scenario;
    sim_keys_below(&sim_key_top, &of_scenario);
    SIM_JSON_FOR_EACH (each, json, sim_json_top(json)) {
        const char *name = sim_json_key(each);
        if (sim_key_below(&sim_key_server_file, name) != NULL &&
            sim_key_meant(&of_scenario, name) == NULL) {
            return true;
        }
    }
    return false;
}

bool sim_is_server_file(const char *text, size_t size)
{
    struct sim_json json;
    char *copy = NULL;
    bool is_one = open_leniently(&json, text, size, &copy) &&
                  server_key_lead(&json) > 0 && has_server_only_key(&json);
    sim_json_close(&json, NULL);
    free(copy);
    return is_one;
}

static void find_problems(struct sim_json *json);

static const struct scenario_format format = {&sim_key_server_file, "native",
                                              find_problems, NULL};

static void find_problems(struct sim_json *json)
{
    struct sim_scenario *owner = sim_calloc(1, sizeof *owner);
    owner->memory = sim_calloc(1, sizeof *owner->memory);
    struct server_reader whole = {
        {*json, &format, owner, .gives_no_advice = true}, json->text};
    struct sim_server_file values = {0};
    scenario__set_defaults(server__top_keys, &values);
    scenario__read(&whole.base, sim_json_top(json), format.top, &values);
    *json = whole.base.json;
    sim_scenario_free(owner);
}

bool sim_server_file_read(const char *text, size_t size,
                          struct sim_server_file *file,
                          struct sim_scenario_problems *problems)
{
    struct sim_scenario_memory memory = {0};
    struct sim_scenario owner = {.memory = &memory};
    struct server_reader whole = {{.format = &format, .scenario = &owner},
                                  text};
    struct scenario_reader *reader = &whole.base;
    struct sim_server_file values = {0};
    char *copy = NULL;
    scenario__set_defaults(server__top_keys, &values);
    if (open_leniently(&reader->json, text, size, &copy)) {
        const struct sim_json_value *value = sim_json_top(&reader->json);
        if (server_key_lead(&reader->json) < 0 &&
            !scenario__has(reader, value, "command")) {
            sim_json_refuse(&reader->json, value,
                            "this is a scenario, not a server's file; give it "
                            "without --node");
        } else {
            scenario__read(reader, value, format.top, &values);
        }
    }
    reader->json.text = text; /* It has the line breaks to count. */
    sim_json_close(&reader->json, problems);
    if (file != NULL) {
        *file = values;
    }
    for (size_t i = 0; file == NULL && i < memory.count; i++) {
        free(memory.blocks[i]);
    }
    free(memory.blocks);
    free(copy);
    return problems->count == 0;
}
