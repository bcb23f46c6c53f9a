/* Finds and prints the pages of the manual, which are files of Markdown: in the
 * source tree for a command that was only built, and else in the installation.
 */
#ifndef TOOLS_HELP_MANUAL_H
#define TOOLS_HELP_MANUAL_H

#include <stdbool.h>
#include <stdio.h>

#include "tools/command/cli/strvec.h"

/* Returns the names, such as "tutorial", to be freed. A page is left out if a
 * command or a help page has its name, because that name prints it. */
struct strvec manual_names(void);

/* Returns whether the name only leads to a page that has another name. */
bool manual_is_alias(const char *name);

/* Prints the page, whose name has no ending. Returns false if there is none. */
bool manual_print(const char *name, FILE *out);

/* Prints Markdown, or only its first section with `word` in the heading, unless
 * that is NULL. A link becomes "text [target]", in which another page of the
 * same folder has no ending. Returns false if there is no such section. */
bool markdown_print(const char *page, const char *word, FILE *out);

#endif
