/* Tests percentiles, means and confidence intervals with samples whose answers
 * are known. A censored sample is only a lower bound of its value. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>

#include "sim/engine/random/prng.h"
#include "tools/command/report/statistics/statistics.h"

static void add_sample(struct sample_set *samples, uint32_t run, uint64_t value,
                       bool is_censored)
{
    sample_set_add(samples, (struct sample_origin){run, run + 1}, value, 1,
                   is_censored);
}

/* Returns the summary without its distribution, so it needs no freeing. */
static struct summary summarize(struct sample_set *samples)
{
    struct summary summary = sample_set_summarize(samples);
    free(summary.masses);
    summary.masses = NULL;
    return summary;
}

static bool has_estimate(const struct summary *summary,
                         enum statistic statistic, unsigned kind,
                         uint64_t value)
{
    return summary->estimates[statistic].kind == kind &&
           summary->estimates[statistic].value == value;
}

Test(statistics, a_percentile_is_a_sample)
{
    struct sample_set samples = {.lower_is_worse = false};
    for (uint32_t i = 0; i < 200; i++) {
        add_sample(&samples, i, UINT64_C(10) * (200 - i), false);
    }
    struct summary summary = summarize(&samples);
    cr_expect(has_estimate(&summary, STATISTIC_MEDIAN, ESTIMATE_EXACT, 1000));
    cr_expect(has_estimate(&summary, STATISTIC_P99, ESTIMATE_EXACT, 1980));
    cr_expect(has_estimate(&summary, STATISTIC_WORST, ESTIMATE_EXACT, 2000));
    cr_expect(has_estimate(&summary, STATISTIC_MEAN, ESTIMATE_EXACT, 1005));
    cr_expect_eq(summary.worst_seed, 1);
}

Test(statistics, the_worst_may_be_the_lowest)
{
    struct sample_set samples = {.lower_is_worse = true};
    for (uint32_t i = 0; i < 100; i++) {
        add_sample(&samples, i, i + 1, false);
    }
    struct summary summary = summarize(&samples);
    cr_expect(has_estimate(&summary, STATISTIC_P99, ESTIMATE_EXACT, 2));
    cr_expect(has_estimate(&summary, STATISTIC_WORST, ESTIMATE_EXACT, 1));
    cr_expect(has_estimate(&summary, STATISTIC_MEDIAN_LOW, ESTIMATE_EXACT, 40));
    cr_expect(
        has_estimate(&summary, STATISTIC_MEDIAN_HIGH, ESTIMATE_EXACT, 61));
}

/* The ranks of the exact sign test, from the binomial distribution. */
Test(statistics, one_sample_a_run_gives_the_interval_of_the_textbooks)
{
    static const uint32_t ranks[][2] = {
        {5, 0}, {6, 1}, {10, 2}, {20, 6}, {50, 18}, {100, 40}, {1000, 469}};
    for (size_t k = 0; k < sizeof ranks / sizeof *ranks; k++) {
        uint32_t n = ranks[k][0];
        uint32_t low = ranks[k][1];
        unsigned kind = low > 0 ? ESTIMATE_EXACT : ESTIMATE_NONE;
        struct sample_set samples = {.lower_is_worse = false};
        for (uint32_t i = 0; i < n; i++) {
            add_sample(&samples, i, i + 1, false);
        }
        struct summary summary = summarize(&samples);
        cr_expect(has_estimate(&summary, STATISTIC_MEDIAN_LOW, kind, low), "%u",
                  n);
        cr_expect(has_estimate(&summary, STATISTIC_MEDIAN_HIGH, kind,
                               low > 0 ? n + 1 - low : 0),
                  "%u", n);
    }
}

Test(statistics, copies_within_a_run_make_the_interval_no_narrower)
{
    struct sample_set samples = {.lower_is_worse = false};
    for (uint32_t i = 0; i < 100; i++) {
        sample_set_add(&samples, (struct sample_origin){i, i}, i + 1, 1000,
                       false);
    }
    struct summary summary = summarize(&samples);
    cr_expect_eq(summary.n_samples, 100000);
    cr_expect(has_estimate(&summary, STATISTIC_MEDIAN_LOW, ESTIMATE_EXACT, 40));
    cr_expect(
        has_estimate(&summary, STATISTIC_MEDIAN_HIGH, ESTIMATE_EXACT, 61));
}

