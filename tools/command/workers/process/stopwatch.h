/* Measures how long a child would have taken on an idle machine, so that a
 * limit on it gives the same verdict on a busy one.
 *
 * It samples the child and its descendants. While one of their threads wants a
 * processor or the disk, only their processor time counts. While all of them
 * sleep, the wall clock counts. Without Linux's /proc, it always does.
 */
#ifndef TOOLS_STOPWATCH_H
#define TOOLS_STOPWATCH_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

/* Two samples are at most this far apart. */
#define STOPWATCH_SAMPLE_US UINT64_C(250000)

struct stopwatch {
    uint64_t taken_us;  /* Time so far, as on an idle machine. */
    uint64_t asleep_us; /* Part of it in which all threads slept. */

    /* Wall clock and processor time at the latest sample, if there is one. */
    bool has_sample;
    uint64_t wall_us, cpu_us;
};

/* A measurement of all threads of a process and of its descendants. */
struct stopwatch_sample {
    uint64_t wall_us;  /* Wall clock when it was taken. */
    uint64_t cpu_us;   /* Processor time since they began. */
    uint32_t n_busy;   /* Threads that want a CPU or disk; at most all CPUs. */
    uint64_t peak_kib; /* Peak resident size of the largest process. */
};

/* Returns a stopwatch that starts now, without a system call. */
static inline struct stopwatch stopwatch_at(uint64_t now_us)
{
    return (struct stopwatch){.wall_us = now_us};
}

/* Samples `process` if that is due, and returns whether `taken_us` has reached
 * `limit_us`. Call it at least every STOPWATCH_SAMPLE_US. */
bool stopwatch_has_reached(struct stopwatch *stopwatch, pid_t process,
                           uint64_t limit_us);

/* Takes a sample from /proc. `now_us` is the wall clock. */
struct stopwatch_sample stopwatch_sample_of(pid_t process, uint64_t now_us);

/* Adds the time between the latest sample and this one. */
void stopwatch_add(struct stopwatch *stopwatch, struct stopwatch_sample sample);

/* Return the processor time of this thread, and of the rest of its process. */
uint64_t stopwatch_own_thread_us(void);
uint64_t stopwatch_other_threads_us(void);

#endif
