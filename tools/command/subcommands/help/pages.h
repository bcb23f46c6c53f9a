/* All commands and help pages of raftsim. */
#ifndef TOOLS_PAGES_H
#define TOOLS_PAGES_H

#include "tools/command/cli/help.h"

#define HELP_MAX_PAGES 32u /* Upper bound on the length of help_pages. */

/* The page of `raftsim --help`, which also defines --version. */
extern const struct help_page help_overview;

/* All other pages, in the order of the overview. NULL ends them. */
extern const struct help_page *const help_pages[];

/* Prints to stderr that no command (or, unless `commands_only`, no page) has
 * this name, and suggests the most similar name. For a page, it also lists the
 * keys and pages that mention the name. */
void help_refuse(const char *name, bool commands_only);

/* Describes the property (a guarantee), check (one test of a property) or rule
 * (a requirement on a Raft) of this name. A check is "property.check", or just
 * "check". Returns false for an unknown name. */
bool help_describe_check(const char *name, FILE *out);

/* Prints `before`, and what the option `name` means for each command that takes
 * it. The name may have its dashes. Returns false if there is no such option.
 */
bool help_describe_option(const char *name, const char *before, FILE *out);

#endif
