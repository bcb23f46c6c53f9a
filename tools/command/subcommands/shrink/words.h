/* What a shrunk scenario says of itself. */
#ifndef TOOLS_SHRINK_WORDS_H
#define TOOLS_SHRINK_WORDS_H

#include "tools/command/subcommands/shrink/shrink.h"

/* Gives the result its description (what happens in it, and what goes wrong)
 * and the seed that it needs, and puts its keys in the order in which a person
 * would. `file` and `seed` are where the failure came from, and `node` is the
 * word of --node that it was shrunk with. */
void shrink_describe(struct shrink *shrink, const char *file,
                     unsigned long long seed, const char *node);

#endif
