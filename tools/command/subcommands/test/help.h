/* The page 'raftsim help test', without its options. */
#ifndef TOOLS_TEST_HELP_H
#define TOOLS_TEST_HELP_H

#include "tools/command/cli/help.h"

extern const struct help_section test_page[];

/* Prints the table "floor" or "attacks" as Markdown. Returns false, after
 * printing why, for any other name. */
bool test_print_table(const char *name, FILE *out);

#endif
