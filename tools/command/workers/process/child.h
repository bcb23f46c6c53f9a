/* The one way to start a child process, which is another program, or a
 * copy of this one that calls a function.
 *
 * A child is started, may be written to, read from and killed, and is reaped
 * once. There are no signal handlers, and only the given child and its
 * descendants are waited for. */
#ifndef TOOLS_CHILD_H
#define TOOLS_CHILD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/types.h>

#include "sim/base/text.h"

struct crash_file;
struct crash_record;

/* A wait for a child checks for Ctrl-C at this interval. */
#define CHILD_TURN_US UINT64_C(50000)

/* As `memory_bytes`, this lifts the limit that this process has. */
#define CHILD_ALL_MEMORY UINT64_MAX

/* The function that a forked child runs. Derive from it to add context. */
struct child_work {
    int (*run)(struct child_work *self); /* It returns the exit code. */
};

enum child_stream {
    CHILD_SHARED,  /* The child has the same stream as this process. */
    CHILD_NOWHERE, /* The child has /dev/null. */
    CHILD_PIPE, /* The child has a pipe, for child_write() or child_read(). */
};

struct child_options {
    char *const *argv;       /* Command line of a program, or NULL. */
    struct child_work *work; /* What a fork does if `argv` is NULL. */
    bool on_path;            /* A program without a '/' is looked up on PATH. */
    const char *variable;    /* Environment variable to set to 1, or NULL. */
    enum child_stream in, out, err; /* Its stdin, stdout and stderr. */
    FILE *input; /* Standard input in place of `in`, or NULL. */
    /* In a process group of its own, the child does not get a terminal's
     * Ctrl-C, and whatever it starts ends with it. What a program starts also
     * ends with this process, as every child does on Linux. */
    bool own_group;
    bool shares_cpu;       /* Whether to pin it to this process's CPU. */
    bool no_core_dump;     /* Whether to suppress core dumps. */
    uint64_t cpu_us;       /* CPU limit, enforced 1 to 2 s late; 0: none. */
    uint64_t memory_bytes; /* Limit on its address space; 0 to inherit. */
    /* Where it notes the crash of an adapter (crash_record.h), or NULL. */
    const struct crash_file *crash_file;
};

enum child_end_kind {
    CHILD_EXITED,      /* `code` is its exit code. */
    CHILD_KILLED,      /* `code` is the number of the signal. */
    CHILD_NOT_STARTED, /* `code` is the errno. */
    /* The rest are reasons for child_kill(). */
    CHILD_CPU_LIMIT,   /* It used up its processor time, or got SIGXCPU. */
    CHILD_SILENT,      /* It printed no line for too long. */
    CHILD_LONG_LINE,   /* It printed a line that is too long. */
    CHILD_STOPPED,     /* It is not needed any more. */
    CHILD_INTERRUPTED, /* This process was interrupted. */
};

struct child_end {
    enum child_end_kind kind;
    int code;      /* Its meaning depends on `kind`. */
    bool returned; /* Whether `work->run` returned, without an exit(). */
    uint64_t wall_us, cpu_us;    /* Wall and processor time that it took. */
    const char *complaint;       /* The end of its stderr, if kept, or "". */
    struct crash_record *record; /* That of its `crash_file`, or NULL. */
};

struct child {
    pid_t pid;            /* 0 if there is no process. */
    int in, out, err;     /* Our ends of the pipes, or -1 if closed. */
    int status;           /* Pipe on which it reports that `work` returned. */
    int kill_pipe[2];     /* Pipe whose closing kills its group. */
    bool own_group;       /* Whether it has a process group of its own. */
    bool was_killed;      /* Whether child_kill() has killed it. */
    uint64_t started_us;  /* Wall clock at its start. */
    uint64_t core;        /* Id of its latest pinning to a CPU, or 0. */
    struct child_end end; /* Final once `pid` is 0. */
};

/* Starts the child. Returns false if it cannot; `child->end` says why. */
bool child_start(struct child *child, const struct child_options *options);

/* Starts `copy` as a fork of the program `original`, in two calls. The first
 * sends the program `request`, with the descriptors of three new pipes, and
 * returns whether it could. The program has to leave an orphan that uses them,
 * and leads a process group. Always follow it with the second call, which takes
 * the orphan's id, or 0. That returns whether `copy` is now a child. */
bool child_request_copy(struct child *copy, const struct child *original,
                        const char *request);
bool child_adopt_copy(struct child *copy, pid_t pid);

/* Keeps a child with `shares_cpu` on this process's core. Call it before each
 * input to the child, with the time of the wall clock. */
void child_pin_to_core(struct child *child, uint64_t now_us);

/* Writes as much as the child takes now, or with `waits`, everything. Returns
 * how many bytes were written, or dropped because the child is dead. */
size_t child_write(const struct child *child, const char *bytes, size_t size,
                   bool waits);

/* Reads up to `room` bytes from `&child->out` or `&child->err` without waiting.
 * Returns their number: 0 if there are none now, or at EOF, which closes it. */
size_t child_read(int *pipe, char *bytes, size_t room);

/* Closes one of its pipes, unless it is closed. */
void child_close(int *pipe);

/* Returns its processor time so far, or 0 if the system does not report it. */
uint64_t child_cpu_us(const struct child *child);

/* Kills it, if it is there, with its group. If it has a group of its own, all
 * its descendants are killed and reaped too. The first reason given becomes the
 * kind of its end. */
void child_kill(struct child *child, enum child_end_kind reason);

/* Waits up to `timeout_us` for its end. Returns true if it has ended: then it
 * is reaped, what is left of its group is killed, and `child->end` is final.
 * What it printed can still be read. */
bool child_wait(struct child *child, uint64_t timeout_us);

/* Kills it for `reason` unless it was reaped, reaps it and closes its pipes. */
void child_finish(struct child *child, enum child_end_kind reason);

/* Closes the child's pipes in a fork of the process that started it. */
void child_close_all(struct child *child);

/* Returns `size` zeroed bytes that are shared with later forks. */
void *child_share(size_t size);
void child_unshare(void *memory, size_t size); /* Frees such memory. */

/* Returns whether this process, and so each worker, runs with AddressSanitizer.
 * That reserves terabytes, so the address space is never limited then. */
bool child_has_asan(void);

/* Limits the memory of this process and of its later forks. */
void child_limit_own_memory(uint64_t bytes);
uint64_t child_own_memory_limit(void); /* Returns that limit, or 0. */

/* Returns whether it died of a signal that its own code raises. */
bool child_has_crashed(const struct child_end *end);

/* Returns a name such as "SIGSEGV", or NULL. A signal handler may call it. */
const char *child_signal_name(int number);

/* Appends that name, or "signal 10". */
void child_add_signal(struct sim_text *text, int number);

#endif
