/* What a process that runs an adapter leaves behind when it crashes or hangs:
 * the node and the step, the call stack, and the last lines that nodes printed.
 *
 * The record is in memory that the process shares with its parent. A dying
 * process, whose heap may be corrupted, only stores numbers and texts in it.
 * The parent looks up the source, and trusts no field, because a node may have
 * overwritten any of them. */
#ifndef TOOLS_CRASH_RECORD_H
#define TOOLS_CRASH_RECORD_H

#include <stddef.h>
#include <stdint.h>

#include "sim/engine/world/monitor.h"

#define CRASH_MAX_FRAMES 64u
#define CRASH_MAX_OBJECTS 12u
#define CRASH_PATH_SIZE 1024u
#define CRASH_SITE_SIZE 256u

/* The report of a sanitizer, or a panic in Go, fits into this many lines. */
#define CRASH_MAX_LINES 512u
#define CRASH_LINE_SIZE 496u

/* Why the process ended, where its signal or its exit code does not tell. */
enum crash_cause {
    CRASH_UNKNOWN,
    CRASH_NULL_POINTER,
    CRASH_STACK_OVERFLOW,
    CRASH_FAILED_ALLOCATION, /* One failed, although much memory was left. */
    CRASH_MEMORY_LIMIT,
    CRASH_HANG,
    CRASH_LEAK,    /* The call and the stack are those of the allocation. */
    CRASH_GAVE_UP, /* raftsim cannot make a check, and has printed why. */
};

struct crash_frame {
    uint64_t address;  /* Within an instruction, as its file gives it. */
    uint64_t function; /* Where its function begins in memory. */
    uint32_t object;   /* Index of that file in `objects`. */
    uint32_t repeats;  /* How many further frames have the same address. */
};

/* The innermost frame comes first. raftsim's own frames are left out. */
struct crash_stack {
    uint32_t count;
    struct crash_frame frames[CRASH_MAX_FRAMES];
};

struct crash_line {
    uint64_t step;
    uint32_t node;              /* SIM_NONE before the first node is made. */
    char text[CRASH_LINE_SIZE]; /* A longer line loses its end. */
};

struct crash_record {
    volatile struct sim_node_call call;
    /* The id of the thread that runs an adapter, or 0 outside of a run. */
    volatile int32_t thread;
    volatile uint32_t cause; /* An enum crash_cause. */
    uint64_t limit;          /* In bytes, or for a hang in microseconds. */

    /* At WATCHDOG_SIGNAL, the thread samples its stack if it is still in the
     * call of this number, and counts down. It stops for ever at 0. */
    volatile uint64_t sampled_call;
    volatile uint32_t samples_left;
    /* It is not 0 while the thread follows its loop after the first sample. */
    volatile uint32_t follows_loop;
    /* It is not 0 once a node that is a program has spent a second in a step.
     */
    volatile uint32_t had_slow_step;
    /* It is not 0 from the end of a run until its result is printed. raftsim
     * then repeats and explains the run, which is not the node's time. */
    volatile uint32_t is_diagnosing;
    /* It is not 0 from the end of a failed run until the next run begins. A
     * crash in that time, as in destroy(), hides the failure. */
    volatile uint32_t has_failed_run;
    /* The steps of the run that is under way, now and then; 0 after its end. */
    volatile uint64_t run_steps;
    /* A run sets it every few steps, and the parent clears it. */
    volatile uint32_t has_stepped;
    /* The parent sets it if the run still made steps when its time was up. */
    uint32_t was_stepping;

    struct crash_stack stack;
    char objects[CRASH_MAX_OBJECTS][CRASH_PATH_SIZE]; /* "" ends the list. */
    char leak_site[CRASH_SITE_SIZE];                  /* For CRASH_LEAK. */
    /* What several nodes have changed in the latest watched run, such as "the
     * static variable 'peers'"; or "". */
    char shared[CRASH_SITE_SIZE];

    uint64_t n_lines; /* Of the latest run. `lines` is a ring of the last. */
    struct crash_line lines[CRASH_MAX_LINES];
};

/* A record, and the descriptor by which a program that is started gets it. */
struct crash_file {
    struct crash_record *record; /* NULL if there is none. */
    int descriptor;              /* It may be closed early, and set to -1. */
};

/* Returns a zeroed record, or none if the system cannot make one. */
struct crash_file crash_file_new(void);

void crash_file_free(struct crash_file *file);

/* In a new child: makes `file` the record of this process and of a program that
 * replaces it. With NULL, the child has no record that its parent reads. */
void crash_file_adopt(const struct crash_file *file);

/* Returns the record of this process. Its address stays the same in a fork. */
struct crash_record *crash_record_own(void);

/* Brings the counts and the texts within their bounds, once the process that
 * wrote them has ended. */
void crash_record_repair(struct crash_record *record);

/* Return how many lines are kept, and the one of this index, the oldest first.
 */
size_t crash_record_n_lines(const struct crash_record *record);
const struct crash_line *crash_record_line(const struct crash_record *record,
                                           size_t index);

#endif
