#include "tools/command/workers/runner/values.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/json.h"
#include "tools/command/cli/json_tree.h"

#define DIGITS "0123456789"

/* No key of the format has half as many levels below it. */
#define MAX_DEPTH 16u

/* Numbers with more digits may not be exact. */
#define EXACT_DIGITS 15u

/* A key that the format lacks has this type. The reader will refuse it. */
static const struct sim_key_type any_type = {.form = SIM_FORM_KEYWORD};

static struct sim_key key_of_member(const struct sim_key *key, const char *name)
{
    const struct sim_key *row = sim_key_below(key, name);
    if (row != NULL) {
        return *row;
    }
    return strcmp(name, "one_of") == 0 ? *key
                                       : (struct sim_key){.type = &any_type};
}

static struct sim_key key_of_item(const struct sim_key *key)
{
    return key->type->form == SIM_FORM_LIST ? sim_key_item(key) : *key;
}

cJSON *values_range(uint64_t low_us, uint64_t high_us)
{
    cJSON *range = cJSON_CreateArray();
    cJSON_AddItemToArray(range, cJSON_CreateString(sim_duration(low_us).text));
    cJSON_AddItemToArray(range, cJSON_CreateString(sim_duration(high_us).text));
    return range;
}

/* --- reading -------------------------------------------------------------- */

struct reader {
    const char *at;
    unsigned depth;
    /* This says what is missing at `at`, or is NULL if all is well. */
    const char *expected;
};

static cJSON *read_word(enum sim_form form, const char *word)
{
    const char *digits = word + (word[0] == '-');
    size_t size = strspn(digits, DIGITS);
    if (strcmp(word, "null") == 0) {
        return cJSON_CreateNull();
    }
    if (form == SIM_FORM_TEXT) {
        return cJSON_CreateString(word);
    }
    if (size > 0 && size <= EXACT_DIGITS && digits[size] == '\0') {
        return cJSON_CreateNumber(strtod(word, NULL));
    }
    if (strcmp(word, "true") == 0 || strcmp(word, "false") == 0) {
        return cJSON_CreateBool(strcmp(word, "true") == 0);
    }
    return cJSON_CreateString(word);
}

/* Returns the value of a word or a range. It modifies the word. */
static cJSON *read_word_or_range(enum sim_form form, char *word)
{
    char *dots = strstr(word, "..");
    /* The reader of scenarios knows that "1..5ms" has one unit for both. */
    bool shares_unit = dots != NULL && word + strspn(word, DIGITS ".") > dots &&
                       word[strspn(word, DIGITS ".")] != '\0';
    if (dots == NULL || shares_unit ||
        (form != SIM_FORM_RANGE && form != SIM_FORM_DISTRIBUTION)) {
        return read_word(form, word);
    }
    cJSON *range = cJSON_CreateArray();
    *dots = '\0';
    cJSON_AddItemToArray(range, read_word(form, word));
    cJSON_AddItemToArray(range, read_word(form, dots + 2));
    if (form == SIM_FORM_RANGE) {
        return range;
    }
    cJSON *shape = cJSON_CreateObject();
    cJSON_AddItemToObject(shape, "uniform", range);
    return shape;
}

static char peek(struct reader *reader)
{
    reader->at += strspn(reader->at, " \t\r\n");
    return *reader->at;
}

static bool take(struct reader *reader, char character)
{
    bool is_there = peek(reader) == character;
    reader->at += is_there;
    return is_there;
}

/* Reads a string, or a word that one of `ends` ends. */
static cJSON *read_plain(struct reader *reader, enum sim_form form,
                         const char *ends)
{
    if (peek(reader) == '"') {
        const char *end = NULL;
        cJSON *string = cJSON_ParseWithOpts(reader->at, &end, 0);
        reader->at = string != NULL ? end : reader->at;
        reader->expected = string != NULL ? NULL : "a whole string of JSON";
        return string;
    }
    size_t size = strcspn(reader->at, ends);
    while (size > 0 && strchr(" \t\r\n", reader->at[size - 1]) != NULL) {
        size--;
    }
    if (size == 0) {
        reader->expected = "a value";
        return NULL;
    }
    char *word = sim_format("%.*s", (int)size, reader->at);
    cJSON *value = read_word_or_range(form, word);
    reader->at += size;
    free(word);
    return value;
}

/* NOLINTBEGIN(misc-no-recursion): values are nested, up to MAX_DEPTH. */
static cJSON *read_value(struct reader *reader, const struct sim_key *key);

