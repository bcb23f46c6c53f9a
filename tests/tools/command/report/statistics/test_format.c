/* Tests how statistical estimates are printed. Values are in thousandths. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>

#include "sim/engine/random/prng.h"
#include "tests/support/effort.h"
#include "tools/command/report/statistics/format.h"

/* Returns the thousandths of a text such as ">1,234" or "0.25". */
static uint64_t parse_thousandths(const char *text)
{
    char digits[32] = "";
    for (size_t n = 0; *text != '\0'; text++) {
        if (*text != '>' && *text != ',') {
            digits[n++] = *text;
        }
    }
    return (uint64_t)(strtod(digits, NULL) * 1000 + 0.5);
}

Test(format, examples)
{
    static const struct {
        struct estimate estimate;
        const char *text;
    } examples[] = {
        {{ESTIMATE_NONE, 0}, "-"},
        {{ESTIMATE_EXACT, 0}, "0"},
        {{ESTIMATE_EXACT, 2000}, "2"},
        {{ESTIMATE_EXACT, 2001}, "2.00"},
        {{ESTIMATE_EXACT, 35149}, "35.1"},
        {{ESTIMATE_EXACT, 99960}, "100"},
        {{ESTIMATE_ABOVE, 58000900}, ">58,000"},
    };
    for (size_t i = 0; i < sizeof examples / sizeof *examples; i++) {
        struct sim_phrase printed = format_rounded(examples[i].estimate);
        cr_expect_str_eq(printed.text, examples[i].text);
    }
}

Test(format, three_digits_are_right_and_a_lower_bound_remains_one)
{
    struct sim_prng prng = sim_prng_stream(1, SIM_STREAM_SCENARIO, 0, 0);
    for (unsigned i = 0; i < effort(4000); i++) {
        uint64_t value =
            sim_prng_below(&prng, UINT64_C(2) << sim_prng_below(&prng, 40));
        uint64_t rounded = parse_thousandths(
            format_rounded((struct estimate){ESTIMATE_EXACT, value}).text);
        uint64_t bound = parse_thousandths(
            format_rounded((struct estimate){ESTIMATE_ABOVE, value}).text);
        cr_assert_eq(parse_thousandths(format_exact(value).text), value);
        cr_assert_leq(rounded > value ? rounded - value : value - rounded,
                      value / 200);
        cr_assert(bound <= value && value - bound <= value / 100);
    }
}
