/* The page 'raftsim help test', but for its options. */
#ifndef TOOLS_TEST_HELP_H
#define TOOLS_TEST_HELP_H

#include "tools/cli/help.h"

extern const struct help_section test_page[];

/* Prints the table "floor" or "attacks" as Markdown. Returns false, after
 * saying so on stderr, for any other name. */
bool test_print_table(const char *name, FILE *out);

#endif
