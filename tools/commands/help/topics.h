/* All commands and help pages of raftsim. */
#ifndef TOOLS_TOPICS_H
#define TOOLS_TOPICS_H

#include "tools/cli/help.h"

#define HELP_MAX_TOPICS 32u

/* raftsim as a whole, with the options that stand in place of a command. */
extern const struct help_topic help_overview;

/* All other pages, in the order of the overview. NULL ends them. */
extern const struct help_topic *const help_topics[];

/* Prints to stderr that there is no such command, or no such page, and which is
 * the nearest. */
void help_refuse(const char *name, bool commands_only);

#endif
