/* Explains a usage error in which an option was written as another command
 * takes it (--json takes a file or none, and -t is --time or --trace), or a
 * scenario's key was written as an option. The parser reports other errors. */
#ifndef TOOLS_MIX_UPS_H
#define TOOLS_MIX_UPS_H

#include "tools/command/cli/help.h"

/* Returns whether the command line has such a mistake, after explaining it on
 * stderr. `pages` has all commands, and ends with NULL. */
bool mix_ups_explain(const struct help_page *command,
                     const struct help_page *const *pages, int argc,
                     char **argv);

#endif
