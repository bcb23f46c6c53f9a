#include "tools/command/cli/schema/key_text.h"

#include <inttypes.h>
#include <string.h>

#define PPM_PER_PERCENT 10000u

const char *key_form_name(enum sim_form form)
{
    static const char *const names[SIM_FORM_VARIANTS + 1] = {
        [SIM_FORM_FLAG] = "boolean",
        [SIM_FORM_COUNT] = "number",
        [SIM_FORM_SEED] = "seed",
        [SIM_FORM_TEXT] = "text",
        [SIM_FORM_NODE] = "node number",
        [SIM_FORM_DURATION] = "duration",
        [SIM_FORM_SHIFT] = "duration with a sign",
        [SIM_FORM_CHANCE] = "chance",
        [SIM_FORM_DRIFT] = "chance below 100%",
        [SIM_FORM_RATE] = "clock rate",
        [SIM_FORM_SIZE] = "size",
        [SIM_FORM_BANDWIDTH] = "bandwidth",
        [SIM_FORM_FREQUENCY] = "frequency",
        [SIM_FORM_PERCENTILES] = "percentiles",
        [SIM_FORM_DISTRIBUTION] = "distribution",
        [SIM_FORM_RANGE] = "`[min, max]`",
        [SIM_FORM_LIST] = "list",
        [SIM_FORM_OBJECT] = "object",
    };
    return names[form]; /* the others have their type's name, or its words */
}

/* --- defaults ------------------------------------------------------------- */

static cJSON *with_unit(uint64_t number, const char *unit)
{
    return cJSON_CreateString(sim_phrase("%" PRIu64 "%s", number, unit).text);
}

cJSON *key_size(uint64_t bytes)
{
    static const char *const units[] = {"KiB", "MiB", "GiB"};
    size_t n = 0;
    if (bytes > 0 && bytes % 1000000 == 0) {
        return with_unit(bytes / 1000000, "MB");
    }
    for (; n < 3 && bytes > 0 && bytes % 1024 == 0; n++) {
        bytes /= 1024;
    }
    return n > 0 ? with_unit(bytes, units[n - 1])
                 : cJSON_CreateNumber((double)bytes);
}

static cJSON *share(uint64_t ppm)
{
    return ppm % PPM_PER_PERCENT == 0 ? with_unit(ppm / PPM_PER_PERCENT, "%")
                                      : with_unit(ppm, "ppm");
}

/* Returns the value that a number stands for in this type, or NULL. */
static cJSON *json_of(const struct sim_key_type *type, uint64_t number)
{
    struct sim_keyword words[SIM_MAX_KEYS];
    for (size_t i = sim_key_keywords(type, words); i > 0; i--) {
        if (words[i - 1].value == number) {
            return cJSON_CreateString(words[i - 1].name);
        }
    }
    switch (type->form) {
    case SIM_FORM_FLAG:
        return cJSON_CreateBool(number != 0);
    case SIM_FORM_COUNT:
    case SIM_FORM_SEED:
        return cJSON_CreateNumber((double)number);
    case SIM_FORM_DURATION:
    case SIM_FORM_SHIFT:
    case SIM_FORM_DISTRIBUTION:
        return cJSON_CreateString(number == 0 ? "0s"
                                              : sim_duration(number).text);
    case SIM_FORM_CHANCE:
    case SIM_FORM_DRIFT:
    case SIM_FORM_RATE:
        return share(number);
    case SIM_FORM_SIZE:
        return key_size(number);
    case SIM_FORM_BANDWIDTH:
        return with_unit(number, "B/s");
    case SIM_FORM_FREQUENCY:
        return with_unit(number / 1000, "/s");
    case SIM_FORM_TEXT:
    case SIM_FORM_KEYWORD:
    case SIM_FORM_NODE:
    case SIM_FORM_PERCENTILES:
    case SIM_FORM_RANGE:
    case SIM_FORM_SELECTION:
    case SIM_FORM_LIST:
    case SIM_FORM_OBJECT:
    case SIM_FORM_VARIANTS:
        break;
    }
    return NULL;
}

static cJSON *range(const struct sim_key *key, const struct sim_key_type *item)
{
    cJSON *ends = cJSON_CreateArray();
    cJSON_AddItemToArray(ends, json_of(item, key->default_value));
    cJSON_AddItemToArray(ends, json_of(item, key->default_high));
    return ends;
}

cJSON *key_default(const struct sim_key *key, const struct sim_key_type *owner)
{
    const struct sim_key_type *type = key->type;
    if (key->required || key->default_text != NULL || key->example != NULL ||
        owner->inherits || owner->is_whole) {
        return NULL;
    }
    if (type->form == SIM_FORM_RANGE) {
        return range(key, type->item);
    }
    if (type->form == SIM_FORM_DISTRIBUTION && key->default_high > 0) {
        cJSON *shape = cJSON_CreateObject();
        cJSON_AddItemToObject(shape, "uniform", range(key, type));
        return shape;
    }
    if (type->is_whole) {
        cJSON *object = cJSON_CreateObject();
        for (key = type->keys; !sim_key_is_end(key); key++) {
            if (key->default_value != 0) {
                cJSON_AddItemToObject(object, key->name,
                                      json_of(key->type, key->default_value));
            }
        }
        return object;
    }
    return json_of(type, key->default_value);
}

/* --- texts ---------------------------------------------------------------- */

/* Appends what stands between backticks, and returns what follows them. */
static const char *put_code(struct sim_text *text, const char *code)
{
    size_t size = strcspn(code, "`");
    bool is_name = strspn(code, "abcdefghijklmnopqrstuvwxyz_") == size &&
                   strncmp(code, "true`", 5) != 0 &&
                   strncmp(code, "false`", 6) != 0;
    sim_text_add(text, is_name ? "\"%.*s\"" : "%.*s", (int)size, code);
    return code + size + (code[size] == '`');
}

void key_put_plain(struct sim_text *text, const char *markdown)
{
    for (const char *at = markdown;;) {
        size_t size = strcspn(at, "`[]");
        sim_text_add(text, "%.*s", (int)size, at);
        at += size;
        if (*at == '\0') {
            return;
        }
        if (*at == '`') {
            at = put_code(text, at + 1);
        } else { /* "[" begins a link, and "](target)" ends it */
            at += *at == ']' ? strcspn(at, ")") : 0;
            at += *at != '\0';
        }
    }
}
