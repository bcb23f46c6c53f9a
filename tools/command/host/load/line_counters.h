/* The line coverage of an adapter that was built with --coverage, and of the
 * libraries that it has loaded. For any other node, these functions do nothing.
 */
#ifndef TOOLS_LINE_COUNTERS_H
#define TOOLS_LINE_COUNTERS_H

#include "tools/command/host/program/lines.h"

/* Takes an adapter's handle from dlopen(). The .gcda files that the adapter
 * writes at the exit are not affected. */
void line_counters_adopt(void *library);

/* Call this before starting workers that take lines. It makes their temporary
 * folder, and prints a warning if they will not be able to read the counters.
 */
void line_counters_prepare(void);

/* Adds all lines with code to `lines`, and marks those that have run since the
 * last call. If any counter cannot be read, it adds none, and warns once. */
void line_counters_take(struct lines *lines);

#endif
