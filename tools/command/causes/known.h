/* The baseline's part in `test`, `sweep` and `merge`: its update, its sentences
 * and its test cases. */
#ifndef TOOLS_CAUSES_KNOWN_H
#define TOOLS_CAUSES_KNOWN_H

#include <stdio.h>

#include "tools/command/causes/baseline.h"
#include "tools/command/report/junit.h"

/* How much of its planned runs a command has. */
enum known_extent {
    KNOWN_OF_SHARD,      /* Other shards may have other causes. */
    KNOWN_OF_INCOMPLETE, /* It was cut short, so it updates nothing. */
    KNOWN_OF_ALL,
};

/* Updates the baseline if that was asked for, and then judges the findings by
 * it. A new entry gets its example's `repro_command`. Returns false, after
 * printing why, if the file cannot be written. */
bool known_apply(struct baseline *baseline, struct findings *findings,
                 const struct topic_list *topics, enum known_extent extent);

/* Appends why the baseline does not simply accept a finding although it has its
 * cause. Appends nothing for any other finding. */
void known_add_standing(struct sim_text *text, const struct finding *finding);

/* Returns those sentences for all findings, and one for each entry that did not
 * occur; to be freed. */
struct strvec known_notes(const struct findings *findings);

void known_print_notes(const struct findings *findings, FILE *out);

/* Returns the number of known causes that have occurred. */
size_t known_count(const struct findings *findings);

/* Returns "ended 12% of the runs". */
struct sim_phrase known_share(uint64_t known_runs, uint64_t runs);

/* Lets a test case link to the source of a finding, if that is known. */
void known_set_location(struct junit_case *one, const struct finding *finding);

/* Adds a case for a cause, under a name that stays from commit to commit. It is
 * skipped if the cause is known, and fails otherwise. */
void known_add_case(struct junit_suite *suite, const struct finding *cause);

/* Prints the line that tells of baselines, for a command that has failed. */
void known_print_advice(FILE *out);

#endif
