/* A report names the release that wrote it. Reports can be merged if their
 * releases make the same runs of the same seeds, and write the same fields. */
#ifndef TOOLS_RELEASE_H
#define TOOLS_RELEASE_H

#include <stdbool.h>
#include <string.h>

/* Returns whether this raftsim reads the reports of that release. */
static inline bool release_is_readable(const char *version)
{
    return strcmp(version, RAFTSIM_VERSION) == 0 ||
           strcmp(version, "1.0.0") == 0 || strcmp(version, "0.1.0") == 0;
}

#endif
