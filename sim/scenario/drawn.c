/* Lists the scenario values that the seed picked, for the run's summary. */
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/reader.h"

static bool is_in_top_list(const struct sim_json *json,
                           const struct sim_json_value *item, const char *list)
{
    const struct sim_json_value *parent = &json->values[item->parent];
    return item->parent != 0 && parent->parent == 0 &&
           sim_json_same_key(sim_json_key(parent), list);
}

bool scenario__draws_time(struct scenario_reader *reader,
                          const struct sim_json_value *value, uint64_t *us)
{
    const struct sim_json *json = &reader->json;
    struct sim_keys keys;
    if ((value->kind != SIM_JSON_OBJECT && !scenario__is_range(value)) ||
        !is_in_top_list(json, &json->values[value->parent], "faults")) {
        return false;
    }
    sim_keys_list(scenario__faults.item->keys, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        if (keys.rows[i]->type->form == SIM_FORM_DISTRIBUTION &&
            sim_json_same_key(keys.names[i], sim_json_key(value))) {
            scenario__read_drawn_time(reader, value, keys.rows[i], us);
            return true;
        }
    }
    return false;
}

static void add_drawn_value(struct scenario_reader *reader,
                            const struct sim_json_value *value,
                            const char *json, size_t size)
{
    struct sim_scenario *scenario = reader->scenario;
    char *pointer = sim_json_pointer(&reader->json, value);
    char *path = scenario__copy(reader, pointer + 1);
    char *copy = scenario__allocate(reader, size + 1, 1);
    for (char *at = strchr(path, '/'); at != NULL; at = strchr(at, '/')) {
        *at = '.';
    }
    memcpy(copy, json, size);
    scenario->drawn[scenario->n_drawn++] = (struct sim_drawn){path, copy};
    free(pointer);
}

static void add_drawn_one_of(struct scenario_reader *reader,
                             const struct sim_json_value *value, uint64_t index)
{
    const struct sim_json_value *one =
        scenario__alternative(reader, value, NULL);
    while (one->place != index) {
        one = sim_json_next(&reader->json, one);
    }
    add_drawn_value(reader, value, reader->json.text + one->begin,
                    one->end - one->begin);
}

void scenario__note_drawn(struct scenario_reader *reader)
{
    const struct sim_json *json = &reader->json;
    struct sim_scenario *scenario = reader->scenario;
    scenario->drawn =
        scenario__allocate(reader, json->n_values, sizeof *scenario->drawn);
    for (size_t i = 1; i < json->n_values;) {
        const struct sim_json_value *value = &json->values[i];
        uint64_t number = 0;
        i = value->following;
        if (is_in_top_list(json, value, "nemeses") &&
            !scenario->nemeses[value->place].enabled) {
            continue;
        }
        if (scenario__draws(reader, value, &number)) {
            add_drawn_one_of(reader, value, number);
        } else if (scenario__draws_time(reader, value, &number)) {
            struct sim_phrase time =
                sim_phrase("\"%s\"", sim_duration(number).text);
            add_drawn_value(reader, value, time.text, strlen(time.text));
        } else {
            i = (size_t)(value - json->values) + 1;
        }
    }
}
