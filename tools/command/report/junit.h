/* The parts of JUnit's XML.
 *
 * Services compare a report with that of another commit, and find a test case
 * by its class and its name. So neither holds seeds, which may be others each
 * time; and a class has one dot, before which some look for its package. Every
 * time is 0, because readers multiply it, and the same runs give the same file.
 */
#ifndef TOOLS_JUNIT_H
#define TOOLS_JUNIT_H

#include "sim/base/text.h"
#include "tools/command/cli/arguments.h"

struct junit_counts {
    uint64_t cases, failed, skipped;
};

/* Appends any text, as the value of an attribute or as content. */
void junit_add_escaped(struct sim_text *text, const char *plain,
                       bool attribute);

/* Appends the properties of a suite, which stand before its first case. They
 * name the implementation (implementation.h). */
void junit_add_implementation(struct sim_text *cases, const char *node,
                              const struct arguments *substituted);

/* Appends the tag of a test case up to the end of its attributes. */
void junit_begin_case(struct sim_text *text, const char *class,
                      const char *name);

/* Appends a suite, and frees `cases`. */
void junit_add_suite(struct sim_text *text, const char *name,
                     struct sim_text *cases, struct junit_counts counts);

/* Returns the file of a command ("sweep"), to be freed. Frees `suites`. */
char *junit_file(const char *command, struct sim_text *suites,
                 struct junit_counts counts);

#endif
