/* Compares how often something happened in two sets of runs. The runs are
 * divided into strata, such as topics, which have different rates and need not
 * have the same shares in both sets. */
#ifndef TOOLS_STATISTICS_RATES_H
#define TOOLS_STATISTICS_RATES_H

#include <stddef.h>
#include <stdint.h>

/* Neither set has more hits than runs. */
struct rates_stratum {
    uint64_t old_hits, old_runs;
    uint64_t new_hits, new_runs;
};

/* Returns an upper bound on the chance of so many new hits or more, if the odds
 * of a hit have grown by at most the factor `odds_ratio` in each stratum. */
double rates_chance_of_rise(const struct rates_stratum *strata, size_t count,
                            double odds_ratio);

/* Returns an upper bound on the chance that so many of all hits or more are new
 * ones, if each run is as likely to have one. For runs in pairs, of which only
 * those count in which one side alone has a hit, that is McNemar's exact test.
 * Here a set may have more hits than runs. */
double rates_chance_of_share(const struct rates_stratum *rates);

#endif
