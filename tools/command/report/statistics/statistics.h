/* Computes estimates from samples that may be censored (cut off, so only a
 * lower bound) and are correlated within a run.
 *
 * Shares are the estimates of Kaplan and Meier: a censored sample counts as
 * longer than it was seen to be, and its weight goes to all that are. Without
 * censoring, a percentile is the least sample that this share does not exceed.
 * A percentile that the samples which ended do not reach is only known to be
 * above the longest sample.
 *
 * The interval of the median holds the values that a sign test does not reject
 * at 5%. It assumes no distribution, and that only runs are independent: each
 * run gives one score, its samples up to the value less half of all its
 * samples, and the sum of the scores is compared with the root of the sum of
 * their squares (normal approximation, with a correction for continuity). With
 * one sample a run, this is the usual interval between two order statistics, or
 * one rank wider. It needs six runs.
 */
#ifndef TOOLS_STATISTICS_H
#define TOOLS_STATISTICS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct estimate {
    enum {
        ESTIMATE_NONE,  /* Too few samples; `value` is unused. */
        ESTIMATE_EXACT, /* `value` is the estimate itself. */
        ESTIMATE_ABOVE, /* Censored samples give only a lower bound. */
    } kind;
    uint64_t value;
};

enum statistic {
    STATISTIC_MEDIAN,
    STATISTIC_MEDIAN_LOW,  /* Lower end of the median's 95% interval. */
    STATISTIC_MEDIAN_HIGH, /* Upper end of that confidence interval. */
    STATISTIC_P99,         /* The 99th percentile. */
    STATISTIC_WORST, /* The largest sample, or least with `lower_is_worse`. */
    STATISTIC_MEAN,
    STATISTIC_COUNT, /* The number of statistics above. */
};

/* A point mass: a value, and the share of all samples that have it. */
struct mass {
    uint64_t value;
    double share; /* From 0 to 1. */
};

/* The statistics of a set of samples; all zero if there were none. */
struct summary {
    uint64_t n_samples, n_censored;
    struct estimate estimates[STATISTIC_COUNT];
    uint64_t worst_seed; /* Seed of the run with the worst sample. */
    struct mass *masses; /* Owned; in ascending order of value. */
    size_t n_masses;
    double tail_share; /* Share estimated to lie above the worst sample. */
};

struct sample_point;
struct sample_entry;

/* A collection of samples. A point counts equal samples, and an entry those of
 * one point in one group. Callers zero it, and set only `lower_is_worse`. */
struct sample_set {
    /* Whether small values are the bad ones. If so, none may be censored. */
    bool lower_is_worse;
    struct sample_point *points; /* One for each distinct sample. */
    size_t n_points, points_capacity;
    struct sim_intern *keys; /* Maps a sample to its point's number, from 1. */
    struct sample_entry *entries; /* Counts by point and group of runs. */
    size_t n_entries, entries_capacity;
    uint32_t n_groups; /* Groups of runs (sample_origin) so far. */
};

/* The run that samples come from. To bound the memory, several runs may be one
 * group; the groups are then taken as independent. */
struct sample_origin {
    uint32_t group; /* Index of the group, from 0; it never decreases. */
    uint64_t seed;
};

/* Adds `count` samples with this value. */
void sample_set_add(struct sample_set *samples, struct sample_origin origin,
                    uint64_t value, uint64_t count, bool is_censored);

/* Returns the summary, and leaves the set empty. */
struct summary sample_set_summarize(struct sample_set *samples);

#endif
