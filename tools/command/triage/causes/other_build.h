/* What the runs of the other build, that of --against, have shown. Reports hold
 * it, so that `merge` can decide from the runs of all shards. */
#ifndef TOOLS_CAUSES_OTHER_BUILD_H
#define TOOLS_CAUSES_OTHER_BUILD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/base/json_write.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/workers/jobs/outcome.h"

/* The runs in which only the other build fails with this identity_signature().
 * Reports have them, but no verdict depends on them. */
struct other_tally {
    uint64_t signature, runs;
    char *title; /* Owned; NULL if it is waived or does no harm. */
};

/* All zero means that there is no other build. */
struct other_build {
    char *node;            /* The value of --against. */
    uint64_t build;        /* Its build_name(), or 0 if unknown. */
    uint64_t runs;         /* How many of the failed runs it has made too. */
    uint64_t further_runs; /* Those that it has made besides. */
    struct other_tally *tallies; /* They cover `runs`; ordered by signature. */
    size_t n_tallies, capacity;
    struct strvec broken_rules; /* Sorted. */
    struct strvec stall_kinds;  /* Reports do not have these. */
};

/* Adds runs to a tally. `title` may be NULL, and is copied. */
void other_build_count(struct other_build *other, uint64_t signature,
                       uint64_t runs, const char *title);

/* Notes the rules that one of its runs has broken, and the kind of its stall.
 */
void other_build_note(struct other_build *other, const struct outcome *outcome);

/* Returns whether it has stalled with the same check and kind as this run. */
bool other_build_has_stall(const struct other_build *other,
                           const struct failed_run *stall);

/* Returns why two shards' reports do not belong together, or NULL. */
const char *other_build_mismatch(const struct other_build *a,
                                 const struct other_build *b);

void other_build_merge(struct other_build *other,
                       const struct other_build *more);

/* Writes a report's member "against", if there is another build. */
void other_build_put(struct sim_json_writer *json,
                     const struct other_build *other);

/* Reads that member, and returns false if it is damaged. */
bool other_build_read(struct other_build *other, const cJSON *report);

void other_build_clear(struct other_build *other);

#endif
