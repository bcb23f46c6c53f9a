/* Where a sweep begins to look: --start-from. */
#ifndef TOOLS_START_FROM_H
#define TOOLS_START_FROM_H

#include "tools/command/cli/option_types.h"

/* The starts of two commits are a multiple of it apart. */
#define START_FROM_DISTANCE UINT64_C(1000000)

/* struct option_number: a seed, or "git". That comes of the hash of the commit
 * that is checked out in the current directory, so that each commit looks at
 * other seeds, and always at the same. */
extern const struct option_type start_from_type;
extern const char *const start_from_choices[];

/* The start of a commit: the first 52 bits of its hash, rounded down, and 1:
 * there a batch begins. False if that is no hash. */
bool start_from_commit(const char *hash, uint64_t *start);

#endif
