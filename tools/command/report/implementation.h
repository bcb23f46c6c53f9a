/* Names the implementation that a result is about, as text and as JSON.
 *
 * Two plain values say which it is, so that a report can be read without
 * loading its node: `node` is the value of --node (load/node.h), and
 * `substituted` has a text for each library that its build took in place of the
 * one that its sources ask for (program_substituted()). NULL is an empty list.
 */
#ifndef TOOLS_IMPLEMENTATION_H
#define TOOLS_IMPLEMENTATION_H

#include <stdio.h>

#include "sim/base/json_write.h"
#include "sim/node.h"
#include "tools/command/cli/strvec.h"

/* Returns one line that is safe to print, to be freed:
 *     raftsim's built-in library
 *     --node 'ruby my_raft.rb'
 *     --node ./mine, with substituted libraries: a.org/b 1.1 for v1.7.0; ... */
char *implementation_describe(const char *node,
                              const struct strvec *substituted);

/* Ends a title or a verdict: prints a space, that line in parentheses, and a
 * newline. */
void implementation_end_line(const char *node, const struct strvec *substituted,
                             FILE *out);

/* Adds guesses (program_guesses()) to a list that only this function fills. Its
 * result does not depend on the order of the calls. */
void implementation_join_guesses(struct strvec *guesses,
                                 const struct strvec *more);

/* Prints a remark for each guess. */
void implementation_print_guesses(const struct strvec *guesses, FILE *out);

/* Writes the member "substituted", unless the list is empty. */
void implementation_put_substituted(struct sim_json_writer *json,
                                    const struct strvec *substituted);

#endif
