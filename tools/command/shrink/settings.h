/* Changes settings whose default is not their simplest value: features that are
 * on, times that are random, clients. Leaving these out would not simplify. */
#ifndef TOOLS_SHRINK_SETTINGS_H
#define TOOLS_SHRINK_SETTINGS_H

#include "tools/command/shrink/edits.h"

/* Gives as many as possible their simplest value, or with a `choice` of 1 the
 * next simplest. Returns true if any. */
bool settings_simplify(struct shrink *shrink, uint64_t choice);

/* Returns the scenario, which is taken over, with some at their simplest value:
 * each has this chance. */
cJSON *settings_draw(struct shrink *shrink, cJSON *scenario, uint32_t ppm);

/* Returns whether the value is one of these settings. */
bool settings_include(const struct edit_site *site);

/* Returns whether other timeouts, limits or features could stall correct nodes
 * too, with no control to notice: they were chosen for a world that is still
 * slow or lossy. */
bool settings_may_stall(const struct shrink *shrink);

#endif
