/* Tests the string builder sim_text, and the formatting of times and
 * durations. */
#include "sim/base/text.h"

#include "tests/support/phrases.h"
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

Test(text, grows_as_needed)
{
    struct sim_text text = {0};
    for (int i = 0; i < 1000; i++) {
        sim_text_add(&text, "%03d", i);
    }
    sim_text_put(&text, "%s");
    cr_expect_eq(text.size, strlen(text.bytes));
    cr_expect_str_eq(text.bytes + 2994, "998999%s");
    free(text.bytes);
}

Test(text, a_buffer_is_cut_between_characters_and_stays_so)
{
    char buffer[8];
    struct sim_text text = sim_text_in(buffer, sizeof buffer);
    sim_text_put(&text, "abc\xc3\xa4xy");
    cr_expect_str_eq(buffer, "abc\xc3\xa4xy");
    sim_text_put(&text, "z");
    sim_text_put(&text, "!");
    cr_expect_str_eq(buffer, "abc...");
    cr_expect_eq(text.size, 6);
}

Test(text, times)
{
    expect_phrase(sim_seconds(1004311), "1.004311 s");
    expect_phrase(sim_seconds(UINT64_MAX), "18446744073709.551615 s");
    expect_phrase(sim_seconds_cut(1099999, 2), "1.09 s");
    expect_phrase(sim_duration(0), "0us");
    expect_phrase(sim_duration(3846), "3.846ms");
    expect_phrase(sim_duration(1050000), "1.05s");
}

Test(text, percentages_are_exact_and_short)
{
    static const struct {
        uint32_t ppm;
        const char *text;
    } cases[] = {
        {0, "0%"},         {350000, "35%"},
        {1000000, "100%"}, {500, "0.05%"},
        {1, "0.0001%"},    {125000, "12.5%"},
        {10100, "1.01%"},  {UINT32_MAX, "429496.7295%"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct sim_quantity percent = sim_percent(cases[i].ppm);
        cr_expect_str_eq(percent.text, cases[i].text);
    }
}
