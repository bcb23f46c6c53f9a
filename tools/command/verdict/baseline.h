/* A baseline is a file of known causes, which do not fail a test.
 *
 * Each failed run is matched by its own identity. A new defect can still have
 * the identity of a known one, if that is ambiguous or the diagnosis blames the
 * wrong breach. So a baseline also holds what else was seen when it was made:
 * the rules that were broken, and how often each cause failed each check. */
#ifndef TOOLS_TEST_BASELINE_H
#define TOOLS_TEST_BASELINE_H

#include "tools/command/cli/options.h"
#include "tools/command/failure/identity.h"
#include "tools/command/verdict/verdict.h"

/* How often a cause failed one check, or only broke the rule of that name. */
struct baseline_check {
    char name[FAILURE_CHECK_SIZE];
    uint64_t runs[TEST_MAX_TOPICS];
};

struct baseline_entry {
    struct identity identity;
    char *headline, *repeat, *note; /* Owned, and never NULL. */
    struct baseline_check *checks;
    size_t n_checks, checks_capacity;
};

struct baseline {
    const char *path; /* The value of --baseline, or NULL without one. */
    bool updates;     /* Whether --update-baseline was given. */

    char *schema;                   /* The user's "$schema", or NULL. */
    uint64_t runs[TEST_MAX_TOPICS]; /* All runs of the last update. */
    struct strvec broken_rules;
    struct baseline_entry *entries;
    size_t n_entries, capacity;
};

/* --- the file (baseline_file.c) ------------------------------------------- */

/* The options that set `path` and `updates`. */
extern const struct option_row baseline_rows[];

/* Reads the file, if `command` was given one. For an update, it may be missing.
 * Returns false after printing why not. The caller always clears it. */
bool baseline_load(struct baseline *baseline, const char *command);

/* Sorts and writes it. Returns false after printing why not. */
bool baseline_write(struct baseline *baseline);

/* Returns the entry of a cause, or NULL. */
struct baseline_entry *baseline_find(const struct baseline *baseline,
                                     const struct identity *identity);

/* Adds a cause that has no entry yet. It copies the texts. */
struct baseline_entry *baseline_add(struct baseline *baseline,
                                    const struct identity *identity,
                                    const char *headline, const char *repeat,
                                    const char *note);

/* Returns the entry's check of that name, and adds it if it is missing. */
struct baseline_check *baseline_add_check(struct baseline_entry *entry,
                                          const char *name);

void baseline_clear(struct baseline *baseline);

/* --- what it accepts (baseline.c) ----------------------------------------- */

/* Gives the finding of a single run its identity, and marks it if it is known
 * or about to become so. It skips one that could not prevent a pass anyway. */
void baseline_identify(const struct baseline *baseline,
                       const struct test_verdict *verdict,
                       struct test_finding *finding);

/* Returns whether the rate in these strata has risen beyond chance. */
bool baseline_has_risen(const struct rates_stratum *strata, size_t count);

/* Replaces the counts with those of the verdict, and adds its broken rules.
 * Each identified finding has to have an entry. */
void baseline_recount(struct baseline *baseline,
                      const struct test_verdict *verdict);

/* Decides the standing of each identified finding from all runs, notes the
 * entries that did not occur, and sorts the verdict. */
void baseline_judge(const struct baseline *baseline,
                    struct test_verdict *verdict);

#endif
