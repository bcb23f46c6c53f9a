/* Tests the axes and curves of the plots of `raftsim measure` with random
 * samples. A censored sample is only a lower bound of its value. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/engine/random/prng.h"
#include "tests/support/effort.h"
#include "tools/command/report/statistics/plot.h"
#include "tools/command/report/statistics/statistics.h"

/* Returns the summary of 1 to 30 samples of a random magnitude. If `censors` is
 * set, the last one is censored, and above all others. */
static struct summary random_summary(uint64_t seed, bool censors)
{
    struct sim_prng prng = sim_prng_stream(seed, SIM_STREAM_SCENARIO, 0, 0);
    struct sample_set samples = {.lower_is_worse = false};
    uint64_t range = UINT64_C(2) << sim_prng_below(&prng, 32);
    uint64_t least = sim_prng_below(&prng, 2) * sim_prng_below(&prng, range);
    uint32_t n = (uint32_t)sim_prng_between(&prng, 1, 30);
    for (uint32_t i = 0; i < n; i++) {
        bool is_censored = censors && i == n - 1;
        uint64_t value =
            least + (is_censored ? range : sim_prng_below(&prng, range));
        sample_set_add(&samples, (struct sample_origin){i, i}, value, 1,
                       is_censored);
    }
    return sample_set_summarize(&samples);
}

Test(plot, an_axis_covers_all_values_and_has_a_label)
{
    for (uint64_t seed = 1; seed <= effort(1000); seed++) {
        struct summary summary = random_summary(seed, seed % 2 == 0);
        const struct plot_series series = {&summary, {ESTIMATE_EXACT, 5000}};
        struct plot_axis axis =
            plot_axis_of(&series, 1, (enum plot_unit)(seed % 3));
        cr_assert(axis.low <= 5000 && axis.high >= 5000 &&
                  axis.low < axis.high);
        cr_assert_geq(axis.high, summary.estimates[STATISTIC_WORST].value);
        for (size_t i = 0; i < summary.n_masses; i++) {
            uint64_t value = summary.masses[i].value;
            cr_assert(value >= axis.low || (value == 0 && axis.is_logarithmic));
        }
        bool has_label = false;
        for (size_t i = 0; i < axis.n_ticks; i++) {
            cr_assert(axis.ticks[i].value >= axis.low &&
                      axis.ticks[i].value <= axis.high);
            has_label = has_label || axis.ticks[i].box_class == 1;
        }
        cr_assert(has_label, "seed %d", (int)seed);
        free(summary.masses);
    }
}

/* A curve is a path of horizontal and vertical moves, in which 0 is the top. */
Test(plot, a_curve_rises_and_reaches_the_top_unless_samples_are_censored)
{
    for (uint64_t seed = 1; seed <= effort(1000); seed++) {
        bool censors = seed % 2 == 0;
        struct summary summary = random_summary(seed, censors);
        const struct plot_series series = {&summary, {ESTIMATE_NONE, 0}};
        struct plot_axis axis = plot_axis_of(&series, 1, PLOT_MILLISECONDS);
        struct sim_text html = {0};
        plot_add_curves(&html, &axis);
        long x = 0;
        long y = 1000;
        char *at =
            strpbrk(strstr(html.bytes, "curve row0\" d=\"M0 1000"), "HV");
        while (*at == 'H' || *at == 'V') {
            bool is_horizontal = *at == 'H';
            long to = strtol(at + 1, &at, 10);
            cr_assert(is_horizontal ? to >= x && to <= 1000
                                    : to <= y && to >= 0);
            *(is_horizontal ? &x : &y) = to;
        }
        cr_assert_eq(y > 0, censors, "seed %d", (int)seed);
        free(html.bytes);
        free(summary.masses);
    }
}
