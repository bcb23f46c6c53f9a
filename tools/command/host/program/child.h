/* The process of a program: a Raft node that prints one line for each line that
 * it gets, which is a step. These functions limit its time and memory. */
#ifndef TOOLS_PROGRAM_CHILD_H
#define TOOLS_PROGRAM_CHILD_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/base/text.h"
#include "sim/engine/node/program.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/workers/process/child.h"

#define PROGRAM_PROBLEM_SIZE 224u /* Room for an error message, in bytes. */

/* A crash that a program has reported in its answer. */
struct program_crash {
    const char *error;
    bool is_stack_overflow;
    const char
        *address; /* Where, as in "0x4f2a", if no line is known; or NULL. */
};

/* Why raftsim cannot go on with a program. Only the first reason counts. */
struct program_refusal {
    bool is_refused;
    bool blames_file; /* The user's file is wrong; else a limit is reached. */
    char *reason;     /* The message, until it has been printed; or NULL. */
};

/* The beginning of a line that is not finished yet. */
struct program_partial_line {
    char text[512];
    size_t size;
};

/* The caller sets the members before `started`, and leaves the others zero. */
struct program_child {
    uint32_t node;           /* Id of its node, or 0. */
    uint32_t client_program; /* Its number, if it is one; else 0. */
    unsigned memory_mib;     /* Limit of each of its processes; 0 for none. */
    unsigned timeout_s;      /* Time limit for each step. */
    bool prints_stack;       /* Whether it prints its stack at SIGWINCH. */
    bool marks_prints; /* Whether only marked text is what its Raft prints. */
    struct program_notes *notes;     /* Gets its lines; or NULL. */
    struct program_refusal *refusal; /* Needed if it has a limit to reach. */
    bool quiet; /* Whether its standard error is not passed on. */
    struct sim_text *captured_stderr; /* Gets stderr if `quiet`; or NULL. */
    /* Whether it is started only to ask what it supports. It then gets all
     * cores, because it may compile, and a hint is printed if it idles. */
    bool is_first;

    bool started; /* Whether `process` is in use. */
    struct child process;
    uint64_t began_us;        /* Wall clock at the first check of memory. */
    uint64_t memory_check_us; /* Wall clock of the next such check. */
    char *text;               /* Standard output since the last input. */
    size_t size, capacity;    /* Bytes used and allocated in `text`. */
    size_t n_consumed;        /* Bytes of `text` already returned as lines. */
    char problem[PROGRAM_PROBLEM_SIZE]; /* What it did wrong, as a sentence. */
    struct sim_program_end end;         /* Why it stopped answering. */
    char reported_error[PROGRAM_PROBLEM_SIZE]; /* Its "crashed", or "". */
    char fingerprint[PROGRAM_PROBLEM_SIZE];    /* See program_fingerprint(). */

    /* Notes from its standard error, which describe a crash. */
    struct program_partial_line line, marked_line;
    bool is_in_marks; /* Whether the next byte belongs to `marked_line`. */
    struct traceback stack; /* What it has printed of one since the input. */
    char last_line[512]; /* Last line that states an error, or else the last. */
    bool states_error;   /* Whether `last_line` is an error of this step. */
    char last_function[SIM_CAUSE_SIZE]; /* Python traceback's last function. */
};

/* Starts the program. Its standard error goes to this process's, unless
 * `child->quiet`. Returns false if that fails, and sets `child->problem`. */
bool program_child_start(struct program_child *child, char *const *argv);

/* Sends the line `text`, and waits for the output. `*line` gets that, with a
 * NUL in place of its newline, and is valid until the next input. Returns false
 * if none comes, and sets `child->problem`. */
bool program_child_ask(struct program_child *child, const char *text,
                       size_t size, char **line);

/* Sets `child->problem` to "the program " and the text. Returns false. */
bool program_child_fail(struct program_child *child, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Sets `child->problem` to "did not answer within N s". Returns false. */
bool program_child_give_up(struct program_child *child);

/* Sets the problem for a crash that the program has reported. */
void program_child_crashed(struct program_child *child,
                           const struct program_crash *crash);

/* Ends a kit whose step does not end, and sets its problem and its stack.
 * `done` says what its thread has done, as in "run for 20 s". Returns false. */
bool program_child_hangs(struct program_child *child, const char *done,
                         bool sleeps);

/* Sets the refusal to "node N", `text` and its stack. Returns false. */
bool program_child_refuse(struct program_child *child, const char *text);

/* Sends the input "stop", and moves the process to a global list of idle ones,
 * if it can be reused. The caller must still call program_child_end(). */
void program_child_keep_idle(struct program_child *child);

/* Gives `child` a process from that list. Returns false if there is none. */
bool program_child_reuse_idle(struct program_child *child);

/* Keeps the process of a program that has declared `forks` as the original of
 * later ones. The caller must still call program_child_end(). */
void program_child_keep_original(struct program_child *child);

/* Gives `child` a fork of the original, which is started from `argv` if there
 * is none. Returns false if that fails, or has failed before. */
bool program_child_fork(struct program_child *child, char *const *argv);

/* Kills the process, if there is one, and frees what `child` owns. */
void program_child_end(struct program_child *child);

#endif
