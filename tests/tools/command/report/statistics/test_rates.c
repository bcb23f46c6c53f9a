/* Tests the comparison of rates with tables whose chances are known. */
#include <criterion/criterion.h>

#include "tools/command/report/statistics/rates.h"

Test(rates, one_stratum_is_fishers_exact_test)
{
    const struct rates_stratum three_cups = {1, 4, 3, 4};
    const struct rates_stratum none = {3, 4, 0, 4};
    cr_assert_float_eq(rates_chance_of_rise(&three_cups, 1, 1), 17.0 / 70,
                       1e-9);
    cr_assert_float_eq(rates_chance_of_rise(&none, 1, 1), 1, 1e-9);
}

Test(rates, strata_add_their_evidence)
{
    const struct rates_stratum strata[] = {
        {0, 1, 1, 1}, {0, 0, 0, 0}, {0, 1, 1, 1}};
    cr_assert_float_eq(rates_chance_of_rise(strata, 3, 1), 1.0 / 4, 1e-9);
    cr_assert_float_eq(rates_chance_of_rise(strata, 3, 3), 9.0 / 16, 1e-9);
}

Test(rates, another_mix_of_strata_is_not_a_rise)
{
    const struct rates_stratum strata[] = {{90, 100, 9000, 10000},
                                           {100, 10000, 1, 100}};
    cr_assert_gt(rates_chance_of_rise(strata, 2, 1), 0.4);
}
