/* How often each duration came, in little memory: exact below 256 us, and in
 * steps of less than 1/128 of the duration above that. It grows with the
 * logarithm of the longest one: 20 KB for 20 s. */
#ifndef SIM_HISTOGRAM_H
#define SIM_HISTOGRAM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* All zero is an empty one. */
struct sim_histogram {
    uint64_t *counts; /* by step */
    size_t capacity, n;
    uint64_t total;
    uint64_t longest_us; /* exact */
};

void sim_histogram_add(struct sim_histogram *histogram, uint64_t us);

/* The least duration that so many parts of a thousand (1 to 1000) do not
 * exceed, or less than 1/128 more. 0 if there are none. */
uint64_t sim_histogram_quantile(const struct sim_histogram *histogram,
                                uint32_t per_thousand);

/* The next step that has durations in it, from `*place` on, which is 0 at
 * first: their number, and the longest that they can be. False after the last.
 */
bool sim_histogram_next(const struct sim_histogram *histogram, size_t *place,
                        uint64_t *us, uint64_t *count);

/* Leaves it empty. */
void sim_histogram_clear(struct sim_histogram *histogram);

#endif
