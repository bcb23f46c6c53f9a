/* A process that answers each line with a line. */
#ifndef TOOLS_PROGRAM_CHILD_H
#define TOOLS_PROGRAM_CHILD_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/base/text.h"
#include "sim/node/program.h"
#include "tools/process/child.h"

#define PROGRAM_PROBLEM_SIZE 224u

/* All zero but for its first four members: not started. */
struct program_child {
    unsigned patience_s; /* by the wall clock, for an answer; the first includes
                            the program's start */
    bool quiet;          /* its standard error is not passed on, */
    struct sim_text *kept; /* but its beginning is added to this, unless NULL */
    bool hints; /* on stderr, if it seems to wait without having answered */
    bool started;
    struct child process;
    char *text; /* printed since the last question */
    size_t size, capacity;
    size_t answered;                    /* so much of it was the answer */
    char problem[PROGRAM_PROBLEM_SIZE]; /* what it did wrong: a sentence */
    struct sim_program_end end;
    char line[512]; /* on its standard error, not at its end yet; cut */
    size_t n_line;
    char words[128]; /* the last line there, or the last that tells an error */
    bool words_tell; /* one, since the last question */
    char place[SIM_CAUSE_SIZE]; /* the last function in a traceback there */
};

/* What the program prints on its standard error goes to this process's, unless
 * `child->quiet`. False if there is no process to be had, with the reason in
 * `child->problem`. */
bool program_child_start(struct program_child *child, char *const *argv);

/* Sends the line `text`, and waits for one: `*line`, ended by a NUL in place of
 * its newline, valid until the next question. False if there is none, with the
 * reason in `child->problem`. */
bool program_child_ask(struct program_child *child, const char *text,
                       size_t size, char **line);

/* Notes what the program did, after "the program ". False. */
bool program_child_fail(struct program_child *child, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* The same for one that does not answer, and for one that says that it has
 * crashed. */
bool program_child_give_up(struct program_child *child);
void program_child_crashed(struct program_child *child, const char *crash);

/* Ends this process with EXIT_BAD_INPUT: a run that cannot be made has no
 * result. */
void program_child_abandon(struct program_child *child);

/* Tells the process to stop, and keeps it for program_child_wake(), which is
 * false if there is none. `child` has to be ended all the same. */
void program_child_rest(struct program_child *child);
bool program_child_wake(struct program_child *child);
void program_child_end_resting(void);

/* Kills the process, if there is one, and frees what `child` owns. */
void program_child_end(struct program_child *child);

#endif
