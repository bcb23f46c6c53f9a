#include "tools/command/report/statistics/statistics.h"

#include <math.h>
#include <stdlib.h>

#include "sim/base/intern.h"
#include "sim/base/memory.h"

/* The normal distribution has 5% beyond this, on both sides together. */
#define Z 1.96

/* Sums of weights may have this rounding error, in samples. */
#define SLACK 1e-6

/* A point counts the samples with one value, either censored or not. */
struct sample_point {
    uint64_t key; /* Points sort by it: twice the value, plus 1 if censored. */
    uint64_t count;
    uint64_t seed;       /* The first sample had this seed. */
    uint32_t last_entry; /* Number of its latest entry, from 1. */
};

/* An entry counts the samples of a point that are in one group. */
struct sample_entry {
    uint64_t count;
    uint32_t group;
    uint32_t previous_entry; /* Number of the point's entry before it, or 0. */
};

/* --- gathering ------------------------------------------------------------ */

void sample_set_add(struct sample_set *samples, struct sample_origin origin,
                    uint64_t value, uint64_t count, bool is_censored)
{
    uint64_t key = 2 * value + (is_censored ? 1 : 0);
    if (samples->keys == NULL) {
        samples->keys = sim_intern_new();
    }
    uint64_t number =
        sim_intern_add(samples->keys, (const uint8_t *)&key, sizeof key);
    if (number > samples->n_points) {
        SIM_PUSH(samples->points, samples->n_points, samples->points_capacity,
                 (struct sample_point){.key = key, .seed = origin.seed});
    }
    struct sample_point *point = &samples->points[number - 1];
    if (point->last_entry == 0 ||
        samples->entries[point->last_entry - 1].group != origin.group) {
        SIM_PUSH(samples->entries, samples->n_entries,
                 samples->entries_capacity,
                 (struct sample_entry){.group = origin.group,
                                       .previous_entry = point->last_entry});
        point->last_entry = (uint32_t)samples->n_entries;
    }
    samples->entries[point->last_entry - 1].count += count;
    point->count += count;
    samples->n_groups = origin.group + 1;
}

/* --- the sign test -------------------------------------------------------- */

/* A group's state during the walk from the best value to the worst. */
struct group {
    double all, left; /* Counts of samples. */
    double passed;    /* Influence of those that are not left. */
};

struct walk {
    const struct sample_set *samples;
    double all, left; /* Counts of samples. */
    /* Each sample that is left has this weight: 1 until one is censored. */
    double weight;
    double reached;   /* Weight of those that have ended. */
    double greenwood; /* The sum in Greenwood's formula. */
    struct group *groups;
    /* Limit on the scores' squared sum over their sum of squares. */
    double limit;
};

static struct walk begin_walk(const struct sample_set *samples)
{
    struct walk walk = {.samples = samples, .weight = 1};
    double n_groups = 0;
    walk.groups = sim_calloc(samples->n_groups, sizeof *walk.groups);
    for (size_t i = 0; i < samples->n_entries; i++) {
        struct group *group = &walk.groups[samples->entries[i].group];
        n_groups += group->all > 0 ? 0 : 1;
        group->all += (double)samples->entries[i].count;
        group->left = group->all;
        walk.all += (double)samples->entries[i].count;
    }
    double limit = Z + 1 / sqrt(n_groups);
    walk.left = walk.all;
    walk.limit = limit * limit;
    return walk;
}

static void pass(struct walk *walk, const struct sample_point *point)
{
    double count = (double)point->count;
    double rest = walk->left - count;
    double own = 0;
    if (point->key % 2 == 1) {
        walk->weight *= rest > 0 ? walk->left / rest : 0;
    } else {
        walk->reached += count * walk->weight;
        own = rest > 0 ? 1 / rest : 0;
        walk->greenwood += own * count / walk->left;
    }
    walk->left = rest;
    for (uint32_t i = point->last_entry; i != 0;) {
        const struct sample_entry *entry = &walk->samples->entries[i - 1];
        struct group *group = &walk->groups[entry->group];
        group->left -= (double)entry->count;
        group->passed += (double)entry->count * (own - walk->greenwood);
        i = entry->previous_entry;
    }
}

/* Returns whether the share that has ended is surely below a half (-1), or
 * above (1). How many of a group's samples have ended follows from its
 * influence on that share (the infinitesimal jackknife); without censoring that
 * is their count. */
