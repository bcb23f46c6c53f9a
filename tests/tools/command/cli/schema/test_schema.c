/* Tests that the JSON Schema and the manual's tables of keys agree with the
 * parser of scenarios. tests/docs/check_schema.py validates whole files against
 * the schema. */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/engine/random/prng.h"
#include "sim/engine/run/simulation.h"
#include "sim/scenario/keys.h"
#include "sim/scenario/parsed.h"
#include "sim/scenario/units.h"
#include "tests/support/effort.h"
#include "tests/support/sim_harness.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/schema/key_tables.h"
#include "tools/command/cli/schema/key_text.h"
#include "tools/command/cli/schema/schema.h"

#define DEFINITIONS "#/$defs/"

Test(schema, each_reference_has_a_definition_and_each_definition_is_used)
{
    struct output_capture capture;
    output_capture_begin(&capture);
    schema_print(capture.file);
    char *text = output_capture_end(&capture);
    cJSON *schema = cJSON_Parse(text);
    const cJSON *definitions = json_member(schema, "$defs");
    cr_assert_gt(cJSON_GetArraySize(definitions), 0);
    for (const char *at = text; (at = strstr(at, DEFINITIONS)) != NULL;) {
        at += strlen(DEFINITIONS);
        struct sim_phrase name = sim_phrase("%.*s", (int)strcspn(at, "\""), at);
        cr_assert_not_null(json_member(definitions, name.text), "%s",
                           name.text);
    }
    for (const cJSON *each = definitions->child; each != NULL;
         each = each->next) {
        struct sim_phrase reference =
            sim_phrase(DEFINITIONS "%s\"", each->string);
        cr_expect_not_null(strstr(text, reference.text), "%s", each->string);
    }
    cJSON_Delete(schema);
    free(text);
}

/* Returns the hash of the first steps of a scenario. */
static uint64_t hash_of(const char *text)
{
    struct sim_scenario *scenario = harness_parse_text(text, 1);
    const struct sim_run_options options = {
        .seed = 1, .node_type = &sim_raft_node_type, .max_steps = 200};
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    sim_simulation_advance(simulation, UINT64_MAX);
    uint64_t hash = sim_simulation_run_result(simulation)->hash;
    sim_simulation_free(simulation);
    sim_scenario_free(scenario);
    return hash;
}

Test(schema, a_documented_default_is_valid_and_changes_no_run)
{
    static const char *const sections[] = {"raft", "network", "disk", "host",
                                           "workload"};
    uint64_t expected = hash_of("{}");
    unsigned n_defaults = 0;
    for (size_t s = 0; s < sizeof sections / sizeof *sections; s++) {
        const struct sim_key *section = sim_key_find(sections[s]);
        struct sim_keys keys;
        sim_keys_below(section, &keys);
        for (size_t i = 0; i < keys.count; i++) {
            cJSON *value = key_default(keys.rows[i], section->type);
            if (value == NULL) {
                continue;
            }
            char *json = json_print(value);
            char *text = sim_format("{\"%s\": {\"%s\": %s}}", sections[s],
                                    keys.names[i], json);
            cr_expect_eq(hash_of(text), expected, "%s", text);
            n_defaults++;
            free(text);
            free(json);
            cJSON_Delete(value);
        }
    }
    cr_expect_gt(n_defaults, 20);
}

Test(schema, the_reader_takes_a_size_as_it_is_printed)
{
    struct sim_prng prng = sim_prng_stream(1, SIM_STREAM_SCENARIO, 0, 0);
    for (unsigned i = 0; i < effort(2000); i++) {
        uint64_t size = sim_prng_below(&prng, 2000);
        for (uint64_t n = sim_prng_below(&prng, 5); n > 0; n--) {
            size *= i % 2 == 0 ? 1000 : 1024;
        }
        cJSON *printed = key_size(size);
        uint64_t read = 0;
        cr_assert(json_number(printed, &read) ||
                  sim_read_size(printed->valuestring, UINT64_MAX, &read));
        cr_assert_eq(read, size);
        cJSON_Delete(printed);
    }
}

Test(schema, a_table_has_a_row_for_each_key)
{
    struct output_capture capture;
    struct sim_keys keys;
    output_capture_begin(&capture);
    key_table_print("raft", KEYS_ALL, NULL, NULL, capture.file);
    char *table = output_capture_end(&capture);
    sim_keys_below(sim_key_find("raft"), &keys);
    for (size_t i = 0; i < keys.count; i++) {
        bool has_row =
            strstr(table, sim_phrase("\n| `%s`", keys.names[i]).text) != NULL;
        cr_expect_eq(has_row, keys.rows[i] != &sim_key_comment, "%s",
                     keys.names[i]);
    }
    free(table);
}

Test(schema, plain_text_has_no_markdown)
{
    struct sim_text text = {0};
    key_put_plain(&text,
                  "With `pre_vote` [set](a.md#b) to `true`, use `\"1s\"`.");
    cr_expect_str_eq(text.bytes, "With \"pre_vote\" set to true, use \"1s\".");
    free(text.bytes);
}
