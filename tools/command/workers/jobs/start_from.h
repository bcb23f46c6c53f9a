/* The option --start-from, which chooses the first seed of a sweep. */
#ifndef TOOLS_START_FROM_H
#define TOOLS_START_FROM_H

#include <stdint.h>

#include "tools/command/cli/option_types.h"

/* The first seeds of two commits are a multiple of this apart. */
#define START_FROM_DISTANCE UINT64_C(1000000)

/* Reads a seed, or "git", into a struct option_number. "git" derives it from
 * the commit that is checked out, so that each commit has seeds of its own. */
extern const struct option_type start_from_type;
extern const char *const start_from_choices[]; /* {"git", NULL} */

/* Sets `*start` to the first 52 bits of a commit's hash, rounded down to a
 * multiple of START_FROM_DISTANCE, plus 1. Returns false for a bad hash. */
bool start_from_commit(const char *hash, uint64_t *start);

#endif
