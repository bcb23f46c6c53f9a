/* Tries random variants of the best, for a failure that few runs show.
 *
 * One change at a time gets nowhere then: each that disturbs the run loses the
 * failure, and seeds do not bring it back. A variant has many changes at once,
 * among them faults that come more often, and ends earlier. Those that fail are
 * mostly those in which the failure is likelier, so each that is taken makes
 * the next one easier to find. */
#ifndef TOOLS_SHRINK_VARIANTS_H
#define TOOLS_SHRINK_VARIANTS_H

#include "tools/command/shrink/shrink.h"

/* Unless the best is small or without chance, tries variants until one is
 * lighter. Returns true if one was. */
bool variants_try(struct shrink *shrink);

#endif
