/* Examples of faults and settings. The errors of a scenario, `raftsim help KEY`
 * and the README all print these, and tests/commands/examples.t runs them. */
#ifndef TOOLS_EXAMPLES_H
#define TOOLS_EXAMPLES_H

#include <stdbool.h>
#include <stdio.h>

#include "sim/base/problems.h"

struct example {
    const char *path; /* The key that it shows, such as "faults.cut". */
    const char *caption;
    /* An item of "faults" in braces, or else top-level keys. ' stands for ",
     * and @ for the action at `path` with the example of its row. */
    const char *json;
    /* Words that people try when they want this, separated by spaces. They
     * select the example for an error, and are not accepted as keys. */
    const char *words;
    bool is_common; /* The README shows it. */
};

/* The rows, which end with an empty one (example_rows.c). */
extern const struct example example_rows[];

/* Prints the examples that fit the problems of a scenario, each once. */
void examples_print_for_problems(const struct sim_scenario_problems *problems,
                                 FILE *out);

/* Prints the example of the key at `path`, or else one that uses it, if any. */
void example_print_for_key(const char *path, FILE *out);

enum example_table {
    EXAMPLES_ALL,
    EXAMPLES_COMMON_FAULTS, /* The README's items of "faults". */
    EXAMPLES_COMMON_KEYS,   /* The README's top-level keys. */
};

/* Prints the examples as a Markdown table. */
void examples_print_table(enum example_table table, FILE *out);

#endif