static void read_member(struct reader *reader, const struct sim_key *key,
                        cJSON *object)
{
    cJSON *name = read_plain(reader, SIM_FORM_TEXT, ":,]}");
    if (!cJSON_IsString(name) || !take(reader, ':')) {
        reader->expected = "KEY:VALUE";
    } else {
        struct sim_key member = key_of_member(key, name->valuestring);
        cJSON_AddItemToObject(object, name->valuestring,
                              read_value(reader, &member));
    }
    cJSON_Delete(name);
}

static cJSON *read_all(struct reader *reader, const struct sim_key *key,
                       char end)
{
    cJSON *all = end == '}' ? cJSON_CreateObject() : cJSON_CreateArray();
    const struct sim_key item = key_of_item(key);
    if (take(reader, end)) {
        return all;
    }
    reader->depth++;
    do {
        if (reader->depth > MAX_DEPTH) {
            reader->expected = "fewer brackets";
        } else if (end == '}') {
            read_member(reader, key, all);
        } else {
            cJSON_AddItemToArray(all, read_value(reader, &item));
        }
    } while (reader->expected == NULL && take(reader, ','));
    reader->depth--;
    if (reader->expected == NULL && !take(reader, end)) {
        reader->expected = end == '}' ? "',' or '}'" : "',' or ']'";
    }
    return all;
}

static cJSON *read_value(struct reader *reader, const struct sim_key *key)
{
    bool is_text = key->type->form == SIM_FORM_TEXT;
    if (!is_text && take(reader, '{')) {
        return read_all(reader, key, '}');
    }
    if (!is_text && take(reader, '[')) {
        return read_all(reader, key, ']');
    }
    return read_plain(reader, key->type->form, reader->depth > 0 ? ",]}" : "");
}
/* NOLINTEND(misc-no-recursion) */

cJSON *values_read(const struct sim_key *key, const char *text,
                   struct sim_text *problem)
{
    struct reader reader = {.at = text};
    cJSON *value = read_value(&reader, key);
    if (reader.expected == NULL && peek(&reader) != '\0') {
        reader.expected = "the end of the value";
    }
    if (reader.expected == NULL) {
        return value;
    }
    sim_text_add(problem, "expected %s", reader.expected);
    if (reader.at > text) {
        sim_text_add(problem, " after '%.*s'", (int)(reader.at - text), text);
    }
    cJSON_Delete(value);
    return NULL;
}

/* --- writing -------------------------------------------------------------- */

/* Returns whether it reads back as the same string without quotation marks. */
static bool is_plain(const cJSON *value)
{
    static const char characters[] =
        "abcdefghijklmnopqrstuvwxyz"
        "ABCDEFGHIJKLMNOPQRSTUVWXYZ" DIGITS "_-+./%";
    const char *text = cJSON_GetStringValue(value);
    if (text == NULL || text[0] == '\0' ||
        text[strspn(text, characters)] != '\0' || strstr(text, "..") != NULL) {
        return false;
    }
    cJSON *again = read_word(SIM_FORM_KEYWORD, text);
    bool is_string = cJSON_IsString(again);
    cJSON_Delete(again);
    return is_string;
}

/* Returns the ends that A..B would stand for, or NULL for another value. */
static const cJSON *ends_of(const struct sim_key *key, const cJSON *value)
{
    enum sim_form form = key->type->form;
    const cJSON *ends = form == SIM_FORM_RANGE ? value : NULL;
    if (form == SIM_FORM_DISTRIBUTION && cJSON_GetArraySize(value) == 1) {
        ends = json_member(value, "uniform");
    }
    return ends != NULL && cJSON_IsArray(ends) &&
                   cJSON_GetArraySize(ends) == 2 && is_plain(ends->child) &&
                   is_plain(ends->child->next)
               ? ends->child
               : NULL;
}

/* NOLINTNEXTLINE(misc-no-recursion): values are nested. */
static void write_value(struct sim_text *text, const struct sim_key *key,
                        const cJSON *value)
{
    const cJSON *ends = ends_of(key, value);
    bool is_object = cJSON_IsObject(value);
    if (ends != NULL) {
        sim_text_add(text, "%s..%s", ends->valuestring,
                     ends->next->valuestring);
    } else if (is_plain(value)) {
        sim_text_put(text, value->valuestring);
    } else if (is_object || cJSON_IsArray(value)) {
        sim_text_put(text, is_object ? "{" : "[");
        JSON_FOR_EACH (each, value) {
            struct sim_key below =
                is_object ? key_of_member(key, each->string) : key_of_item(key);
            sim_text_add(text, "%s%s%s", each != value->child ? "," : "",
                         is_object ? each->string : "", is_object ? ":" : "");
            write_value(text, &below, each);
        }
        sim_text_put(text, is_object ? "}" : "]");
    } else {
        char *json = json_print(value);
        sim_text_put(text, json);
        free(json);
    }
}

