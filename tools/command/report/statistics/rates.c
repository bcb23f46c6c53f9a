/* This is Fisher's exact test with strata. Given all hits of a stratum, the
 * number of new ones has a noncentral hypergeometric distribution, and the
 * distribution of their sum is the convolution of those. */
#include "tools/command/report/statistics/rates.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"

#define NEGLIGIBLE 1e-18 /* Leaving out such chances keeps the sums short. */

static double log_choose(uint64_t n, uint64_t k)
{
    return lgamma((double)n + 1) - lgamma((double)k + 1) -
           lgamma((double)(n - k) + 1);
}

static double log_weight(const struct rates_stratum *stratum, uint64_t new_hits,
                         double odds_ratio)
{
    uint64_t old_hits = stratum->old_hits + stratum->new_hits - new_hits;
    return log_choose(stratum->new_runs, new_hits) +
           log_choose(stratum->old_runs, old_hits) +
           (double)new_hits * log(odds_ratio);
}

/* `chances` has the chance of each sum below `size`. Returns those with the
 * stratum added, to be freed. */
static double *add_stratum(const double *chances, size_t size,
                           const struct rates_stratum *stratum,
                           double odds_ratio)
{
    assert(stratum->old_hits <= stratum->old_runs);
    assert(stratum->new_hits <= stratum->new_runs);
    uint64_t hits = stratum->old_hits + stratum->new_hits;
    uint64_t least = hits - sim_min(hits, stratum->old_runs);
    uint64_t most = sim_min(hits, stratum->new_runs);

    double log_total = log_weight(stratum, least, odds_ratio);
    for (uint64_t k = least + 1; k <= most; k++) {
        double term = log_weight(stratum, k, odds_ratio);
        log_total = fmax(log_total, term) + log1p(exp(-fabs(log_total - term)));
    }

    double *sums = sim_calloc(size + 1, sizeof *sums);
    for (uint64_t k = least; k <= most; k++) {
        double chance = exp(log_weight(stratum, k, odds_ratio) - log_total);
        for (size_t i = 0; chance > NEGLIGIBLE && i + k < size; i++) {
            sums[i + k] += chances[i] * chance;
        }
    }
    return sums;
}

double rates_chance_of_rise(const struct rates_stratum *strata, size_t count,
                            double odds_ratio)
{
    size_t seen = 0;
    for (size_t i = 0; i < count; i++) {
        seen += (size_t)strata[i].new_hits;
    }

    double *chances = sim_calloc(seen + 1, sizeof *chances);
    chances[0] = 1;
    for (size_t i = 0; i < count; i++) {
        double *sums = add_stratum(chances, seen, &strata[i], odds_ratio);
        free(chances);
        chances = sums;
    }

    double chance = 1;
    for (size_t i = 0; i < seen; i++) {
        chance -= chances[i];
    }
    free(chances);
    return chance;
}

double rates_chance_of_share(const struct rates_stratum *rates)
{
    if (rates->old_runs == 0 || rates->new_runs == 0) {
        return 1;
    }
    uint64_t hits = rates->old_hits + rates->new_hits;
    double share = (double)rates->new_runs /
                   ((double)rates->old_runs + (double)rates->new_runs);
    if ((double)rates->new_hits <= share * (double)hits) {
        return 1; /* It is at least a half, and its sum would be long. */
    }

    double chance = 0;
    double term = 1;
    for (uint64_t k = rates->new_hits; k <= hits && term > NEGLIGIBLE; k++) {
        term = exp(log_choose(hits, k) + (double)k * log(share) +
                   (double)(hits - k) * log1p(-share));
        chance += term;
    }
    return chance;
}
