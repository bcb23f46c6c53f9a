#include "tools/command/host/program/fields.h"

#include <assert.h>
#include <stdlib.h>

#include "sim/base/text.h"

#define MAX_KEYS 64u

const struct sim_json_value *fields_get(const struct sim_json *json,
                                        const struct sim_json_value *object,
                                        const char *name)
{
    const struct sim_json_value *value = sim_json_member(json, object, name);
    return value != NULL && value->kind != SIM_JSON_NULL ? value : NULL;
}

const struct sim_json_value *fields_require(struct sim_json *json,
                                            const struct sim_json_value *object,
                                            const char *name)
{
    const struct sim_json_value *value = sim_json_member(json, object, name);
    if (value == NULL) {
        sim_json_refuse(json, object, "\"%s\" is missing", name);
    }
    return value;
}

const struct sim_json_value *fields_first(struct sim_json *json,
                                          const struct sim_json_value *object,
                                          const char *name)
{
    const struct sim_json_value *value = fields_get(json, object, name);
    if (value != NULL && value->kind != SIM_JSON_LIST) {
        sim_json_unfit(json, value, "a list", "write one in [ ]");
        return NULL;
    }
    return value != NULL ? sim_json_first(json, value) : NULL;
}

uint64_t fields_number(struct sim_json *json,
                       const struct sim_json_value *object, const char *name)
{
    const struct sim_json_value *value = fields_require(json, object, name);
    int64_t number = 0;
    if (value != NULL && !sim_json_integer(value, &number)) {
        sim_json_unfit(json, value, "a whole number", "write one from 0 on");
        return 0;
    }
    if (number < 0) {
        sim_json_refuse(json, value,
                        "it is below 0; the first entry has the index 1, and "
                        "before it are index 0 and term 0");
        return 0;
    }
    return (uint64_t)number;
}

uint64_t fields_number_or(struct sim_json *json,
                          const struct sim_json_value *object, const char *name,
                          uint64_t fallback)
{
    return fields_get(json, object, name) != NULL
               ? fields_number(json, object, name)
               : fallback;
}

bool fields_boolean(struct sim_json *json, const struct sim_json_value *object,
                    const char *name)
{
    const struct sim_json_value *value = fields_require(json, object, name);
    if (value != NULL && value->kind != SIM_JSON_BOOLEAN) {
        sim_json_unfit(json, value, "a boolean", "write true or false");
        return false;
    }
    return value != NULL && sim_json_true(value);
}

bool fields_is_true(struct sim_json *json, const struct sim_json_value *object,
                    const char *name)
{
    return fields_get(json, object, name) != NULL &&
           fields_boolean(json, object, name);
}

const char *fields_string(struct sim_json *json,
                          const struct sim_json_value *value, const char *what,
                          const char *advice)
{
    const char *text = value != NULL ? sim_json_string(value) : NULL;
    if (value != NULL && (text == NULL || text[0] == '\0')) {
        sim_json_unfit(json, value, what, advice);
        return NULL;
    }
    return text;
}

const char *fields_top_text(const struct sim_json *json, const char *name)
{
    const struct sim_json_value *value =
        fields_get(json, sim_json_top(json), name);
    return value != NULL ? sim_json_string(value) : NULL;
}

size_t fields_find_choice(const char *word, const char *const *choices,
                          size_t n)
{
    size_t i = 0;
    while (i < n && (word == NULL || !sim_json_same_key(word, choices[i]))) {
        i++;
    }
    return i;
}

size_t fields_choice(struct sim_json *json, const struct sim_json_value *value,
                     const char *const *choices, size_t n)
{
    const char *word = sim_json_string(value);
    size_t found = fields_find_choice(word, choices, n);
    if (found < n) {
        return found;
    }
    const char *near = word == NULL ? NULL : sim_json_nearest(word, choices, n);
    struct sim_text hint = {0};
    if (near != NULL) {
        sim_text_add(&hint, "write \"%s\"", near);
    }
    for (size_t i = 0; near == NULL && i < n; i++) {
        sim_text_add(&hint, "%s%s", i == 0 ? "write " : sim_or_separator(i, n),
                     choices[i]);
    }
    sim_json_unfit(json, value, "known here", hint.bytes);
    free(hint.bytes);
    return 0;
}

enum sim_outcome fields_outcome(struct sim_json *json,
                                const struct sim_json_value *value)
{
    static const char *const names[] = {[SIM_OUTCOME_OK] = "ok",
                                        [SIM_OUTCOME_UNKNOWN] = "unknown",
                                        [SIM_OUTCOME_REFUSED] = "refused"};
    return (enum sim_outcome)fields_choice(json, value, names, 3);
}

void fields_check_keys(struct sim_json *json,
                       const struct sim_json_value *object,
                       const struct help_line *keys)
{
    const char *names[MAX_KEYS];
    size_t n = 0;
    for (; keys[n].term != NULL; n++) {
        assert(n < MAX_KEYS);
        names[n] = keys[n].term;
    }
    SIM_JSON_FOR_EACH (each, json, object) {
        if (fields_find_choice(sim_json_key(each), names, n) == n) {
            const char *near = sim_json_nearest(sim_json_key(each), names, n);
            sim_json_refuse_key(json, each, "unknown key%s%s%s",
                                near == NULL ? "" : "; did you mean \"",
                                near == NULL ? "" : near,
                                near == NULL ? "" : "\"?");
        }
    }
}
