#include "tools/command/report/fields/field_rows.h"

#include <assert.h>
#include <cjson/cJSON.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/bits.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/checks/safety/checker.h"
#include "sim/engine/faults/asks.h"
#include "sim/engine/run/simulation.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/program.h"

void bit_names_put(struct sim_json_writer *json, const char *key, uint32_t bits,
                   bit_name *name_of)
{
    sim_json_open_list(json, key);
    for (uint32_t bit = 1; bit != 0; bit <<= 1) {
        if ((bits & bit) != 0) {
            json_put_if_any(json, NULL, name_of(bit));
        }
    }
    sim_json_close_list(json);
}

uint32_t bit_names_read(const cJSON *list, bit_name *name_of)
{
    uint32_t bits = 0;
    for (uint32_t bit = 1; bit != 0; bit <<= 1) {
        const char *name = name_of(bit);
        bits |= name != NULL && json_list_has(list, name) ? bit : 0;
    }
    return bits;
}

static void *field_of(const struct field *row, const void *owner)
{
    return (char *)owner + row->offset;
}

static bool is_text(const struct field *row)
{
    return row->type == FIELD_TEXT || row->type == FIELD_LINE ||
           row->type == FIELD_CHARS;
}

static const char *text_of(const struct field *row, const void *field)
{
    const char *text = row->type == FIELD_CHARS ? field : *(char *const *)field;
    return text != NULL ? text : "";
}

static bool is_same(const struct field *row, const void *a, const void *b)
{
    if (is_text(row)) {
        return strcmp(text_of(row, a), text_of(row, b)) == 0;
    }
    return row->type == FIELD_STRINGS ? strvec_equal(a, b)
                                      : memcmp(a, b, row->size) == 0;
}

/* --- writing -------------------------------------------------------------- */

static bool is_set(const struct field *row, const void *field)
{
    if (is_text(row)) {
        return text_of(row, field)[0] != '\0';
    }
    if (row->type == FIELD_STRINGS) {
        return ((const struct strvec *)field)->count > 0;
    }
    assert(row->size <= sizeof row->unset);
    return memcmp(field, &row->unset, row->size) != 0;
}

static const char *property_name(uint32_t bit)
{
    uint32_t i = sim_lowest_bit(bit);
    return i < SIM_PROPERTY_COUNT ? sim_property_name((enum sim_property)i)
                                  : NULL;
}

static void put_field(struct sim_json_writer *json, const struct field *row,
                      const void *field)
{
    switch (row->type) {
    case FIELD_NUMBER:
        sim_json_put_number(json, row->key, *(const uint64_t *)field);
        break;
    case FIELD_SEED:
        sim_json_put_seed(json, row->key, *(const uint64_t *)field);
        break;
    case FIELD_HASH:
        sim_json_put_hash(json, row->key, *(const uint64_t *)field);
        break;
    case FIELD_FLAG:
        sim_json_put_bool(json, row->key, *(const bool *)field);
        break;
    case FIELD_TEXT:
    case FIELD_LINE:
    case FIELD_CHARS:
        sim_json_put_text(json, row->key, text_of(row, field));
        break;
    case FIELD_STRINGS:
        json_put_strings(json, row->key, field);
        break;
    case FIELD_FEATURES:
        bit_names_put(json, row->key, *(const uint32_t *)field,
                      sim_feature_name);
        break;
    case FIELD_PROPERTIES:
        bit_names_put(json, row->key, *(const uint32_t *)field, property_name);
        break;
    }
}

const struct field *field_rows_put(struct sim_json_writer *json,
                                   const struct field *rows, const void *owner,
                                   const char *stop_key)
{
    const struct field *row = rows;
    for (; row->key != NULL &&
           (stop_key == NULL || strcmp(row->key, stop_key) != 0);
         row++) {
        const void *field = field_of(row, owner);
        if ((row->flags & FIELD_IF_SET) == 0 || is_set(row, field)) {
            put_field(json, row, field);
        }
    }
    assert((row->key == NULL) == (stop_key == NULL));
    return row;
}

void field_rows_put_object(struct sim_json_writer *json, const char *key,
                           const struct field *rows, const void *owner)
{
    sim_json_open_object(json, key);
    field_rows_put(json, rows, owner, NULL);
    sim_json_close_object(json);
}

/* --- reading -------------------------------------------------------------- */

