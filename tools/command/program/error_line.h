/* Finds the error in the stderr of a node that runs as a child process. */
#ifndef TOOLS_ERROR_LINE_H
#define TOOLS_ERROR_LINE_H

#include <stdbool.h>
#include <stddef.h>

/* Returns whether a line on a program's stderr states an error as runtimes do:
 * "KeyError: 3". A line of a log, such as "using the mirror", does not. */
bool error_line_matches(const char *line);

/* Returns whether a runtime states a stack overflow in this error. */
bool error_line_is_stack_overflow(const char *line);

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

/* Returns whether `name` is `base` with a site. Earlier releases added none. */
bool error_line_extends(const char *name, const char *base);

#endif
