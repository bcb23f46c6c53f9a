/* A binary search for sorted arrays of any type. */
#ifndef SIM_BISECT_H
#define SIM_BISECT_H

/* Sets the variable `at` to the first position in [from, end) for which the
 * expression `is_before` is false, or to `end`. The expression reads `at`, and
 * has to be true up to some position, and false from there on:
 *
 *     size_t at;
 *     SIM_BISECT(at, 0, n_items, items[at].term < term);
 */
#define SIM_BISECT(at, from, end, is_before)                                   \
    do {                                                                       \
        __typeof__(at) bisect_low = (from);                                    \
        __typeof__(at) bisect_high = (end);                                    \
        while (bisect_low < bisect_high) {                                     \
            (at) = bisect_low + (bisect_high - bisect_low) / 2;                \
            if (is_before) {                                                   \
                bisect_low = (at) + 1;                                         \
            } else {                                                           \
                bisect_high = (at);                                            \
            }                                                                  \
        }                                                                      \
        (at) = bisect_low;                                                     \
    } while (0)

#endif
