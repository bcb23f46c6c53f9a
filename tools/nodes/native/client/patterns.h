/* Matches a server's output against the shell patterns in its JSON settings. A
 * pattern may have a marker such as {term}, which captures text. */
#ifndef NATIVE_PATTERNS_H
#define NATIVE_PATTERNS_H

#include "tools/server_file/server_file.h"

/* Returns whether one of the shell patterns matches the text. */
bool matches_any(const struct sim_server_strings *patterns, const char *text);

/* Returns NULL unless the pattern matches the whole text. Otherwise returns the
 * last run of characters from `alphabet` that fits at the marker, to be freed,
 * or "" without a marker. With digits, "*{term}*" on "n1 t25" gives "25". */
char *pattern_capture(const char *pattern, const char *marker,
                      const char *alphabet, const char *text);

#endif
