/* Reads a value of a scenario (a test's JSON file), which may be {"one_of":
 * [...]}: the run's seed then draws one of these alternatives. */
#include <stdint.h>
#include <stdlib.h>

#include "sim/engine/random/prng.h"
#include "sim/scenario/reader.h"

struct sim_prng scenario__stream(const struct scenario_reader *reader,
                                 const struct sim_json_value *value)
{
    /* FNV-1a, 64 bits. The stream depends only on the JSON pointer, so one more
     * choice elsewhere moves nothing here. */
    uint64_t hash = UINT64_C(0xcbf29ce484222325);
    char *pointer = sim_json_pointer(&reader->json, value);
    for (const char *next = pointer; *next != '\0'; next++) {
        hash = (hash ^ (unsigned char)*next) * UINT64_C(0x100000001b3);
    }
    free(pointer);
    uint64_t seed = reader->draws == NULL
                        ? *reader->seed
                        : reader->draws->seeds[(hash >> 32) % SIM_DRAWS];
    return sim_prng_stream(seed, SIM_STREAM_SCENARIO, hash, 0);
}

const struct sim_json_value *
scenario__alternative(const struct scenario_reader *reader,
                      const struct sim_json_value *value,
                      const struct sim_json_value *last)
{
    const struct sim_json_value *list =
        sim_json_member(&reader->json, value, "one_of");
    if (list == NULL || list->kind != SIM_JSON_LIST) {
        return last == NULL ? value : NULL;
    }
    return last == NULL ? sim_json_first(&reader->json, list)
                        : sim_json_next(&reader->json, last);
}

bool scenario__duration_range(const struct scenario_reader *reader,
                              const struct sim_json_value *value, uint64_t *low,
                              uint64_t *high)
{
    const struct sim_json_value *each = NULL;
    if (value == NULL) {
        return true;
    }
    *low = UINT64_MAX;
    *high = 0;
    while ((each = scenario__alternative(reader, value, each)) != NULL) {
        uint64_t us = 0;
        const char *text = sim_json_string(each);
        if (text == NULL ||
            scenario__quantity(text, SCENARIO_DURATION, SIM_MAX_SCENARIO_US,
                               &us) != SCENARIO_FITS) {
            return false;
        }
        *low = us < *low ? us : *low;
        *high = us > *high ? us : *high;
    }
    return *low <= *high;
}

static uint64_t read_choice_index(struct scenario_reader *reader,
                                  const struct sim_json_value *value,
                                  const struct sim_json_value *list)
{
    int64_t index = 0;
    if (!sim_json_integer(value, &index) || index < 0 ||
        index >= (int64_t)list->n_values) {
        sim_json_refuse(
            &reader->json, value,
            "this is not a position in the list of \"one_of\", counted from 0");
        return 0;
    }
    return (uint64_t)index;
}

/* Returns the position of the chosen alternative. "drawn" fixes it, or lists
 * those to draw from. The list's own stream draws, because that of the value
 * may have something else to draw. */
static uint64_t drawn_index(struct scenario_reader *reader,
                            const struct sim_json_value *value,
                            const struct sim_json_value *list)
{
    const struct sim_json_value *drawn =
        sim_json_member(&reader->json, value, "drawn");
    if (drawn != NULL &&
        (drawn->kind != SIM_JSON_LIST || drawn->n_values == 0)) {
        return read_choice_index(reader, drawn, list);
    }
    struct sim_prng prng = scenario__stream(reader, list);
    if (drawn == NULL) {
        return sim_prng_below(&prng, list->n_values);
    }
    uint64_t nth = sim_prng_below(&prng, drawn->n_values);
    uint64_t index = 0;
    SIM_JSON_FOR_EACH (each, &reader->json, drawn) {
        uint64_t own = read_choice_index(reader, each, list);
        index = each->place == nth ? own : index;
    }
    return index;
}

bool scenario__draws(struct scenario_reader *reader,
                     const struct sim_json_value *value, uint64_t *index)
{
    const struct sim_json_value *list =
        sim_json_member(&reader->json, value, "one_of");
    if (list == NULL || list->kind != SIM_JSON_LIST || list->n_values == 0) {
        return false;
    }
    *index = drawn_index(reader, value, list);
    return true;
}

/* Reads all alternatives for their problems, and the drawn one last for its
 * value. */
static void read_one_of(struct scenario_reader *reader,
                        const struct sim_json_value *value,
                        const struct sim_key *key, void *out)
{
    static const struct sim_keys keys = {2, .names = {"one_of", "drawn"}};
    static const struct sim_key_type alternatives = {
        SIM_FORM_LIST,
        .hint = "write the values to choose from, such as {\"one_of\": [3, 5]}",
        .if_empty = "this list is empty; write the values to choose from"};
    const struct sim_json_value *list =
        sim_json_member(&reader->json, value, "one_of");
    const struct sim_json_value *drawn = NULL;
    if (!reader->is_validated) {
        scenario__check_names(reader, value, &keys);
    }
    if (!scenario__is_list(reader, list, &alternatives) ||
        list->n_values == 0) {
        return;
    }
    uint64_t index = drawn_index(reader, value, list);
    SIM_JSON_FOR_EACH (each, &reader->json, list) {
        if (each->place == index) {
            drawn = each;
        } else if (!reader->is_validated) {
            scenario__read(reader, each, key, out);
        }
    }
    scenario__read(reader, drawn, key, out);
}

static void refuse_misplaced_one_of(struct scenario_reader *reader,
                                    const struct sim_json_value *value)
{
    struct sim_keys top;
    struct sim_text indexes = {0};
    sim_keys_below(&sim_key_top, &top);
    for (size_t i = 0; i < top.count; i++) {
        if (top.rows[i]->drawn) {
            sim_text_add(&indexes, "/%s, ", top.names[i]);
        }
    }
    sim_json_refuse(&reader->json, value,
                    "\"one_of\" cannot be used here, only under %sin place of "
                    "a single value",
                    indexes.bytes);
    free(indexes.bytes);
}

void scenario__read_value(struct scenario_reader *reader,
                          const struct sim_json_value *value,
                          const struct sim_key *key, void *out)
{
    const struct sim_key_type *type = key->type;
    bool above = reader->allows_one_of;
    reader->allows_one_of = sim_key_draws_within(key, above);
    if (reader->format != NULL || !scenario__has(reader, value, "one_of")) {
        scenario__read(reader, value, key, out);
    } else if (sim_key_draws(key, above)) {
        read_one_of(reader, value, key, out);
    } else {
        refuse_misplaced_one_of(reader, value);
    }
    reader->allows_one_of = above;
    if (type->check != NULL && type->form < SIM_FORM_LIST) {
        type->check(reader, value, out);
    }
}
