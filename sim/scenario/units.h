/* Amounts as scenarios write them: digits, maybe with decimals, and a unit.
 * Each function reads the whole text exactly, and returns false if it is not
 * such an amount, or is above `max`, which has the unit of the result. */
#ifndef SIM_UNITS_H
#define SIM_UNITS_H

#include <stdbool.h>
#include <stdint.h>

/* Reads "150ms" or "1.5s"; also us, m and h. `*us` stays as it is if the text
 * is NULL or has no such form. */
bool sim_read_duration(const char *text, uint64_t max, uint64_t *us);

/* Reads "512MiB" or "1.5GB"; also B, KB, MB, KiB and GiB. */
bool sim_read_size(const char *text, uint64_t max, uint64_t *bytes);

/* Reads "2.5%" or "300ppm". */
bool sim_read_share(const char *text, uint64_t max, uint64_t *ppm);

/* Reads "100/s" as 100000, the number of times in 1000 seconds. */
bool sim_read_frequency(const char *text, uint64_t max, uint64_t *times);

/* Reads "10MB/s", as bytes a second. */
bool sim_read_bandwidth(const char *text, uint64_t max, uint64_t *bytes);

#endif
