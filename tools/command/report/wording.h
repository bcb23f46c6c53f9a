/* The words of a screen for what JSON has as data: failures, and places in a
 * scenario. */
#ifndef TOOLS_REPORT_WORDING_H
#define TOOLS_REPORT_WORDING_H

#include <stdio.h>

#include "sim/base/grid.h"
#include "sim/base/text.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/runner/source.h"

/* Returns a name for a JSON pointer into a scenario: "fault 1" for "/faults/0",
 * and otherwise the key as --set takes it. */
struct sim_phrase wording_of_pointer(const char *pointer);

/* Returns that name with its line: "fault 1 (line 12)". It has none if the
 * value is not in the file, or if `source` is NULL. */
struct sim_phrase wording_of_place(const char *pointer,
                                   const struct scenario_source *source);

struct wording_line {
    char text[FAILURE_LINE_SIZE];
};

/* Returns a failure in one line: "Election Safety was violated in step 812".
 * `source` is that of its scenario, or NULL. */
struct wording_line wording_of_failure(const struct failure *failure,
                                       const struct scenario_source *source);

/* Prints a text with each sentence on lines of its own. */
void wording_print(const char *text, unsigned indent, FILE *out);

/* Prints a table below its title, unless it has no rows. */
void wording_print_table(const struct sim_grid *grid, FILE *out);

#endif
