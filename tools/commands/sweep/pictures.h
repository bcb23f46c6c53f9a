/* Pictures of the failures that a sweep saved. Workers make them: a run that is
 * drawn is run again, and may take its process with it. */
#ifndef TOOLS_SWEEP_PICTURES_H
#define TOOLS_SWEEP_PICTURES_H

#include "tools/commands/sweep/sweep.h"

/* Whether pages can be made, and left in `folder`; false after saying so on
 * stderr. */
bool sweep_pages_check(const char *folder);

/* Leaves the page of each failure in `folder` (see 'raftsim view'), but for
 * those whose process ended, which have no records, and says so. False, after
 * saying so on stderr, if one could not be written. */
bool sweep_make_pages(const struct sweep *sweep, const char *folder);

/* The first failure as 'raftsim explain --format mermaid' draws it, to be
 * freed; NULL if there is none. */
char *sweep_draw_first(const struct sweep *sweep);

#endif
