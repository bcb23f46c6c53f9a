/* All commands and help pages of raftsim. */
#ifndef TOOLS_PAGES_H
#define TOOLS_PAGES_H

#include "tools/command/cli/help.h"

#define HELP_MAX_PAGES 32u

/* raftsim as a whole, with the options that stand in place of a command. */
extern const struct help_page help_overview;

/* All other pages, in the order of the overview. NULL ends them. */
extern const struct help_page *const help_pages[];

/* Prints to stderr that there is no such command, or no such page, and which is
 * the nearest. */
void help_refuse(const char *name, bool commands_only);

/* Describes the check, property or rule of this name. The name of a check may
 * lack its property. Returns false if nothing has the name. */
bool help_describe_check(const char *name, FILE *out);

#endif
