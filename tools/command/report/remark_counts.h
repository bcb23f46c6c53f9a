/* Counts remarks over many runs of one scenario. A remark says that a part of
 * the scenario, named by a JSON pointer, tested nothing.
 *
 * If chance may leave that part out, --strict fails only if every seed has the
 * remark. For other parts, one seed is enough. */
#ifndef TOOLS_REMARK_COUNTS_H
#define TOOLS_REMARK_COUNTS_H

#include <stdint.h>
#include <stdio.h>

#include "sim/base/remarks.h"
#include "tools/command/workers/runner/source.h"

struct remark_count {
    enum sim_remark_kind kind;
    char *pointer;  /* JSON pointer to the part of the scenario. */
    uint64_t seeds; /* Number of seeds that have the remark. */
    uint64_t first; /* Least of those seeds. */
    char *text;     /* Text of the remark with that seed. */
};

/* A zeroed struct is empty. */
struct remark_counts {
    struct remark_count *items; /* sorted by JSON pointer, then by kind */
    size_t count, capacity;
    /* The scenario, to name its lines on a screen. Borrowed; may be NULL. */
    const struct scenario_source *source;
};

/* Finds the kind of this name. Returns false if there is none. */
bool remark_kind_of(const char *name, enum sim_remark_kind *kind);

/* Returns the words that precede the text of such a remark, which may be "". */
const char *remark_counts_prefix(enum sim_remark_kind kind);

/* Counts a remark for `seeds` more seeds, of which `first` is the least. */
void remark_counts_add(struct remark_counts *counts, enum sim_remark_kind kind,
                       const char *pointer, const char *text, uint64_t seeds,
                       uint64_t first);

/* Counts the remarks of one run. */
void remark_counts_add_run(struct remark_counts *counts,
                           const struct sim_remarks *remarks, uint64_t seed);

/* Adds the counts of `other`, which has `shared` seeds in common with `counts`.
 * The sums are exact if they share no seed, or all of either; otherwise they
 * are lower bounds. Whether all seeds have a remark is always exact. */
void remark_counts_join(struct remark_counts *counts,
                        const struct remark_counts *other, uint64_t shared);

/* Returns how many JSON pointers --strict fails for in `runs` runs. */
uint64_t remark_counts_failed(const struct remark_counts *counts,
                              uint64_t runs);

/* Prints a line for each JSON pointer that --strict fails for. */
void remark_counts_print(const struct remark_counts *counts, uint64_t runs,
                         FILE *out);

/* Does the same, but leaves dropped expectations to the caveats, and gives the
 * nemeses (sources of random faults) that never struck one line in all, if
 * there are more than three. */
void remark_counts_print_briefly(const struct remark_counts *counts,
                                 uint64_t runs, FILE *out);

/* Returns how many runs ended with a failure that --allow waives. Each has a
 * remark SIM_REMARK_ALLOWED, whose `pointer` names the check that failed. */
uint64_t remark_counts_allowed(const struct remark_counts *counts);

/* Returns how many of those ended at their failure. A run goes on after a
 * missed expectation, and after a broken rule unless it `ends_at_rule`. */
uint64_t remark_counts_ended_by_waiver(const struct remark_counts *counts,
                                       bool ends_at_rule);

/* Returns the text of the remark that the node lacks what the scenario needs,
 * or NULL if there is none. */
const char *remark_counts_unmet_need(const struct remark_counts *counts);

/* Returns whether the runs cannot pass: one has lacked a feature that the user
 * has asked for, or none has evaluated some expectation of the user. `runs`
 * includes those that ended at a waived check, but no others that ended early.
 */
bool remark_counts_are_undecided(const struct remark_counts *counts,
                                 uint64_t runs);

/* Why a command is then undecided. */
#define REMARK_COUNTS_UNDECIDED "a scenario asks for what was not evaluated"

/* Returns whether a JSON pointer is that of the scenario which runs in the
 * place of the user's. */
bool remark_is_of_substitute(const char *pointer);

/* Prints what `runs` runs of the scenario at `path` have waived, gone on after,
 * left unchecked or changed for the Raft, and the optional steps that none has
 * made. It also says if the passes of a shrunk scenario are unconfirmed. */
void remark_counts_print_caveats(const struct remark_counts *counts,
                                 uint64_t runs, const char *path, FILE *out);

void remark_counts_clear(struct remark_counts *counts);

#endif
