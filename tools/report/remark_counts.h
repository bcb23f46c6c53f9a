/* The remarks (sim/base/remarks.h) of many runs of one scenario, counted by
 * place: what they say together, and whether --strict fails for it.
 *
 * What chance leaves out of one seed, another has: there --strict fails only if
 * no seed did better. Anything else fails if it is so in a single seed.
 */
#ifndef TOOLS_REMARK_COUNTS_H
#define TOOLS_REMARK_COUNTS_H

#include <stdint.h>
#include <stdio.h>

#include "sim/base/remarks.h"

struct remark_count {
    enum sim_remark_kind kind;
    char *pointer;
    uint64_t seeds; /* so many have it */
    uint64_t first; /* the least of them, */
    char *text;     /* and what it says there */
};

/* All zero is an empty one. */
struct remark_counts {
    struct remark_count *items; /* by place, then by kind */
    size_t count, capacity;
};

/* The kind of this name; false if there is none. */
bool remark_kind_of(const char *name, enum sim_remark_kind *kind);

/* Counts what so many more seeds have, from `first` on. */
void remark_counts_add(struct remark_counts *counts, enum sim_remark_kind kind,
                       const char *pointer, const char *text, uint64_t seeds,
                       uint64_t first);

/* Counts the remarks of one run. */
void remark_counts_add_run(struct remark_counts *counts,
                           const struct sim_remarks *remarks, uint64_t seed);

/* Adds those of `other`, which has `shared` seeds in common with `counts`. The
 * sums are exact if that is none, or all of either; else they are the least
 * that they can be. Whether all seeds have a remark is always exact. */
void remark_counts_join(struct remark_counts *counts,
                        const struct remark_counts *other, uint64_t shared);

/* How many places --strict fails for, of so many runs. */
uint64_t remark_counts_failed(const struct remark_counts *counts,
                              uint64_t runs);

/* A line for each of these places. */
void remark_counts_print(const struct remark_counts *counts, uint64_t runs,
                         FILE *out);

/* The same, but one line for all nemeses if they are many: in a short sweep of
 * a swarm, most do not strike. */
void remark_counts_print_briefly(const struct remark_counts *counts,
                                 uint64_t runs, FILE *out);

/* How many runs ended with a failure that --allow waives. */
uint64_t remark_counts_allowed(const struct remark_counts *counts);

/* A line for each check that was waived in the scenario at `path`. */
void remark_counts_print_allowed(const struct remark_counts *counts,
                                 const char *path, FILE *out);

void remark_counts_clear(struct remark_counts *counts);

#endif
