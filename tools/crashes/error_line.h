/* Finds the error in the stderr of a node that runs as a child process, and
 * names its crash. A name is not yet safe to print. */
#ifndef TOOLS_CRASHES_ERROR_LINE_H
#define TOOLS_CRASHES_ERROR_LINE_H

#include <stdbool.h>
#include <stddef.h>

/* Returns whether a line on a program's stderr states an error as runtimes do:
 * "KeyError: 3". A line of a log, such as "using the mirror", does not. */
bool error_line_matches(const char *line);

/* Returns whether a runtime states a stack overflow in this error. */
bool error_line_is_stack_overflow(const char *line);

/* Returns the text in the line that C++ prints below the type of an uncaught
 * exception, or NULL for any other line. */
const char *error_line_exception_text(const char *line);

/* The parts of the line that glibc prints for a failed assert(). */
struct error_assertion {
    const char *text;     /* "Assertion `n > 0' failed", or NULL if none did. */
    const char *location; /* "log.c:31" */
    int text_size, location_size;
};

/* Returns those parts, which point into `line`. */
struct error_assertion error_line_assertion(const char *line);

/* Writes what distinguishes this crash from others: "KeyError in raft.py:120".
 * Values differ between runs, so only the start and location of the error in
 * `line` count. `function`, where it crashed, or "", can replace the latter. */
void error_line_signature(char *signature, size_t capacity, const char *line,
                          const char *function);

/* Returns whether crashes at different lines can have this signature. */
bool error_line_needs_site(const char *signature, size_t capacity);

/* Appends " at " and `site`, such as "raft.c:120". If there is no room, the
 * signature loses its end and the site its beginning. */
void error_line_add_site(char *signature, size_t capacity, const char *site);

/* Returns whether `name` is `base` with a site. */
bool error_line_extends(const char *name, const char *base);

#endif
