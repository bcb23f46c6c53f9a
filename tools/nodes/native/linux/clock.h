/* Simulated clocks and sleeps for the program under test. Each reading advances
 * the clock a little, so it may be ahead of raftsim's clock until raftsim next
 * sends the time. A `clock` is a clockid_t. NEVER means no timeout. */
#ifndef NATIVE_CLOCK_H
#define NATIVE_CLOCK_H

#include <sys/time.h>
#include <time.h>

#include "tools/nodes/native/linux/kit.h"

/* Reads the monotonic clock. Another thread may run first. */
uint64_t clock_read_ns(void);

bool clock_is_of_day(int clock); /* true for wall clocks */

/* Returns whether `time` is negative or has a bad tv_nsec. NULL is valid. */
bool clock_is_invalid(const struct timespec *time);

/* Convert a duration to and from ns. NULL, or over a century, gives NEVER. */
uint64_t clock_ns_of(const struct timespec *span);
struct timespec clock_span_of(uint64_t ns);

/* Each returns a deadline on the monotonic clock, in ns. `span` and
 * `timeout_ms` count from now. `time` is absolute: on the wall clock if
 * `is_of_day`, or else on the monotonic one. */
uint64_t clock_after_ns(const struct timespec *span);
uint64_t clock_at_ns(const struct timespec *time, bool is_of_day);
uint64_t clock_after_ms(int timeout_ms); /* negative: NEVER */

/* Reads a clock without letting another thread run. */
struct timespec clock_read_no_switch(int clock);

#endif
