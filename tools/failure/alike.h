/* Failures that are alike: runs of one scenario in which the same thing went
 * wrong (tools/failure/failure.h). A mistake in a scenario makes every seed
 * fail, which would fill a screen and a disk, so only the first of a kind are
 * printed and saved. All are counted. */
#ifndef TOOLS_ALIKE_H
#define TOOLS_ALIKE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "tools/failure/failure.h"

struct alike_kind {
    const char *path; /* of the scenario */
    struct failure failure;
    uint64_t count;
    uint64_t first; /* the seed of the first that was added */
};

/* All zero: none. */
struct alike {
    struct alike_kind *kinds;
    size_t count, capacity;
};

/* Adds a failure; how many of its kind there are now. `path` must outlive it.
 */
uint64_t alike_add(struct alike *alike, const char *path,
                   const struct failure *failure, uint64_t seed);

/* A line for each kind of which there were more than `most`; `none`: what the
 * others are not, such as "listed". */
void alike_print_rest(const struct alike *alike, uint64_t most,
                      const char *none, FILE *out);

/* If all of the scenario's runs, several, missed the same expectation: that it
 * may be a mistake. Reports of revision 7f2cc16 do not say which one it was. */
void alike_print_hint(const struct alike *alike, const char *path,
                      uint64_t runs, FILE *out);

void alike_clear(struct alike *alike);

/* A sweep tells the workers that it starts from now on of which kinds it has
 * enough: each would save the first of its own seeds, which takes longer than
 * the runs, and the sweep would remove the files again. An environment variable
 * says so, which a worker of another version does not mind. */
void alike_tell_enough(const char *path, const struct failure *failure);

/* Whether this process, or the one that started it, said so. */
bool alike_is_enough(const char *path, const struct failure *failure);

#endif
