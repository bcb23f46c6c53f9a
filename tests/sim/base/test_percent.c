/* Tests the formatting of parts per million as a percentage. */
#include <criterion/criterion.h>

#include "sim/base/percent.h"

Test(percent, is_exact_and_short)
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
        char text[SIM_PERCENT_SIZE];
        cr_expect_str_eq(sim_percent(cases[i].ppm, text), cases[i].text);
    }
}
