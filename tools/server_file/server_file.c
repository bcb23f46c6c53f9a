/* Opens a server's file, and tells it from a scenario. */
#include "tools/server_file/server_file.h"

#include <stdlib.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/scenario/parsed.h"
#include "sim/scenario/reader.h"
#include "sim/scenario/spellings.h"
#include "tools/server_file/internal.h"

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
    bool is_one = sim_json_open(&json, text, size) &&
                  server_key_lead(&json) > 0 && has_server_only_key(&json);
    sim_json_close(&json, NULL);
    return is_one;
}

static void find_problems(struct sim_json *json);

static const struct scenario_format format = {&sim_key_server_file, "native",
                                              find_problems, NULL};

static void find_problems(struct sim_json *json)
{
    struct sim_scenario *owner = sim_calloc(1, sizeof *owner);
    owner->memory = sim_calloc(1, sizeof *owner->memory);
    struct scenario_reader reader = {*json, &format, owner,
                                     .gives_no_advice = true};
    struct sim_server_file values = {0};
    scenario__set_defaults(server__top_keys, &values);
    scenario__read(&reader, sim_json_top(json), format.top, &values);
    *json = reader.json;
    sim_scenario_free(owner);
}

bool sim_server_file_read(const char *text, size_t size,
                          struct sim_server_file *file,
                          struct sim_scenario_problems *problems)
{
    struct sim_scenario_memory memory = {0};
    struct sim_scenario owner = {.memory = &memory};
    struct scenario_reader *reader =
        &(struct scenario_reader){.format = &format, .scenario = &owner};
    struct sim_server_file values = {0};
    scenario__set_defaults(server__top_keys, &values);
    if (sim_json_open(&reader->json, text, size)) {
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
    sim_json_close(&reader->json, problems);
    if (file != NULL) {
        *file = values;
    }
    for (size_t i = 0; file == NULL && i < memory.count; i++) {
        free(memory.blocks[i]);
    }
    free(memory.blocks);
    return problems->count == 0;
}
