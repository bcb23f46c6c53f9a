/* The one way to start a child process: another program, or a copy of this one
 * that calls a function.
 *
 * A child is started, may be written to, read from and killed, and is reaped
 * once. There are no signal handlers, and only the given child is waited for.
 */
#ifndef TOOLS_CHILD_H
#define TOOLS_CHILD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/types.h>

#include "sim/base/text.h"

/* A wait checks for an interrupt at this interval. */
#define CHILD_TURN_US UINT64_C(50000)

/* As `memory_bytes`: lifts the limit that this process has. */
#define CHILD_ALL_MEMORY UINT64_MAX

/* What a copy of this process does. Derive from it to add context. */
struct child_work {
    int (*run)(struct child_work *self); /* returns the exit code */
};

enum child_stream {
    CHILD_SHARED,  /* the same stream as this process has */
    CHILD_NOWHERE, /* /dev/null */
    CHILD_PIPE,    /* for child_write() or child_read() */
};

struct child_options {
    char *const *argv;       /* a program, or NULL */
    struct child_work *work; /* what to do if `argv` is NULL */
    bool on_path;            /* a program without a '/' is looked up there */
    const char *variable;    /* set to 1 in its environment; NULL: none */
    enum child_stream in, out, err;
    FILE *input; /* its standard input in place of `in`; NULL: none */
    /* In a process group of its own, the Ctrl-C of a terminal does not reach
     * it, and whatever it starts ends with it. What a program starts also ends
     * with this process, unless it `may_outlive` that. */
    bool own_group;
    bool takes_turns;      /* with this process: see child_join() */
    bool may_outlive;      /* else Linux kills it when this process ends */
    bool no_core;          /* it leaves no core file */
    uint64_t cpu_us;       /* the system ends it 1 to 2 s later; 0: no limit */
    uint64_t memory_bytes; /* its address space; 0: as this process */
};

enum child_end_kind {
    CHILD_EXITED,      /* `code` is its exit code */
    CHILD_KILLED,      /* `code` is the number of the signal */
    CHILD_NOT_STARTED, /* `code` is the errno */
    /* The reasons of child_kill(): */
    CHILD_CPU_LIMIT,   /* also the system's limit */
    CHILD_SILENT,      /* it printed no line for too long */
    CHILD_LONG_LINE,   /* it printed a line without an end */
    CHILD_STOPPED,     /* it is not needed any more */
    CHILD_INTERRUPTED, /* this process was interrupted */
};

struct child_end {
    enum child_end_kind kind;
    int code;
    bool returned;            /* its work returned, and nothing called exit() */
    uint64_t wall_us, cpu_us; /* how long it ran */
    const char *complaint;    /* the end of its standard error, where a pool has
                                 kept that; else "" */
};

struct child {
    pid_t pid;        /* 0: none */
    int in, out, err; /* this end of each pipe, for poll(); -1: closed */
    int status;       /* a pipe that says that its work has returned */
    int tie[2];       /* a pipe whose end kills its group */
    bool own_group, was_killed;
    uint64_t started_us;
    uint64_t core;        /* as core_keep() gave it, when it was moved last */
    struct child_end end; /* final once `pid` is 0 */
};

/* Starts the child. Returns false if it cannot; `child->end` says why. */
bool child_start(struct child *child, const struct child_options *options);

/* Keeps a child that takes turns on one core with this process (core.h). Call
 * it before each turn, with the time of the wall clock. */
void child_join(struct child *child, uint64_t now_us);

/* Writes as much as the child takes now, or with `waits`, everything. Returns
 * how much is done with: what a dead child does not take is dropped. */
size_t child_write(const struct child *child, const char *bytes, size_t size,
                   bool waits);

/* Reads from `&child->out` or `&child->err` without waiting, and returns the
 * size. That is 0 if there is nothing now, or at the end, where it closes the
 * pipe. */
size_t child_read(int *pipe, char *bytes, size_t room);

/* Closes one of its pipes, unless it is closed. */
void child_close(int *pipe);

/* Returns its processor time so far, or 0 if the system does not report it. */
uint64_t child_cpu_us(const struct child *child);

/* Kills it, if it is there, with its group. The first reason given becomes the
 * kind of its end. */
void child_kill(struct child *child, enum child_end_kind reason);

/* Waits up to `timeout_us` for its end. Returns true if it has ended: then it
 * is reaped, what is left of its group is killed, and `child->end` is final.
 * What it printed can still be read. */
bool child_wait(struct child *child, uint64_t timeout_us);

/* Kills it for `reason` unless it was reaped, reaps it and closes its pipes. */
void child_finish(struct child *child, enum child_end_kind reason);

/* Closes its pipes, in a fork of the process that has started it. */
void child_let_go(struct child *child);

/* Returns zeroed memory that is shared with children forked from now on. */
void *child_share(size_t size);
void child_unshare(void *memory, size_t size);

/* Returns a name such as "SIGSEGV", or NULL. Safe in a signal handler. */
const char *child_signal_name(int number);

/* Appends that name, or "signal 10". */
void child_add_signal(struct sim_text *text, int number);

#endif
