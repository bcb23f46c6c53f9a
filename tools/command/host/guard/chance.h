/* Lets the C library's random numbers follow the run's seed, in an adapter and
 * in the libraries that it needs.
 *
 * Each incarnation of a node draws from a stream of its own. If a node seeds a
 * generator itself, the rest of its run gets the C library's numbers for that
 * seed, because saved failures rely on those. Only a seed that may come from a
 * clock or the process id is ignored. */
#ifndef TOOLS_GUARD_CHANCE_H
#define TOOLS_GUARD_CHANCE_H

#include <stdint.h>

#include "tools/command/cli/strvec.h"

/* Takes over the generators of the adapter that was loaded last. */
void chance_redirect(void);

/* Starts the stream of the node that is being created. */
void chance_begin_node(uint64_t random_seed);

/* Call it when no run exists any more. */
void chance_end_runs(void);

/* Returns what that adapter uses that may vary by run, such as "time()". The
 * caller frees the list. */
struct strvec chance_other_sources(void);

#endif
