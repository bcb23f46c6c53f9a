/* Watches a process that runs an adapter, through its crash record, for a step
 * that never ends and for too much memory. The caller ends the process. */
#ifndef TOOLS_WATCHDOG_H
#define TOOLS_WATCHDOG_H

#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "tools/command/workers/process/crash_record.h"
#include "tools/command/workers/process/stopwatch.h"

/* Asks for a sample of the stack. Libraries have no use for this signal. */
#define WATCHDOG_SIGNAL SIGVTALRM

/* The caller sets the first two members, and leaves the others zero. */
struct watchdog {
    struct crash_record *record; /* With NULL, nothing is ever found. */
    pid_t process;

    uint64_t call;            /* Number of the call that was seen last. */
    struct stopwatch in_call; /* It runs since that call was first seen. */
    uint64_t memory_check_us; /* Wall clock of the next look at the memory. */
};

/* Returns how long a step of an adapter may take: RAFTSIM_STEP_SECONDS, or else
 * the limit of its whole run, or five seconds if that is 0. */
uint64_t watchdog_step_limit_us(uint64_t run_limit_us);

/* Returns false, after printing why, if that variable has a wrong value. */
bool watchdog_check_step_limit(void);

/* Returns whether a node has been in one call for `limit_us`, as stopwatch.h
 * measures it. The record then has CRASH_HANG and the stack. Call it at least
 * every STOPWATCH_SAMPLE_US. */
bool watchdog_finds_hang(struct watchdog *watchdog, uint64_t limit_us);

/* Returns whether a run still makes steps. It waits up to a second for one. */
bool watchdog_sees_steps(const struct watchdog *watchdog);

/* Returns whether the resident memory has exceeded `limit_bytes`. The record
 * then has CRASH_MEMORY_LIMIT. */
bool watchdog_finds_memory_full(struct watchdog *watchdog,
                                uint64_t limit_bytes);

#endif
