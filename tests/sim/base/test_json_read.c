/* Tests the JSON reader by comparing it with cJSON on random documents. */
#include "sim/base/json.h"

#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "sim/engine/random/prng.h"
#include "sim/scenario/parsed.h"

struct buffer {
    char text[1 << 16];
    size_t size;
};

static void add(struct buffer *buffer, const char *text)
{
    size_t size = strlen(text);
    cr_assert_lt(buffer->size + size, sizeof buffer->text);
    memcpy(buffer->text + buffer->size, text, size + 1);
    buffer->size += size;
}

static const char *pick_one(struct sim_prng *prng, const char *const *choices,
                            size_t n)
{
    return choices[sim_prng_below(prng, n)];
}
#define PICK_ONE(prng, choices)                                                \
    pick_one(prng, choices, sizeof(choices) / sizeof *(choices))

static void make_string(struct sim_prng *prng, struct buffer *buffer)
{
    static const char *const parts[] = {"a",
                                        "key",
                                        " ",
                                        "é",
                                        "\\n",
                                        "\\\\",
                                        "\\\"",
                                        "\\/",
                                        "\\b",
                                        "\\f",
                                        "\\r",
                                        "\\t",
                                        "𝄞",
                                        "\\u0041",
                                        "\\u00E9",
                                        "0",
                                        "\\u20ac",
                                        "\\uFFFD",
                                        "\\ud834\\udd1e",
                                        "~"};
    add(buffer, "\"");
    for (uint64_t n = sim_prng_below(prng, 6); n > 0; n--) {
        add(buffer, PICK_ONE(prng, parts));
    }
    add(buffer, "\"");
}

static void make_number(struct sim_prng *prng, struct buffer *buffer)
{
    static const char *const signs[] = {"", "", "-"};
    static const char *const whole[] = {"0",
                                        "1",
                                        "7",
                                        "10",
                                        "1200",
                                        "123456789",
                                        "9007199254740991",
                                        "9007199254740993",
                                        "90071992547409910",
                                        "100000000000000000000"};
    static const char *const fractions[] = {"", "", "", ".0", ".5", ".250"};
    static const char *const exponents[] = {"",    "",    "",    "e0",  "e2",
                                            "E+1", "e-1", "e-3", "e400"};
    add(buffer, PICK_ONE(prng, signs));
    const char *digits = PICK_ONE(prng, whole);
    add(buffer, digits);
    /* cJSON rounds what has more digits than a double. */
    add(buffer, strlen(digits) < 10 ? PICK_ONE(prng, fractions) : "");
    add(buffer, PICK_ONE(prng, exponents));
}

/* Appends a random JSON value that is nested at most `depth` levels deep. */
/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static void make_value(struct sim_prng *prng, struct buffer *buffer, int depth)
{
    static const char *const others[] = {"true", "false", "null"};
    static const char *const spaces[] = {"", "", " ", "\n\t"};
    uint64_t kind = sim_prng_below(prng, depth > 0 ? 5 : 3);
    if (kind == 0) {
        add(buffer, PICK_ONE(prng, others));
    } else if (kind == 1) {
        make_number(prng, buffer);
    } else if (kind == 2) {
        make_string(prng, buffer);
    } else {
        add(buffer, kind == 3 ? "[" : "{");
        for (uint64_t i = 0, n = sim_prng_below(prng, 5); i < n; i++) {
            add(buffer, i > 0 ? "," : "");
            add(buffer, PICK_ONE(prng, spaces));
            if (kind == 4) {
                make_string(prng, buffer);
                add(buffer, PICK_ONE(prng, spaces));
                add(buffer, ":");
            }
            make_value(prng, buffer, depth - 1);
            add(buffer, PICK_ONE(prng, spaces));
        }
        add(buffer, kind == 3 ? "]" : "}");
    }
}

/* Asserts that `value` equals cJSON's `item`. `text` is for the messages. */
/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static void compare(const struct sim_json *json,
                    const struct sim_json_value *value, const cJSON *item,
                    const char *text)
{
    int64_t integer = 0;
    cr_assert_str_eq(sim_json_key(value),
                     item->string != NULL ? item->string : "", "%s", text);
    cr_assert_eq(sim_json_true(value), cJSON_IsTrue(item) != 0, "%s", text);
    cr_assert_eq(value->kind == SIM_JSON_STRING, cJSON_IsString(item) != 0);
    cr_assert_eq(value->kind == SIM_JSON_NULL, cJSON_IsNull(item) != 0);
    if (cJSON_IsString(item)) {
        cr_assert_str_eq(sim_json_string(value), item->valuestring, "%s", text);
    }
    if (cJSON_IsNumber(item)) {
        double number = item->valuedouble;
        bool fits = number >= -(double)SIM_JSON_MAX_INTEGER &&
                    number <= (double)SIM_JSON_MAX_INTEGER &&
                    (double)(int64_t)number == number;
        cr_assert_eq(sim_json_integer(value, &integer), fits, "%.*s in %s",
                     (int)(value->end - value->begin),
                     json->text + value->begin, text);
        cr_assert_eq(integer, fits ? (int64_t)number : 0);
    } else {
        cr_assert_not(sim_json_integer(value, &integer));
    }
    const struct sim_json_value *next = sim_json_first(json, value);
    for (item = item->child; item != NULL; item = item->next) {
        cr_assert_not_null(next);
        compare(json, next, item, text);
        next = sim_json_next(json, next);
    }
    cr_assert_null(next);
}

Test(json_read, what_it_reads_is_what_cjson_reads)
{
    static struct buffer buffer;
    struct sim_prng prng = sim_prng_stream(7, SIM_STREAM_FAULT, 0, 0);
    for (int i = 0; i < 20000; i++) {
        struct sim_json json;
        struct sim_scenario_problems problems;
        buffer.size = 0;
        make_value(&prng, &buffer, 4);
        cJSON *tree = cJSON_ParseWithLength(buffer.text, buffer.size);
        cr_assert_not_null(tree, "%s", buffer.text);
        cr_assert(sim_json_open(&json, buffer.text, buffer.size), "%s",
                  buffer.text);
        compare(&json, sim_json_top(&json), tree, buffer.text);
        sim_json_close(&json, &problems);
        sim_scenario_problems_free(&problems);
        cJSON_Delete(tree);
    }
}
