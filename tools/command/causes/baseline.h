/* A baseline is a file of known causes, which do not fail a test or a sweep.
 *
 * Each finding is matched by its identity. A new defect can still have the
 * identity of a known one, if that is ambiguous or the diagnosis blames the
 * wrong breach. So a baseline also holds what else was seen when it was made:
 * the rules that were broken, and how often each cause failed each check. */
#ifndef TOOLS_CAUSES_BASELINE_H
#define TOOLS_CAUSES_BASELINE_H

#include "tools/command/causes/findings.h"
#include "tools/command/cli/options.h"
#include "tools/command/failure/identity.h"

/* Numbers of runs, by the names of their topics. All zero is an empty list. */
struct baseline_runs {
    struct topic_runs *items;
    size_t count, capacity;
};

/* How often a cause failed one check, or only broke the rule of that name. */
struct baseline_check {
    char name[FAILURE_CHECK_SIZE];
    struct baseline_runs runs;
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

    char *schema;              /* The user's "$schema", or NULL. */
    struct baseline_runs runs; /* All runs of each topic's last update. */
    struct strvec broken_rules;
    struct baseline_entry *entries;
    size_t n_entries, capacity;
};

/* --- the file (baseline_file.c) ------------------------------------------- */

/* The options that set `path` and `updates`. */
extern const struct option_row baseline_rows[];

/* Reads the file, if `command` was given one. For an update, it may be missing,
 * and the command must not be one of several shards. Returns false after
 * printing why not. The caller always clears it. */
bool baseline_load(struct baseline *baseline, const char *command,
                   uint32_t n_shards);

/* Sorts and writes it. Returns false after printing why not. */
bool baseline_write(struct baseline *baseline);

/* Returns the entry with this identity, or else the first that it fits; or
 * NULL. */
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

/* Read and write the count of a topic. One that is not listed has 0. */
uint64_t baseline_runs_of(const struct baseline_runs *runs, const char *topic);
void baseline_set_runs(struct baseline_runs *runs, const char *topic,
                       uint64_t count);

void baseline_clear(struct baseline *baseline);

/* --- what it accepts (baseline.c) ----------------------------------------- */

/* Sets the standing of the finding of a single run, as far as that shows
 * without its function and rates. `earlier` has those of the runs so far.
 * During an update, each is known. It does nothing without a baseline, or if
 * --allow waives the finding. */
void baseline_consult(const struct baseline *baseline,
                      const struct findings *earlier, struct finding *finding);

/* Only sets its `broken_rules`, for a breach that does not fail the test. */
void baseline_note_rules(const struct baseline *baseline,
                         struct finding *finding);

/* Returns whether the rate in these strata has risen beyond chance. */
bool baseline_has_risen(const struct rates_stratum *strata, size_t count);

/* Replaces the counts of the topics that had runs, and adds the broken rules.
 * Each finding with a standing has to have an entry. */
void baseline_recount(struct baseline *baseline,
                      const struct findings *findings,
                      const struct topic_list *topics);

/* Decides each standing from all runs, and sorts the findings. With `is_whole`
 * they are not just a shard's, and it notes the entries that did not occur. */
void baseline_judge(const struct baseline *baseline, struct findings *findings,
                    const struct topic_list *topics, bool is_whole);

#endif
