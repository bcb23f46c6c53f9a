/* Small inline functions on integers. */
#ifndef SIM_NUMBERS_H
#define SIM_NUMBERS_H

#include <stdckdint.h>
#include <stdint.h>

static inline uint64_t sim_min(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static inline uint64_t sim_max(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* Returns the sum, or UINT64_MAX if it does not fit. */
static inline uint64_t sim_saturated_sum(uint64_t a, uint64_t b)
{
    uint64_t sum = 0;
    return ckd_add(&sum, a, b) ? UINT64_MAX : sum;
}

/* Appends a digit to `*number`. Returns false, and leaves it with any value, if
 * the result does not fit. */
[[nodiscard]] static inline bool sim_append_digit(uint64_t *number,
                                                  uint64_t base, uint64_t digit)
{
    return !ckd_mul(number, *number, base) && !ckd_add(number, *number, digit);
}

/* Compares two uint64_t for qsort() and bsearch(). */
static inline int sim_compare_numbers(const void *left, const void *right)
{
    uint64_t a = *(const uint64_t *)left;
    uint64_t b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

/* Returns the value of a hexadecimal digit in lower case, or -1. */
static inline int sim_hex_digit(int digit)
{
    if (digit >= '0' && digit <= '9') {
        return digit - '0';
    }
    return digit >= 'a' && digit <= 'f' ? digit - 'a' + 10 : -1;
}

#endif
