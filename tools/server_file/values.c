/* Reads the strings, numbers and lists of a server's file. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/base/numbers.h"
#include "sim/scenario/reader.h"
#include "tools/server_file/internal.h"
#include "tools/server_file/server_file.h"

void server__read_string(struct scenario_reader *reader,
                         const struct sim_json_value *value,
                         const struct sim_key *key, void *out)
{
    if (key->type->keywords != NULL) {
        scenario__parse_keyword(reader, value, key, &(uint64_t){0});
    } else {
        scenario__ignored.read(reader, value, key, NULL);
    }
    if (value->string != NULL) {
        *(const char **)out = scenario__copy(reader, value->string);
    }
}

bool server__parse_number(struct scenario_reader *reader,
                          const struct sim_json_value *value,
                          const struct sim_key *key, uint64_t *number)
{
    struct sim_json_value whole = *value;
    if (value->kind == SIM_JSON_NUMBER && !value->is_integer) {
        double exact = strtod(reader->json.text + value->begin, NULL);
        whole.integer = exact > INT32_MAX ? INT32_MAX
                        : exact > 0       ? (int)exact
                                          : 0;
        whole.is_integer = whole.integer > 0;
    }
    bool is_valid = scenario__parse_count(reader, &whole, key, number);
    *number = sim_min(*number, INT32_MAX);
    return is_valid;
}

bool server__parse_offset(struct scenario_reader *reader,
                          const struct sim_json_value *value,
                          const struct sim_key *key, uint64_t *number)
{
    struct sim_json_value magnitude = *value;
    magnitude.integer = llabs(value->integer);
    bool is_valid = server__parse_number(reader, &magnitude, key, number);
    *number = value->integer < 0 ? 0 - *number : *number;
    return is_valid;
}

void server__read_range(struct scenario_reader *reader,
                        const struct sim_json_value *value,
                        const struct sim_key *key, void *out)
{
    if (scenario__is_list(reader, value, key->type)) {
        scenario__read_range(reader, value, key, out);
    }
}

void server__read_pairs(struct scenario_reader *reader,
                        const struct sim_json_value *value,
                        const struct sim_key *key, void *out)
{
    const struct sim_key item = sim_key_item(key);
    if (!scenario__is_object(reader, value, key->type->hint)) {
        return;
    }
    struct sim_server_pair *pair =
        scenario__allocate(reader, value->n_values, sizeof *pair);
    *(struct sim_server_pairs *)out =
        (struct sim_server_pairs){pair, value->n_values};
    const struct sim_json_value *each = sim_json_first(&reader->json, value);
    for (; each != NULL; each = sim_json_next(&reader->json, each), pair++) {
        pair->name = scenario__copy(reader, each->name);
        server__read_string(reader, each, &item, (void *)&pair->text);
    }
}

void server__read_flags(struct scenario_reader *reader,
                        const struct sim_json_value *value,
                        const struct sim_key *key, void *out)
{
    const struct sim_key item = sim_key_item(key);
    if (!scenario__is_list(reader, value, key->type)) {
        return;
    }
    const struct sim_json_value *each = sim_json_first(&reader->json, value);
    for (uint64_t at; each != NULL; each = sim_json_next(&reader->json, each)) {
        if (scenario__parse_keyword(reader, each, &item, &at)) {
            *(bool *)((char *)out + at) = true;
        }
    }
}
