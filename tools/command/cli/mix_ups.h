/* Explains an option that was written as for another command, or for a
 * scenario. Some spellings have two released meanings: --json takes a file or
 * none, and -t is --time or --trace. It works from the rows of options and
 * keys, so a new one needs no change here. */
#ifndef TOOLS_MIX_UPS_H
#define TOOLS_MIX_UPS_H

#include "tools/command/cli/help.h"

/* Returns whether the command line has such a mistake, after explaining it on
 * stderr. `pages` has all commands, and NULL ends it. Other mistakes are left
 * to options_parse(). */
bool mix_ups_explain(const struct help_page *command,
                     const struct help_page *const *pages, int argc,
                     char **argv);

#endif
