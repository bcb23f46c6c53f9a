/* Finds and prints the pages of the manual, which are Markdown files in the
 * installation, or in the source tree if raftsim is not installed. */
#ifndef TOOLS_HELP_MANUAL_H
#define TOOLS_HELP_MANUAL_H

#include <stdbool.h>
#include <stdio.h>

#include "tools/command/cli/strvec.h"

/* Returns the pages' names, such as "tutorial", to be freed. It omits those of
 * commands and built-in help pages, which `help` prints instead. */
struct strvec manual_names(void);

/* Returns the names of the pages that have the word, to be freed. */
struct strvec manual_pages_mentioning(const char *word);

/* Returns whether `name` is an alias, as "scenario" is of the page "format". */
bool manual_is_alias(const char *name);

/* Prints the page `name` (without ".md"). Returns false if there is none. */
bool manual_print(const char *name, FILE *out);

/* Prints the Markdown text `page` for a terminal. If `word` is not NULL, prints
 * only the first section with it in the heading, and returns false if there is
 * none. A link becomes "text [target]". */
bool markdown_print(const char *page, const char *word, FILE *out);

#endif