static int sign_test(const struct walk *walk)
{
    double sum = walk->reached - walk->all / 2;
    double rest = walk->all - walk->reached;
    double excess = sum / walk->all;
    double squares = 0;
    for (uint32_t i = 0; i < walk->samples->n_groups; i++) {
        const struct group *group = &walk->groups[i];
        double score = group->all * excess +
                       rest * (group->passed - group->left * walk->greenwood);
        squares += score * score;
    }
    if (sum * sum <= walk->limit * squares + SLACK) {
        return 0;
    }
    return sum < 0 ? -1 : 1;
}

/* --- the summary ---------------------------------------------------------- */

static int by_key(const void *a, const void *b)
{
    uint64_t one = ((const struct sample_point *)a)->key;
    uint64_t other = ((const struct sample_point *)b)->key;
    return (one > other) - (one < other);
}

static void reach(struct estimate *estimate, bool is_reached, uint64_t value)
{
    if (is_reached && estimate->kind == ESTIMATE_ABOVE) {
        *estimate = (struct estimate){ESTIMATE_EXACT, value};
    }
}

/* Updates the estimates after the samples of this value, which have ended. */
static void update_estimates(const struct walk *walk, uint64_t value,
                             struct estimate *estimates)
{
    double reached = walk->reached + SLACK;
    reach(&estimates[STATISTIC_MEDIAN], reached >= walk->all * 0.5, value);
    reach(&estimates[STATISTIC_P99], reached >= walk->all * 0.99, value);
    reach(&estimates[STATISTIC_WORST], walk->left < 1, value);
    if (estimates[STATISTIC_MEDIAN_HIGH].kind == ESTIMATE_ABOVE) {
        int side = sign_test(walk);
        reach(&estimates[STATISTIC_MEDIAN_LOW], side >= 0, value);
        reach(&estimates[STATISTIC_MEDIAN_HIGH], side > 0, value);
    }
}

/* Returns the point at a position in the order from the best to the worst. */
static const struct sample_point *point_at(const struct sample_set *samples,
                                           size_t index)
{
    return &samples
                ->points[samples->lower_is_worse ? samples->n_points - 1 - index
                                                 : index];
}

static void walk_all(const struct sample_set *samples, struct summary *summary)
{
    const struct sample_point *worst = point_at(samples, samples->n_points - 1);
    const struct estimate above = {ESTIMATE_ABOVE, worst->key / 2};
    struct estimate *estimates = summary->estimates;
    struct walk walk = begin_walk(samples);
    double mean = 0;
    for (size_t i = 0; i < STATISTIC_COUNT; i++) {
        estimates[i] = above;
    }
    if (sign_test(&walk) == 0) { /* The groups are too few for the test. */
        estimates[STATISTIC_MEDIAN_LOW] = (struct estimate){ESTIMATE_NONE, 0};
        estimates[STATISTIC_MEDIAN_HIGH] = (struct estimate){ESTIMATE_NONE, 0};
    }
    for (size_t i = 0; i < samples->n_points; i++) {
        const struct sample_point *point = point_at(samples, i);
        const struct mass mass = {point->key / 2, (double)point->count *
                                                      walk.weight / walk.all};
        pass(&walk, point);
        summary->n_samples += point->count;
        if (point->key % 2 == 1) {
            summary->n_censored += point->count;
            continue;
        }
        summary->masses[samples->lower_is_worse ? samples->n_points - 1 - i
                                                : summary->n_masses] = mass;
        summary->n_masses++;
        mean += mass.share * (double)mass.value;
        update_estimates(&walk, mass.value, estimates);
    }
    if (estimates[STATISTIC_WORST].kind == ESTIMATE_ABOVE) {
        summary->tail_share = 1 - walk.reached / walk.all;
    }
    mean += summary->tail_share * (double)above.value;
    estimates[STATISTIC_MEAN] = (struct estimate){
        estimates[STATISTIC_WORST].kind, (uint64_t)(mean + 0.5)};
    summary->worst_seed = worst->seed;
    free(walk.groups);
}

struct summary sample_set_summarize(struct sample_set *samples)
{
    struct summary summary = {.n_samples = 0};
    struct estimate *estimates = summary.estimates;
    if (samples->n_points > 0) {
        qsort(samples->points, samples->n_points, sizeof *samples->points,
              by_key);
        summary.masses = sim_calloc(samples->n_points, sizeof *summary.masses);
        walk_all(samples, &summary);
    }
    if (samples->lower_is_worse) {
        struct estimate high = estimates[STATISTIC_MEDIAN_LOW];
        estimates[STATISTIC_MEDIAN_LOW] = estimates[STATISTIC_MEDIAN_HIGH];
        estimates[STATISTIC_MEDIAN_HIGH] = high;
    }
    free(samples->points);
    sim_intern_free(samples->keys);
    free(samples->entries);
    *samples = (struct sample_set){.lower_is_worse = samples->lower_is_worse};
    return summary;
}
