/* Groups failed runs by scenario and by what went wrong. A mistake in a
 * scenario makes every seed fail, so commands print and save only the first few
 * runs of each group (--max-alike), and count the others. */
#ifndef TOOLS_DUPLICATES_H
#define TOOLS_DUPLICATES_H

#include "tools/command/triage/failure/failure.h"

/* The runs of one scenario that had the same failure. */
struct duplicate_group {
    const char *path; /* Path of the scenario. */
    struct failure failure;
    uint64_t count;      /* Number of runs that had this failure. */
    uint64_t first_seed; /* Seed of the first run that was added. */
};

/* The groups, in the order of their first runs. All zero is an empty list. */
struct duplicates {
    struct duplicate_group *groups;
    size_t count, capacity;
};

/* Counts a failed run, and returns the new size of its group. The list keeps
 * the pointer `path`, and does not copy the text. */
uint64_t duplicates_add(struct duplicates *duplicates, const char *path,
                        const struct failure *failure, uint64_t seed);

/* Prints, for each group of more than `max_shown` runs, how many more it has,
 * and that those were "not `skipped_action`", such as "not listed". */
void duplicates_print_rest(const struct duplicates *duplicates,
                           uint64_t max_shown, const char *skipped_action,
                           FILE *out);

/* Warns that the scenario's "expect" section may be wrong if `runs`, its number
 * of runs, is above 1 and all of them missed the same expectation. It does not
 * warn about a broken rule of Raft, or an unknown expectation. */
void duplicates_print_hint(const struct duplicates *duplicates,
                           const char *path, uint64_t runs, FILE *out);

/* Frees the groups, and leaves the list empty. */
void duplicates_clear(struct duplicates *duplicates);

/* Notes in an environment variable that this group needs no more saved runs.
 * Worker processes that start later inherit it, and skip the slow saving. */
void duplicates_announce_enough(const char *path,
                                const struct failure *failure);

/* Returns whether duplicates_announce_enough() was called for this group, in
 * this process or in the one that started it. */
bool duplicates_are_enough(const char *path, const struct failure *failure);

#endif