static bool read_text(const struct field *row, const char *text, void *field)
{
    if (text != NULL && row->type == FIELD_CHARS) {
        snprintf(field, row->size, "%s", text);
    } else if (text != NULL) {
        char **copy = field;
        free(*copy);
        *copy = sim_strdup(text);
        if (row->type == FIELD_LINE) {
            terminal_make_plain(*copy, TERMINAL_ONE_LINE);
        }
    }
    return text != NULL;
}

static bool read_strings(const cJSON *list, struct strvec *strings)
{
    JSON_FOR_EACH (item, list) {
        if (cJSON_IsString(item)) {
            strvec_add(strings, "%s", item->valuestring);
        }
    }
    return cJSON_IsArray(list) &&
           strings->count == (size_t)cJSON_GetArraySize(list);
}

/* Returns whether the item has the row's type. */
static bool read_field(const struct field *row, const cJSON *item, void *field)
{
    switch (row->type) {
    case FIELD_NUMBER:
        return json_number(item, field);
    case FIELD_SEED:
        return json_seed(item, field);
    case FIELD_HASH:
        return json_hash(item, field);
    case FIELD_FLAG:
        *(bool *)field = cJSON_IsTrue(item);
        return cJSON_IsBool(item);
    case FIELD_TEXT:
    case FIELD_LINE:
    case FIELD_CHARS:
        return read_text(row, cJSON_GetStringValue(item), field);
    case FIELD_STRINGS:
        return read_strings(item, field);
    case FIELD_FEATURES:
        *(uint32_t *)field = bit_names_read(item, sim_feature_name);
        break;
    case FIELD_PROPERTIES:
        *(uint32_t *)field = bit_names_read(item, property_name);
        break;
    }
    return cJSON_IsArray(item);
}

bool field_rows_read(const cJSON *object, const struct field *rows, void *owner)
{
    bool good = true;
    for (const struct field *row = rows; row->key != NULL; row++) {
        const cJSON *item = json_member(object, row->key);
        if (item == NULL) {
            good = good && (row->flags & FIELD_REQUIRED) == 0;
        } else if (!read_field(row, item, field_of(row, owner))) {
            good = good && (row->flags & (FIELD_CHECKED | FIELD_REQUIRED)) == 0;
        }
    }
    return good;
}

/* --- merging -------------------------------------------------------------- */

static bool is_unknown(const struct field *row, const void *field)
{
    return row->merge == FIELD_KNOWN && *(const uint64_t *)field == 0;
}

const char *field_rows_mismatch(const struct field *rows, const void *owner,
                                const void *other)
{
    for (const struct field *row = rows; row->key != NULL; row++) {
        if (row->mismatch != NULL && !is_unknown(row, field_of(row, owner)) &&
            !is_unknown(row, field_of(row, other)) &&
            !is_same(row, field_of(row, owner), field_of(row, other))) {
            return row->mismatch;
        }
    }
    return NULL;
}

static void merge_field(const struct field *row, void *field, const void *other)
{
    switch (row->merge) {
    case FIELD_KEEP:
        break;
    case FIELD_SUM:
        assert(row->type == FIELD_NUMBER || row->type == FIELD_HASH);
        *(uint64_t *)field += *(const uint64_t *)other;
        break;
    case FIELD_MAX:
        assert(row->type == FIELD_NUMBER);
        *(uint64_t *)field =
            sim_max(*(uint64_t *)field, *(const uint64_t *)other);
        break;
    case FIELD_ANY:
        if (row->type == FIELD_FLAG) {
            *(bool *)field |= *(const bool *)other;
        } else if (row->type == FIELD_HASH) {
            *(uint64_t *)field |= *(const uint64_t *)other;
        } else {
            assert(row->type == FIELD_FEATURES ||
                   row->type == FIELD_PROPERTIES);
            *(uint32_t *)field |= *(const uint32_t *)other;
        }
        break;
    case FIELD_ALL:
        assert(row->type == FIELD_FLAG);
        *(bool *)field &= *(const bool *)other;
        break;
    case FIELD_KNOWN:
        assert(row->type == FIELD_HASH);
        if (is_unknown(row, field)) {
            *(uint64_t *)field = *(const uint64_t *)other;
        }
        break;
    case FIELD_GUESSES:
        assert(row->type == FIELD_STRINGS);
        program_join_guesses(field, other);
        break;
    }
}

void field_rows_merge(const struct field *rows, void *owner, const void *other)
{
    for (const struct field *row = rows; row->key != NULL; row++) {
        merge_field(row, field_of(row, owner), field_of(row, other));
    }
}
