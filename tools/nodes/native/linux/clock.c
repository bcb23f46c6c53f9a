#include "tools/nodes/native/linux/clock.h"

#include <assert.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/times.h>

#include "tools/nodes/native/linux/threads.h"

/* No two readings of gettimeofday() are equal. */
#define READING_NS NS_PER_US

#define MAX_SECONDS INT64_C(4000000000)
#define NS_PER_CLOCK_TICK (10 * NS_PER_MS)

uint64_t clock_read_ns(void)
{
    threads_poll();
    assert(machine.now_ns < NEVER - READING_NS);
    machine.now_ns += READING_NS;
    return machine.now_ns;
}

bool clock_is_of_day(int clock)
{
    return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ||
           clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
}

bool clock_is_invalid(const struct timespec *time)
{
    return time != NULL &&
           (time->tv_sec < 0 || (uint64_t)time->tv_nsec >= NS_PER_S);
}

uint64_t clock_ns_of(const struct timespec *span)
{
    if (span == NULL || span->tv_sec > MAX_SECONDS) {
        return NEVER;
    }
    if (span->tv_sec < 0) {
        return 0;
    }
    return (uint64_t)span->tv_sec * NS_PER_S + (uint64_t)span->tv_nsec;
}

struct timespec clock_span_of(uint64_t ns)
{
    return (struct timespec){(time_t)(ns / NS_PER_S), (long)(ns % NS_PER_S)};
}

uint64_t clock_after_ns(const struct timespec *span)
{
    uint64_t ns = clock_ns_of(span);
    return ns == NEVER ? NEVER : machine.now_ns + ns;
}

uint64_t clock_at_ns(const struct timespec *time, bool is_of_day)
{
    uint64_t ns = clock_ns_of(time);
    return ns == NEVER || !is_of_day ? ns : ns - sim_min(ns, machine.day_ns);
}

uint64_t clock_after_ms(int timeout_ms)
{
    return timeout_ms < 0 ? NEVER
                          : machine.now_ns + (uint64_t)timeout_ms * NS_PER_MS;
}

/* --- calls ---------------------------------------------------------------- */

struct timespec clock_read_no_switch(int clock)
{
    machine.now_ns += READING_NS;
    return clock_span_of(machine.now_ns +
                         (clock_is_of_day(clock) ? machine.day_ns : 0));
}

static struct timespec read_clock(int clock)
{
    threads_poll();
    return clock_read_no_switch(clock);
}

SYSCALL(clock_gettime, int clock, struct timespec *time)
{
    if (time == NULL) {
        return -EFAULT;
    }
    *time = read_clock(clock);
    return 0;
}

SYSCALL(clock_getres, int clock, struct timespec *resolution)
{
    (void)clock;
    if (resolution != NULL) {
        *resolution = clock_span_of(1);
    }
    return 0;
}

SYSCALL(gettimeofday, struct timeval *time, struct timezone *zone)
{
    struct timespec now = read_clock(CLOCK_REALTIME);
    if (time != NULL) {
        *time = (struct timeval){now.tv_sec, now.tv_nsec / (long)NS_PER_US};
    }
    if (zone != NULL) {
        *zone = (struct timezone){0};
    }
    return 0;
}

SYSCALL(time, time_t *seconds)
{
    time_t now = read_clock(CLOCK_REALTIME).tv_sec;
    if (seconds != NULL) {
        *seconds = now;
    }
    return now;
}

SYSCALL(times, struct tms *times)
{
    if (times != NULL) {
        *times = (struct tms){0};
    }
    return (long)(clock_read_ns() / NS_PER_CLOCK_TICK);
}

SYSCALL(getrusage, int whose, struct rusage *usage)
{
    (void)whose;
    if (usage == NULL) {
        return -EFAULT;
    }
    memset(usage, 0, sizeof *usage);
    return 0;
}

SYSCALL(clock_nanosleep, int clock, int flags, const struct timespec *time,
        struct timespec *left)
{
    if (time == NULL) {
        return -EFAULT;
    }
    if (clock_is_invalid(time)) {
        return -EINVAL;
    }
    bool is_absolute = (flags & TIMER_ABSTIME) != 0;
    uint64_t until_ns = is_absolute ? clock_at_ns(time, clock_is_of_day(clock))
                                    : clock_after_ns(time);
    threads_wait(SLEEPS, until_ns);
    if (machine.now_ns < until_ns && !is_absolute && left != NULL) {
        *left = clock_span_of(until_ns - machine.now_ns);
    }
    return machine.now_ns < until_ns ? -EINTR : 0;
}

/* Go sleeps so briefly only in its runtime, or in C code that it links. */
SYSCALL(nanosleep, const struct timespec *span, struct timespec *left)
{
    if (machine.is_go && !clock_is_invalid(span) &&
        clock_ns_of(span) < NS_PER_MS) {
        threads_idle_sleep(clock_after_ns(span));
        return 0;
    }
    return call_clock_nanosleep(CLOCK_MONOTONIC, 0, span, left);
}
