/* The program's clocks and sleeps. Each reading advances the clock a little, so
 * it is often ahead of raftsim's, which catches up with the next input. */
#ifndef NATIVE_CLOCK_H
#define NATIVE_CLOCK_H

#include <sys/time.h>
#include <time.h>

#include "tools/nodes/native/linux/kit.h"

/* Reads the monotonic clock. */
uint64_t clock_read_ns(void);

bool clock_is_of_day(int clock); /* as CLOCK_REALTIME is */

/* Returns whether Linux gives EINVAL for a time. NULL is valid. */
bool clock_is_invalid(const struct timespec *time);

/* Converts a duration. One of over a century is NEVER, and so is NULL. */
uint64_t clock_ns_of(const struct timespec *span);
struct timespec clock_span_of(uint64_t ns);

/* Return when a wait ends, by the monotonic clock. */
uint64_t clock_after_ns(const struct timespec *span);
uint64_t clock_at_ns(const struct timespec *time, bool is_of_day);
uint64_t clock_after_ms(int timeout_ms); /* negative: NEVER */

/* Reads a clock without letting another thread run. */
struct timespec clock_read_no_switch(int clock);

#endif
