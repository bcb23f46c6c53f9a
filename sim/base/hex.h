/* Decodes hexadecimal digits into bytes. */
#ifndef SIM_HEX_H
#define SIM_HEX_H

#include <stddef.h>
#include <stdint.h>

/* Decodes pairs of lower-case digits into `bytes` until a pair is invalid, and
 * returns the number of bytes. `bytes` may be `digits`. A table is faster than
 * comparisons, which the processor cannot predict. */
static inline size_t sim_hex_read(const char *digits, uint8_t *bytes)
{
    static const uint8_t one_more[256] = {
        ['0'] = 1,  2,  3,  4,  5,  6,  7, 8, 9, 10, /* The rest is 0. */
        ['a'] = 11, 12, 13, 14, 15, 16,
    };
    for (size_t size = 0;; size++, digits += 2) {
        unsigned high = one_more[(uint8_t)digits[0]];
        unsigned low = high != 0 ? one_more[(uint8_t)digits[1]] : 0;
        if (low == 0) {
            return size;
        }
        bytes[size] = (uint8_t)((high - 1) << 4 | (low - 1));
    }
}

#endif