Test(statistics, the_interval_spans_a_tie_that_is_nearly_the_median)
{
    struct sample_set samples = {.lower_is_worse = false};
    for (uint32_t i = 0; i < 100; i++) {
        add_sample(&samples, i, i < 45 ? 0 : 1, false);
    }
    struct summary summary = summarize(&samples);
    cr_expect(has_estimate(&summary, STATISTIC_MEDIAN_LOW, ESTIMATE_EXACT, 0));
    cr_expect(has_estimate(&summary, STATISTIC_MEDIAN, ESTIMATE_EXACT, 1));
}

Test(statistics, runs_that_never_recover_move_the_median_up)
{
    struct sample_set samples = {.lower_is_worse = false};
    for (uint32_t i = 0; i < 100; i++) {
        add_sample(&samples, i, i < 55 ? i + 1 : 5000, i >= 55);
    }
    struct summary summary = summarize(&samples);
    cr_expect_eq(summary.n_censored, 45);
    cr_expect(has_estimate(&summary, STATISTIC_MEDIAN, ESTIMATE_EXACT, 50));
    cr_expect(has_estimate(&summary, STATISTIC_MEDIAN_LOW, ESTIMATE_EXACT, 40));
    cr_expect(
        has_estimate(&summary, STATISTIC_MEDIAN_HIGH, ESTIMATE_ABOVE, 5000));
    cr_expect(has_estimate(&summary, STATISTIC_P99, ESTIMATE_ABOVE, 5000));
    cr_expect(has_estimate(&summary, STATISTIC_MEAN, ESTIMATE_ABOVE, 2265));
    cr_expect_eq(summary.worst_seed, 56);
}

/* 10 has a quarter. 20 is censored, so 30 and 40 have three eighths each. */
Test(statistics, a_wait_that_is_censored_early_counts_as_a_longer_one)
{
    struct sample_set samples = {.lower_is_worse = false};
    for (uint32_t i = 0; i < 4; i++) {
        add_sample(&samples, i, UINT64_C(10) * (i + 1), i == 1);
    }
    struct summary summary = summarize(&samples);
    cr_expect(has_estimate(&summary, STATISTIC_MEDIAN, ESTIMATE_EXACT, 30));
    cr_expect(has_estimate(&summary, STATISTIC_WORST, ESTIMATE_EXACT, 40));
    cr_expect(has_estimate(&summary, STATISTIC_MEAN, ESTIMATE_EXACT, 29));
}

/* A sample is its run's level, from 0 to 1000, and up to 200 more: the median
 * is 600. Runs have 1 to 20 samples, and a third of them is censored. */
Test(statistics, the_interval_covers_the_true_median_19_times_in_20)
{
    const unsigned n_seeds = 1000;
    unsigned n_covered = 0;
    for (unsigned seed = 0; seed < n_seeds; seed++) {
        struct sim_prng prng = sim_prng_stream(seed, SIM_STREAM_SCENARIO, 0, 0);
        struct sample_set samples = {.lower_is_worse = false};
        for (uint32_t run = 0; run < 40; run++) {
            uint64_t level = sim_prng_below(&prng, 1001);
            for (uint64_t n = 1 + sim_prng_below(&prng, 20); n > 0; n--) {
                uint64_t value = level + sim_prng_below(&prng, 201);
                uint64_t end = sim_prng_below(&prng, 1800);
                add_sample(&samples, run, value < end ? value : end,
                           value > end);
            }
        }
        struct summary summary = summarize(&samples);
        n_covered += summary.estimates[STATISTIC_MEDIAN_LOW].value <= 600 &&
                     summary.estimates[STATISTIC_MEDIAN_HIGH].value >= 600;
    }
    cr_expect(n_covered >= 940 && n_covered <= 985, "%u of %u", n_covered,
              n_seeds);
}
