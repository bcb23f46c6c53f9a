/* Finds and prints the pages of the manual, which are files of Markdown: in the
 * source tree for a command that was only built, and else in the installation.
 */
#ifndef TOOLS_HELP_MANUAL_H
#define TOOLS_HELP_MANUAL_H

#include <stdbool.h>
#include <stdio.h>

#include "tools/command/cli/arguments.h"

/* Returns the name by which `raftsim help` shows each page, to be freed. That
 * is "tutorial", or "native.md" if a help page has the name without the ending.
 */
struct arguments manual_names(void);

/* Prints the page NAME or NAME.md. Returns false if there is none. */
bool manual_print(const char *name, FILE *out);

#endif
