#include "sim/base/percent.h"

#include <inttypes.h>
#include <stdio.h>

/* One percent, in parts per million. */
#define PPM_PER_PERCENT 10000u

const char *sim_percent(uint32_t ppm, char text[SIM_PERCENT_SIZE])
{
    uint32_t rest = ppm % PPM_PER_PERCENT;
    int digits = 4;
    while (rest > 0 && rest % 10 == 0) {
        rest /= 10;
        digits--;
    }
    if (rest > 0) {
        snprintf(text, SIM_PERCENT_SIZE, "%" PRIu32 ".%0*" PRIu32 "%%",
                 ppm / PPM_PER_PERCENT, digits, rest);
    } else {
        snprintf(text, SIM_PERCENT_SIZE, "%u%%", ppm / PPM_PER_PERCENT);
    }
    return text;
}
