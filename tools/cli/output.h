/* Files that a command writes. An existing file is replaced only if it holds an
 * earlier output of the same kind, because `sweep --json *.json` names a
 * scenario as the place for a report, and the user may have no copy of it. */
#ifndef TOOLS_OUTPUT_H
#define TOOLS_OUTPUT_H

#include <stdbool.h>
#include <stdio.h>

#include "tools/cli/file_kind.h"

/* Returns whether `option` ("--json") may write to `path`: the file is missing,
 * empty, not a regular file, or of this kind from any version. Otherwise it
 * prints why not. From then on, the command goes on until the file is written,
 * even if the reader of its standard output ends first, as `head -1` does. */
bool output_may_replace(const char *option, const char *path,
                        enum file_kind kind);

/* Opens the file and empties it. A path for an open file of this process, such
 * as /dev/stdout, is written at its position instead. Returns NULL and sets
 * errno if that fails. */
FILE *output_open(const char *path);

#endif
