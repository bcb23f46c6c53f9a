/* Formats a number in parts per million as a percentage. */
#ifndef SIM_PERCENT_H
#define SIM_PERCENT_H

#include <stdint.h>

#define SIM_PERCENT_SIZE 16u

/* Writes the exact value in few digits, such as "0.05%". Returns `text`. */
const char *sim_percent(uint32_t ppm, char text[SIM_PERCENT_SIZE]);

#endif