char *values_write(const struct sim_key *key, const cJSON *value)
{
    struct sim_text text = {0};
    write_value(&text, key, value);
    return text.bytes;
}

/* --- lists of values ------------------------------------------------------ */

struct strvec values_split(const char *text)
{
    struct strvec values = {0};
    size_t depth = 0;
    bool is_quoted = false;
    for (const char *at = text;; at++) {
        if (*at == '\0' || (*at == ',' && depth == 0 && !is_quoted)) {
            text += strspn(text, " ");
            strvec_add(&values, "%.*s", (int)(at - text), text);
            text = at + 1;
        }
        if (*at == '\0') {
            return values;
        }
        if (is_quoted) {
            is_quoted = *at != '"';
            at += *at == '\\' && at[1] != '\0';
        } else {
            is_quoted = *at == '"';
            depth += *at == '[' || *at == '{';
            depth -= depth > 0 && (*at == ']' || *at == '}');
        }
    }
}

/* --- guesses -------------------------------------------------------------- */

static const char *const units[] = {"ms",  "us", "s",   "m",    "h",    "%",
                                    "ppm", "/s", "KiB", "MiB",  "GiB",  "KB",
                                    "MB",  "GB", "B",   "KB/s", "MB/s", "GB/s"};

/* Returns whether one begins with the other, or they differ in their order. */
static bool is_like(const char *typed, const char *unit)
{
    size_t size = strlen(typed);
    size_t own = strlen(unit);
    return strncasecmp(typed, unit, size < own ? size : own) == 0 ||
           (size == 2 && own == 2 && typed[0] == unit[1] &&
            typed[1] == unit[0]);
}

/* Adds guesses for a number whose unit is missing or unknown. */
static void guess_units(struct strvec *guesses, const char *text)
{
    const size_t n_units = sizeof units / sizeof *units;
    int size = (int)strspn(text, DIGITS ".");
    const char *typed = text + size + strspn(text + size, " ");
    bool is_unit = false;
    for (size_t i = 0; i < n_units; i++) {
        is_unit = is_unit || strcmp(text + size, units[i]) == 0;
    }
    if (size == 0 || is_unit || strpbrk(typed, DIGITS) != NULL) {
        return;
    }
    if (strncmp(typed, "milli", 5) == 0) {
        typed = "ms";
    } else if (strncmp(typed, "micro", 5) == 0) {
        typed = "us";
    }
    for (size_t i = 0; i < n_units; i++) {
        if (is_like(typed, units[i])) {
            strvec_add(guesses, "%.*s%s", size, text, units[i]);
        }
    }
}

/* Adds guesses for "1-3", "150..300" and "300ms..150ms". */
static void guess_range(struct strvec *guesses, const char *text)
{
    const char *dots = strstr(text, "..");
    const char *gap = dots != NULL ? dots : strchr(text, '-');
    if (gap == NULL || gap == text) {
        return;
    }
    const char *high = gap + (dots != NULL ? 2 : 1);
    int size = (int)(gap - text);
    strvec_add(guesses, "%.*s..%s", size, text, high);
    strvec_add(guesses, "%.*sms..%sms", size, text, high);
    strvec_add(guesses, "%s..%.*s", high, size, text);
}

struct strvec values_guess(const char *text)
{
    static const char *const flags[] = {"true", "false", "yes", "no",
                                        "on",   "off",   "1",   "0"};
    const size_t n_flags = sizeof flags / sizeof *flags;
    const char *nearest = sim_json_nearest(text, flags, n_flags);
    struct strvec guesses = {0};
    for (size_t i = 0; i < n_flags; i++) {
        if (nearest == flags[i]) {
            strvec_add(&guesses, "%s", flags[i % 2]);
        }
    }
    /* A fraction more likely means a probability than a percentage. */
    if (strncmp(text, "0.", 2) == 0 &&
        text[2 + strspn(text + 2, DIGITS)] == 0) {
        strvec_add(&guesses, "%g%%", 100 * strtod(text, NULL));
    }
    guess_units(&guesses, text);
    guess_range(&guesses, text);
    if (text[0] != '"') {
        strvec_add(&guesses, "[%s]", text);
    }
    return guesses;
}
