/* Names the Raft implementation that a result is about, as text and as JSON.
 *
 * `node` is the value of --node. `substituted` lists the libraries that its
 * build used in place of those that its sources ask for, and may be NULL. A
 * guess is a sentence on something that raftsim assumed about the Raft. */
#ifndef TOOLS_IMPLEMENTATION_H
#define TOOLS_IMPLEMENTATION_H

#include <stdio.h>

#include "sim/base/json_write.h"
#include "sim/node.h"
#include "tools/command/cli/strvec.h"

/* The error for a report whose member "build" differs from the others'. */
#define IMPLEMENTATION_OTHER_BUILD                                             \
    "it ran another build of the Raft than the other reports; run all shards " \
    "with the same build, and remove earlier reports"

/* Returns one line that is safe to print, to be freed:
 *     raftsim's built-in Raft
 *     --node 'ruby my_raft.rb'
 *     --node ./mine, with substituted libraries: a.org/b 1.1 for v1.7.0; ... */
char *implementation_describe(const char *node,
                              const struct strvec *substituted);

/* Prints implementation_describe() in parentheses, and a newline. */
void implementation_end_line(const char *node, const struct strvec *substituted,
                             FILE *out);

/* Prints a line "Remark: ..." for each guess. */
void implementation_print_guesses(const struct strvec *guesses, FILE *out);

/* Writes the member "substituted", unless the list is empty. */
void implementation_put_substituted(struct sim_json_writer *json,
                                    const struct strvec *substituted);

#endif
