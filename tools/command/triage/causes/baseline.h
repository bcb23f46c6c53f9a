/* A baseline is a file of known causes, which do not fail a test or a sweep.
 *
 * Each finding is matched by its identity. A new defect can still have the
 * identity of a known one, if that is ambiguous or the diagnosis blames the
 * wrong breach. So a baseline also holds what else was seen when it was made:
 * the rules that were broken, and how often each cause failed each check. */
#ifndef TOOLS_CAUSES_BASELINE_H
#define TOOLS_CAUSES_BASELINE_H

#include "tools/command/cli/options.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/failure/identity.h"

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
    struct stored_run run;
    /* Its identity has no way, input or callers, so it may name several causes.
     * The file calls that "format_1". */
    bool is_coarse;
    /* What its own run has shown in this build, if that has repeated. It is not
     * in the file. */
    struct identity present_identity;
};

struct baseline {
    const char *path; /* The value of --baseline, or NULL without one. */
    bool updates;     /* Whether --update-baseline was given. */

    bool has_only_first_breaches; /* Of each check, in each of its runs. */
    bool lacks_misses; /* `broken_rules` cannot have missed expectations. */
    char *schema;      /* The user's "$schema", or NULL. */
    struct baseline_runs runs; /* All runs of each topic's last update. */
    struct strvec broken_rules;
    /* Those of `broken_rules` that any run may break, in any place, because a
     * format before the fourth had no entry for a rule without harm. */
    struct strvec rules_by_name;
    /* Those that a test had at its last update, as "test/churn". It is empty if
     * only sweeps have updated the file. */
    struct strvec scenarios;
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

/* Returns the entry with this identity, but no coarse one; or NULL. */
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

/* Adds runs of a topic to the check's count, up to all runs of that topic. */
void baseline_add_hits(const struct baseline *baseline,
                       struct baseline_check *check, const char *topic,
                       uint64_t hits);

/* Adds the note, the checks and the counts of `old` to `heir`. */
void baseline_inherit(const struct baseline *baseline,
                      struct baseline_entry *heir,
                      const struct baseline_entry *old);

void baseline_entry_free(struct baseline_entry *entry);

void baseline_clear(struct baseline *baseline);

/* --- what it accepts (baseline.c) ----------------------------------------- */

/* Returns whether a test leaves the scenario out, because it is newer than the
 * known causes. It would show them in other ways, and so fail a Raft that has
 * not changed. */
bool baseline_predates(const struct baseline *baseline, const char *scenario);

/* Returns whether its format cannot list this among its `broken_rules`. */
bool baseline_predates_rule(const struct baseline *baseline, const char *name);

/* Returns the entry's counts for the check that the finding fails, or NULL. */
const struct baseline_check *
baseline_find_check(const struct baseline_entry *entry,
                    const struct finding *finding);

/* Returns whether the check is more than a harmless breach, a missed
 * expectation or a risk. */
bool baseline_check_ends_runs(const struct baseline_entry *entry,
                              const struct baseline_check *check);

/* Returns whether it is coarse, and has runs that no update has counted anew.
 */
bool baseline_entry_is_outdated(const struct baseline_entry *entry);

/* Returns whether any entry is. That may blame another step than today's
 * diagnosis does, so a failure that no entry names may still be old. */
bool baseline_is_outdated(const struct baseline *baseline);

/* Returns whether some of its runs were counted only under the first breach of
 * each check, so that a test must not look for the later ones. */
bool baseline_lacks_later_breaches(const struct baseline *baseline);

/* Returns whether the entry is about the finding's cause, whatever its check.
 */
bool baseline_covers(const struct baseline_entry *entry,
                     const struct finding *finding);

/* Returns the identity of the entry whose own run now has the finding's cause,
 * or else an empty one. */
struct identity baseline_former_identity(const struct baseline *baseline,
                                         const struct finding *finding);

/* Returns STANDING_KNOWN, STANDING_UNCONFIRMED, STANDING_NEW or
 * STANDING_NEW_HARM. */
enum finding_standing baseline_standing(const struct baseline *baseline,
                                        const struct finding *finding);

/* Sets the `rates` of a known finding, and returns its standing by them. */
enum finding_standing baseline_judge_rate(const struct baseline *baseline,
                                          const struct findings *findings,
                                          const struct topic_list *topics,
                                          struct finding *finding);

/* Notes in the findings what explains the verdict, and does not change it. With
 * `is_whole` they are not just a shard's, so it also notes the entries that are
 * gone. */
void baseline_remark(const struct baseline *baseline, struct findings *findings,
                     const struct topic_list *topics, bool is_whole);

/* --- its update (baseline_update.c) --------------------------------------- */

/* Reads the file again, adds the findings and writes it, under a lock. A new
 * entry gets its example's `repro_command`. `scenarios` are those of a test,
 * and NULL for a sweep. Returns false after printing why not. */
bool baseline_update(struct baseline *baseline, const struct findings *findings,
                     const struct topic_list *topics,
                     const struct strvec *scenarios);

#endif
