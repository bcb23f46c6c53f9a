#include "tools/command/cli/json_tree.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/terminal.h"

cJSON *json_parse(const char *text, size_t size)
{
    return strlen(text) == size ? cJSON_ParseWithOpts(text, NULL, 1) : NULL;
}

cJSON *json_member(const cJSON *object, const char *name)
{
    return cJSON_GetObjectItemCaseSensitive(object, name);
}

cJSON *json_at_pointer(cJSON *tree, const char *pointer)
{
    while (tree != NULL && *pointer == '/') {
        size_t size = strcspn(pointer + 1, "/");
        struct sim_phrase name = sim_phrase("%.*s", (int)size, pointer + 1);
        tree = cJSON_IsArray(tree)
                   ? cJSON_GetArrayItem(tree, (int)strtol(name.text, NULL, 10))
                   : json_member(tree, name.text);
        pointer += 1 + size;
    }
    return tree;
}

const char *json_text(const cJSON *object, const char *name)
{
    return cJSON_GetStringValue(json_member(object, name));
}

const char *json_text_or_empty(const cJSON *object, const char *name)
{
    const char *text = json_text(object, name);
    return text != NULL ? text : "";
}

void json_move_all(cJSON *to, cJSON *from)
{
    while (from != NULL && from->child != NULL) {
        /* A member keeps its name. */
        cJSON_AddItemToArray(to, cJSON_DetachItemViaPointer(from, from->child));
    }
    cJSON_Delete(from);
}

bool json_list_has(const cJSON *list, const char *text)
{
    JSON_FOR_EACH (item, list) {
        if (cJSON_IsString(item) && strcmp(item->valuestring, text) == 0) {
            return true;
        }
    }
    return false;
}

bool json_number(const cJSON *item, uint64_t *number)
{
    if (!cJSON_IsNumber(item) || item->valuedouble < 0 ||
        item->valuedouble > 0x1p53) {
        return false;
    }
    *number = (uint64_t)item->valuedouble;
    return true;
}

bool json_optional_number(const cJSON *item, uint64_t *number)
{
    return item == nullptr || json_number(item, number);
}

uint64_t json_number_or_0(const cJSON *item)
{
    uint64_t number = 0;
    return json_number(item, &number) ? number : 0;
}

bool json_seed(const cJSON *item, uint64_t *seed)
{
    const char *text = cJSON_GetStringValue(item);
    return text != NULL && options_number(text, seed);
}

bool json_hash(const cJSON *item, uint64_t *hash)
{
    const char *text = cJSON_GetStringValue(item);
    return text != NULL && strlen(text) == 16 &&
           options_number(sim_phrase("0x%s", text).text, hash);
}

/* Returns the fewest digits that read back as the same number, without an
 * exponent up to 2^53. */
static char *digits_of(double number)
{
    char digits[40];
    int precision = 15;
    double again;
    if (number > -0x1p53 && number < 0x1p53 &&
        !((double)(int64_t)number < number) &&
        !((double)(int64_t)number > number)) {
        snprintf(digits, sizeof digits, "%" PRId64, (int64_t)number);
    } else {
        do {
            snprintf(digits, sizeof digits, "%.*g", precision, number);
            again = strtod(digits, NULL);
        } while ((again < number || again > number) && precision++ < 17);
    }
    return sim_strdup(digits);
}

/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static void spell_numbers(cJSON *item)
{
    for (; item != NULL; item = item->next) {
        if (cJSON_IsNumber(item)) {
            item->type += cJSON_Raw - cJSON_Number; /* Its flags stay. */
            item->valuestring = digits_of(item->valuedouble);
        }
        spell_numbers(item->child);
    }
}

char *json_print(const cJSON *tree)
{
    cJSON *copy = cJSON_Duplicate(tree, 1);
    spell_numbers(copy);
    char *text = cJSON_PrintUnformatted(copy);
    cJSON_Delete(copy);
    return text;
}

void json_put_strings(struct sim_json_writer *json, const char *name,
                      const struct strvec *words)
{
    sim_json_open_list(json, name);
    for (size_t i = 0; i < words->count; i++) {
        sim_json_put_text(json, NULL, words->items[i]);
    }
    sim_json_close_list(json);
}

void json_put_if_any(struct sim_json_writer *json, const char *name,
                     const char *text)
{
    if (text != NULL && text[0] != '\0') {
        sim_json_put_text(json, name, text);
    }
}

void json_put_if_true(struct sim_json_writer *json, const char *name,
                      bool value)
{
    if (value) {
        sim_json_put_bool(json, name, true);
    }
}

void json_put_if_nonzero(struct sim_json_writer *json, const char *name,
                         uint64_t number)
{
    if (number > 0) {
        sim_json_put_number(json, name, number);
    }
}

char *json_finish(struct sim_json_writer *json)
{
    sim_json_close_object(json);
    sim_json_end_line(json);
    sim_json_put_end(json);
    return json->text;
}

void json_print_line(struct sim_json_writer *json, FILE *out)
{
    fputs(json_finish(json), out);
    sim_json_writer_clear(json);
}

/* Recurses no deeper than cJSON allows. */
void json_make_plain(cJSON *item) // NOLINT(misc-no-recursion)
{
    for (; item != NULL; item = item->next) {
        if (cJSON_IsString(item)) {
            terminal_make_plain(item->valuestring, TERMINAL_LINES);
        }
        json_make_plain(item->child);
    }
}
