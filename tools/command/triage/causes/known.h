/* What `test`, `sweep` and `merge` say of old and new causes: sentences, and
 * test cases. */
#ifndef TOOLS_CAUSES_KNOWN_H
#define TOOLS_CAUSES_KNOWN_H

#include <stdio.h>

#include "tools/command/report/junit.h"
#include "tools/command/triage/causes/baseline.h"

/* How much of its planned runs a command has. */
enum known_extent {
    KNOWN_OF_SHARD,      /* Other shards may have other causes. */
    KNOWN_OF_INCOMPLETE, /* It was cut short, so it updates nothing. */
    KNOWN_OF_ALL,
};

/* Updates the baseline if that was asked for, and adds its remarks to the
 * findings. `scenarios` are those of a test, and NULL for a sweep. Returns
 * false, after printing why, if the file cannot be written. */
bool known_apply(struct baseline *baseline, struct findings *findings,
                 const struct topic_list *topics,
                 const struct strvec *scenarios, enum known_extent extent);

/* Appends why a finding is not accepted, unless a baseline has nothing like it.
 */
void known_add_standing(struct sim_text *text, const struct finding *finding);

/* Prints that as a paragraph. */
void known_print_standing(const struct finding *finding, unsigned indent,
                          FILE *out);

/* Returns the remarks on old causes as a whole, to be freed. */
struct strvec known_notes(const struct findings *findings);

void known_print_notes(const struct findings *findings, FILE *out);

/* Returns "2 known causes ended 12% of the runs", or "" without such a cause.
 */
struct sim_phrase known_share(const struct findings *findings,
                              uint64_t known_runs, uint64_t runs);

/* Lets a test case link to the source of a finding, if that is known. */
void known_set_location(struct junit_case *one, const struct finding *finding);

/* Adds a case for a cause, under a name that stays from commit to commit. It is
 * skipped unless the cause fails. */
void known_add_case(struct junit_suite *suite, const struct finding *cause);

/* Prints the line that tells how to accept old causes, for a command that has
 * failed. */
void known_print_advice(FILE *out);

#endif
