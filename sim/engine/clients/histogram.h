/* Counts durations in little memory: exactly below 256 us, and above that in
 * buckets of less than 1/128 of the duration. It grows with the logarithm of
 * the longest one: 20 KB for 20 s. */
#ifndef SIM_HISTOGRAM_H
#define SIM_HISTOGRAM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A zeroed struct is an empty histogram. */
struct sim_histogram {
    uint64_t *counts;    /* the number of durations in each bucket */
    size_t capacity, n;  /* buckets allocated, and in use */
    uint64_t total;      /* the number of durations */
    uint64_t longest_us; /* exact */
};

void sim_histogram_add(struct sim_histogram *histogram, uint64_t us);

/* Returns a quantile in microseconds, less than 1/128 too high, or 0 for an
 * empty histogram. `per_thousand` is from 1 to 1000: 500 gives the median. */
uint64_t sim_histogram_quantile(const struct sim_histogram *histogram,
                                uint32_t per_thousand);

/* Finds the next bucket that is not empty, from `*cursor` on (0 at first), and
 * stores its count and its longest duration. Returns false after the last. */
bool sim_histogram_next(const struct sim_histogram *histogram, size_t *cursor,
                        uint64_t *us, uint64_t *count);

/* Frees the counts, and leaves the histogram empty. */
void sim_histogram_clear(struct sim_histogram *histogram);

#endif
