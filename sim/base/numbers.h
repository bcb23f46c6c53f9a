/* These functions put numbers of 64 bits in order. */
#ifndef SIM_NUMBERS_H
#define SIM_NUMBERS_H

#include <stdint.h>

static inline uint64_t sim_lesser(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static inline uint64_t sim_greater(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* Compares two of them for qsort() and bsearch(). */
static inline int sim_compare_numbers(const void *left, const void *right)
{
    uint64_t a = *(const uint64_t *)left;
    uint64_t b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

#endif
