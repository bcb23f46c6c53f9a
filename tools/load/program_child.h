/* A process that answers each line with a line. */
#ifndef TOOLS_PROGRAM_CHILD_H
#define TOOLS_PROGRAM_CHILD_H

#include <stdbool.h>
#include <stddef.h>

#include "tools/process/child.h"

#define PROGRAM_PROBLEM_SIZE 224u

/* All zero but for its first two members: not started. */
struct program_child {
    unsigned patience_s; /* by the wall clock, for an answer; the first includes
                            the program's start */
    bool quiet;          /* its standard error goes nowhere */
    bool started;
    struct child process;
    char *text; /* printed since the last question */
    size_t size, capacity;
    char problem[PROGRAM_PROBLEM_SIZE]; /* what it did wrong: a sentence */
    char line[128]; /* on its standard error, not at its end yet; cut */
    size_t n_line;
    char words[128]; /* the last line there, or the last that tells an error */
    bool words_tell; /* one, since the last question */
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

/* Kills the process, if there is one, and frees what `child` owns. */
void program_child_end(struct program_child *child);

#endif
