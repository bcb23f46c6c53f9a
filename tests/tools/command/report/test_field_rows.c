/* Tests the tables that describe the fields of a report: writing them as JSON,
 * reading them back, and merging two reports. */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdlib.h>

#include "sim/base/json_write.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/report/fields/field_rows.h"

struct sample {
    uint64_t runs, longest, limit, seed, hash;
    bool any, all;
    char *line;
    char name[4];
    struct strvec strings;
    uint32_t features;
};

#define AT(field) FIELD_AT(struct sample, field)

static const struct field rows[] = {
    {"runs", FIELD_NUMBER, AT(runs), FIELD_REQUIRED, .merge = FIELD_SUM},
    {"longest", FIELD_NUMBER, AT(longest), FIELD_IF_SET, .merge = FIELD_MAX},
    {"limit", FIELD_NUMBER, AT(limit), FIELD_IF_SET | FIELD_CHECKED, .unset = 9,
     .mismatch = "limit"},
    {"seed", FIELD_SEED, AT(seed), FIELD_IF_SET},
    {"hash", FIELD_HASH, AT(hash), FIELD_IF_SET},
    {"any", FIELD_FLAG, AT(any), FIELD_IF_SET, .merge = FIELD_ANY},
    {"all", FIELD_FLAG, AT(all), FIELD_IF_SET, .merge = FIELD_ALL},
    {"line", FIELD_LINE, AT(line), FIELD_IF_SET, .mismatch = "line"},
    {"name", FIELD_CHARS, AT(name), FIELD_IF_SET},
    {"words", FIELD_STRINGS, AT(strings), FIELD_IF_SET | FIELD_CHECKED,
     .mismatch = "words"},
    {"features", FIELD_FEATURES, AT(features), FIELD_IF_SET,
     .merge = FIELD_ANY},
    {0},
};

static bool parse(const char *text, struct sample *sample)
{
    cJSON *object = cJSON_Parse(text);
    cr_assert_not_null(object, "%s", text);
    *sample = (struct sample){.limit = 9};
    bool good = field_rows_read(object, rows, sample);
    cJSON_Delete(object);
    return good;
}

static void clear(struct sample *sample)
{
    free(sample->line);
    strvec_free(&sample->strings);
}

static void expect_written(const struct sample *sample, const char *text)
{
    struct sim_json_writer json = {0};
    field_rows_put_object(&json, NULL, rows, sample);
    sim_json_put_end(&json);
    cr_expect_str_eq(json.text, text);
    sim_json_writer_clear(&json);
}

Test(field_rows, write_what_they_have_read)
{
    static const char all[] =
        "{\"runs\":1,\"longest\":2,\"limit\":0,\"seed\":"
        "\"18446744073709551615\","
        "\"hash\":\"00000000000000ff\",\"any\":true,\"line\":\"a\",\"name\":"
        "\"abc\","
        "\"words\":[\"x\",\"y\"],\"features\":[\"snapshots\"]}";
    static const struct {
        const char *text, *written; /* NULL means that the text is refused. */
    } list[] = {
        {all, all},
        {"{\"runs\":0}", "{\"runs\":0}"},
        {"{\"name\":\"abcdef\",\"line\":\"a\\nb\",\"runs\":3}",
         "{\"runs\":3,\"line\":\"a?b\",\"name\":\"abc\"}"},
        {"{\"runs\":3,\"longest\":\"7\",\"line\":1,\"any\":1}", "{\"runs\":3}"},
        {"{}", NULL},
        {"{\"runs\":-1}", NULL},
        {"{\"runs\":3,\"limit\":\"7\"}", NULL},
        {"{\"runs\":3,\"words\":[\"x\",1]}", NULL},
    };
    for (size_t i = 0; i < sizeof list / sizeof *list; i++) {
        struct sample sample;
        cr_expect_eq(parse(list[i].text, &sample), list[i].written != NULL,
                     "%s", list[i].text);
        if (list[i].written != NULL) {
            expect_written(&sample, list[i].written);
        }
        clear(&sample);
    }
}

Test(field_rows, merge_alike_in_both_orders)
{
    static const char *const texts[2] = {
        "{\"runs\":1,\"longest\":5,\"any\":true,\"all\":true}",
        "{\"runs\":2,\"longest\":4,\"features\":[\"snapshots\"]}"};
    for (size_t first = 0; first < 2; first++) {
        struct sample a;
        struct sample b;
        cr_assert(parse(texts[first], &a));
        cr_assert(parse(texts[1 - first], &b));
        cr_expect_null(field_rows_mismatch(rows, &a, &b));
        field_rows_merge(rows, &a, &b);
        expect_written(&a, "{\"runs\":3,\"longest\":5,\"any\":true,"
                           "\"features\":[\"snapshots\"]}");
    }
}

Test(field_rows, name_the_first_mismatch)
{
    static const char *const list[][2] = {
        {"{\"runs\":1,\"limit\":8,\"line\":\"b\"}", "limit"},
        {"{\"runs\":1,\"line\":\"b\",\"words\":[\"x\"]}", "line"},
        {"{\"runs\":1,\"line\":\"a\",\"words\":[\"y\"]}", "words"},
        {"{\"runs\":1,\"line\":\"a\",\"words\":[\"x\",\"x\"]}", "words"},
    };
    struct sample a;
    cr_assert(parse("{\"runs\":1,\"line\":\"a\",\"words\":[\"x\"]}", &a));
    for (size_t i = 0; i < sizeof list / sizeof *list; i++) {
        struct sample b;
        cr_assert(parse(list[i][0], &b));
        cr_expect_str_eq(field_rows_mismatch(rows, &a, &b), list[i][1]);
        clear(&b);
    }
    clear(&a);
}
