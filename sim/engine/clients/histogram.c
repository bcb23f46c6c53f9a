#include "sim/engine/clients/histogram.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

/* The number of buckets over which a duration doubles. */
#define BUCKETS ((size_t)128)

/* Returns the bucket of a duration. Buckets are 1 us wide below 2 * BUCKETS us,
 * and twice as wide after each doubling. */
static size_t bucket_of(uint64_t us)
{
    size_t doublings = 0;
    while (us >= 2 * BUCKETS) {
        us >>= 1;
        doublings++;
    }
    return doublings * BUCKETS + (size_t)us;
}

/* Returns the longest duration of a bucket. */
static uint64_t end_of(size_t bucket)
{
    size_t doublings = bucket < 2 * BUCKETS ? 0 : bucket / BUCKETS - 1;
    return ((uint64_t)(bucket - doublings * BUCKETS + 1) << doublings) - 1;
}

void sim_histogram_add(struct sim_histogram *histogram, uint64_t us)
{
    size_t bucket = bucket_of(us);
    if (bucket >= histogram->n) {
        histogram->counts = sim_grow(histogram->counts, &histogram->capacity,
                                     bucket + 1, sizeof *histogram->counts);
        memset(histogram->counts + histogram->n, 0,
               (bucket + 1 - histogram->n) * sizeof *histogram->counts);
        histogram->n = bucket + 1;
    }
    histogram->counts[bucket]++;
    histogram->total++;
    if (us > histogram->longest_us) {
        histogram->longest_us = us;
    }
}

uint64_t sim_histogram_quantile(const struct sim_histogram *histogram,
                                uint32_t per_thousand)
{
    assert(per_thousand >= 1 && per_thousand <= 1000);
    /* Rounded up, without an overflow. */
    uint64_t wanted = histogram->total / 1000 * per_thousand +
                      (histogram->total % 1000 * per_thousand + 999) / 1000;
    uint64_t seen = 0;
    for (size_t bucket = 0; bucket < histogram->n; bucket++) {
        seen += histogram->counts[bucket];
        if (seen >= wanted && seen > 0) {
            uint64_t us = end_of(bucket);
            return us < histogram->longest_us ? us : histogram->longest_us;
        }
    }
    return 0;
}

bool sim_histogram_next(const struct sim_histogram *histogram, size_t *cursor,
                        uint64_t *us, uint64_t *count)
{
    for (size_t bucket = *cursor; bucket < histogram->n; bucket++) {
        if (histogram->counts[bucket] > 0) {
            *us = bucket + 1 < histogram->n ? end_of(bucket)
                                            : histogram->longest_us;
            *count = histogram->counts[bucket];
            *cursor = bucket + 1;
            return true;
        }
    }
    return false;
}

void sim_histogram_clear(struct sim_histogram *histogram)
{
    free(histogram->counts);
    *histogram = (struct sim_histogram){0};
}
