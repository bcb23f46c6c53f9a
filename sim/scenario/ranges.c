/* Reads ranges, and spells them out. */
#include "sim/scenario/ranges.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/scenario/reader.h"

#define DIGITS "0123456789"

/* A number with more digits may not be exact. */
#define EXACT_DIGITS 15u

static bool has_dots(const struct sim_json_value *value)
{
    return value->string != NULL && strstr(value->string, "..") != NULL;
}

bool scenario__is_range(const struct sim_json_value *value)
{
    const char *text = value->string;
    /* These are probably meant as ranges, and get a message about those. */
    bool has_dash =
        text != NULL && text[0] >= '0' && text[0] <= '9' &&
        (strchr(text, '-') != NULL || strstr(text, "\xe2\x80\x93") != NULL ||
         strstr(text, " to ") != NULL);
    return value->kind == SIM_JSON_LIST || has_dots(value) || has_dash;
}

/* Makes a value of the bytes `from` to `to` of a string, with their position in
 * the file. Returns false if there are none, or too many. */
static bool take_end(const struct sim_json_value *whole, size_t from, size_t to,
                     struct sim_json_value *end, char text[SCENARIO_END_SIZE])
{
    size_t size = to - from;
    if (size == 0 || size >= SCENARIO_END_SIZE) {
        return false;
    }
    memcpy(text, whole->string + from, size);
    text[size] = '\0';
    *end = *whole;
    end->string = text;
    if (size <= EXACT_DIGITS && strspn(text, DIGITS) == size) {
        end->is_integer = true;
        end->integer = strtoll(text, NULL, 10);
    }
    bool has_escapes = whole->end - whole->begin != strlen(whole->string) + 2;
    if (!has_escapes) {
        end->begin = whole->begin + 1 + from;
        end->end = end->begin + size;
    }
    return strstr(text, "..") == NULL;
}

bool scenario__range_ends(const struct sim_json *json,
                          const struct sim_json_value *value,
                          struct scenario_ends *ends)
{
    if (value->kind == SIM_JSON_LIST && value->n_values == 2) {
        const struct sim_json_value *low = sim_json_first(json, value);
        ends->of[0] = *low;
        ends->of[1] = *sim_json_next(json, low);
        return true;
    }
    if (!has_dots(value)) {
        return false;
    }
    const char *text = value->string;
    size_t low_end = (size_t)(strstr(text, "..") - text);
    size_t high = low_end + 2 + strspn(text + low_end + 2, " ");
    while (low_end > 0 && text[low_end - 1] == ' ') {
        low_end--;
    }
    return take_end(value, 0, low_end, &ends->of[0], ends->texts[0]) &&
           take_end(value, high, strlen(text), &ends->of[1], ends->texts[1]);
}

void scenario__read_range(struct scenario_reader *reader,
                          const struct sim_json_value *value,
                          const struct sim_key *key, void *out)
{
    const struct sim_key_type *type = key->type;
    const struct sim_key end = sim_key_item(key);
    struct scenario_ends ends;
    uint64_t numbers[2] = {0, 0};
    if (!scenario__is_range(value) && type->spread > 0) {
        end.type->parse(reader, value, &end, &numbers[0]);
        numbers[1] = numbers[0] * type->spread;
    } else if (!scenario__range_ends(&reader->json, value, &ends)) {
        sim_json_unfit(&reader->json, value, "a range", type->hint);
    } else {
        bool has_low = end.type->parse(reader, &ends.of[0], &end, &numbers[0]);
        bool has_high = end.type->parse(reader, &ends.of[1], &end, &numbers[1]);
        if (has_low && has_high && numbers[0] > numbers[1]) {
            sim_json_refuse(&reader->json, value, "%s", type->if_falling);
        }
    }
    memcpy(out, numbers, sizeof numbers);
}

/* --- spelling out --------------------------------------------------------- */

static bool is_alternatives(const struct sim_json_value *value)
{
    return sim_json_same_key(sim_json_key(value), "one_of");
}

/* Returns the row of a value, or of the list or the "one_of" that it stands in,
 * or NULL if there is none. */
/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static const struct sim_key *row_of(const struct sim_json *json,
                                    const struct sim_json_value *value)
{
    if (value == sim_json_top(json)) {
        return &sim_key_top;
    }
    const struct sim_key *above = row_of(json, &json->values[value->parent]);
    return above == NULL || value->name == NULL || is_alternatives(value)
               ? above
               : sim_key_below(above, value->name);
}

static void put_ends(struct sim_json_writer *writer, const char *name,
                     const struct scenario_ends *ends)
{
    sim_json_open_list(writer, name);
    for (size_t i = 0; i < 2; i++) {
        if (ends->of[i].is_integer) {
            sim_json_put_number(writer, NULL, (uint64_t)ends->of[i].integer);
        } else {
            sim_json_put_text(writer, NULL, ends->of[i].string);
        }
    }
    sim_json_close_list(writer);
}

/* Returns the JSON that replaces a short range, to be freed, or else NULL. */
static char *spell(const struct sim_json *json,
                   const struct sim_json_value *value)
{
    struct sim_json_writer writer = {0};
    struct scenario_ends ends;
    if (!scenario__range_ends(json, value, &ends) || is_alternatives(value) ||
        ends.of[0].string == NULL || ends.of[1].string == NULL) {
        return NULL;
    }
    const struct sim_key *row = row_of(json, value);
    enum sim_form form = row != NULL ? row->type->form : SIM_FORM_TEXT;
    if (form == SIM_FORM_DISTRIBUTION) {
        sim_json_open_object(&writer, NULL);
        put_ends(&writer, "uniform", &ends);
        sim_json_close_object(&writer);
    } else if (form == SIM_FORM_RANGE && value->kind == SIM_JSON_STRING) {
        put_ends(&writer, NULL, &ends);
    } else {
        return NULL;
    }
    sim_json_put_end(&writer);
    return writer.text;
}

char *sim_scenario_spell_ranges(const char *text, size_t *size)
{
    struct sim_json json;
    struct sim_text result = {0};
    size_t copied = 0;
    bool is_json = sim_json_open(&json, text, *size);
    for (size_t i = 0; is_json && i < json.n_values; i++) {
        const struct sim_json_value *value = &json.values[i];
        char *spelled = value->begin >= copied ? spell(&json, value) : NULL;
        if (spelled != NULL) {
            sim_text_add(&result, "%.*s%s", (int)(value->begin - copied),
                         text + copied, spelled);
            copied = value->end;
        }
        free(spelled);
    }
    if (is_json) {
        sim_text_add(&result, "%.*s", (int)(*size - copied), text + copied);
        *size = result.size;
    }
    sim_json_close(&json, NULL);
    return result.bytes;
}
