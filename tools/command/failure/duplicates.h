/* Counts duplicates: runs of one scenario that have the same failure
 * (failure.h). A mistake in a scenario makes every seed fail, which would fill
 * a screen and a disk, so only the first of a group are printed and saved. */
#ifndef TOOLS_DUPLICATES_H
#define TOOLS_DUPLICATES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "tools/command/failure/failure.h"

struct duplicate_group {
    const char *path; /* Path of the scenario. */
    struct failure failure;
    uint64_t count;
    uint64_t first_seed; /* Seed of the first run that was added. */
};

/* All zero is an empty list. */
struct duplicates {
    struct duplicate_group *groups;
    size_t count, capacity;
};

/* Adds a failure, and returns the size of its group. `path` must outlive it. */
uint64_t duplicates_add(struct duplicates *duplicates, const char *path,
                        const struct failure *failure, uint64_t seed);

/* Prints a line for each group with more than `max_shown` failures.
 * `skipped_action` says what was not done with the others, such as "listed". */
void duplicates_print_rest(const struct duplicates *duplicates,
                           uint64_t max_shown, const char *skipped_action,
                           FILE *out);

/* Prints that an expectation may be a mistake, if all of several runs of the
 * scenario missed it. Reports of the first release do not name it. */
void duplicates_print_hint(const struct duplicates *duplicates,
                           const char *path, uint64_t runs, FILE *out);

void duplicates_clear(struct duplicates *duplicates);

/* Tells the workers that start from now on that a sweep has enough failures of
 * this kind. Each would save the first of its own seeds, which takes longer
 * than the runs, and the sweep would remove the files again. It uses an
 * environment variable, which a worker of another version ignores. */
void duplicates_announce_enough(const char *path,
                                const struct failure *failure);

/* Returns whether this process, or the one that started it, said so. */
bool duplicates_are_enough(const char *path, const struct failure *failure);

#endif
