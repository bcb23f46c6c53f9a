/* Tests the writer that stores rows of integers as JSON, column by column and
 * as differences. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <string.h>

#include "sim/base/columns.h"
#include "sim/base/json_write.h"

static const char *const names[] = {"step", "node", NULL};

/* Expects `columns` to be written as this object without a name. */
static void expect(struct sim_columns *columns, const char *text)
{
    struct sim_json_writer json = {0};
    sim_columns_put(columns, &json, NULL);
    sim_json_put_end(&json);
    cr_assert_str_eq(json.text, text);
    sim_json_writer_clear(&json);
}

Test(columns, hold_differences)
{
    struct sim_columns columns = {.names = names};
    sim_columns_add(&columns, (const int64_t[]){7, 3});
    sim_columns_add(&columns, (const int64_t[]){8, 1});
    sim_columns_add(&columns, (const int64_t[]){INT64_C(5000000008), 1});
    expect(&columns, "{\"step\":[7,1,5000000000],\"node\":[3,-2,0]}");
}

Test(columns, begin_anew_after_they_were_written)
{
    struct sim_columns columns = {.names = names};
    sim_columns_add(&columns, (const int64_t[]){7, 3});
    expect(&columns, "{\"step\":[7],\"node\":[3]}");
    sim_columns_add(&columns, (const int64_t[]){7, 3});
    expect(&columns, "{\"step\":[7],\"node\":[3]}");
    expect(&columns, "{\"step\":[],\"node\":[]}");
}
