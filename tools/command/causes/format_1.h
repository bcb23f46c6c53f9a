/* All rules for the entries that release 1.1.0 wrote into baselines.
 *
 * Such an entry has an identity with fewer parts. That release also blamed some
 * failures on a wrong step, so an entry may stand for another cause than it
 * names. It accepts that cause only if its `repeat` command shows it. Without
 * that evidence, the failure is neither accepted nor called new. */
#ifndef TOOLS_CAUSES_FORMAT_1_H
#define TOOLS_CAUSES_FORMAT_1_H

#include <stdbool.h>

#include "tools/command/causes/baseline.h"
#include "tools/command/causes/findings.h"
#include "tools/command/causes/tracer.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/jobs/examination.h"

/* Returns whether the entry, which has to be of format 1, names the finding's
 * cause. */
bool format_1_names(const struct baseline_entry *entry,
                    const struct finding *finding);

/* Returns whether the entry is of format 1, and that release may have counted
 * the finding under it although it names another cause. */
bool format_1_may_mean(const struct baseline_entry *entry,
                       const struct finding *finding);

/* Returns whether it may, and its `repeat` command has shown that cause. */
bool format_1_has_shown(const struct baseline_entry *entry,
                        const struct finding *finding);

/* Returns whether the entry is of format 1, and accepts its cause whichever
 * check that fails. */
bool format_1_has_any_check(const struct baseline_entry *entry);

/* Returns whether the entry is of format 1, and its rate has counted the
 * finding's runs, even if another function is guilty of them. */
bool format_1_shares_rate(const struct baseline_entry *entry,
                          const struct finding *finding);

/* Returns whether the entry is of format 1, and has runs that no update has
 * counted anew. */
bool format_1_has_runs(const struct baseline_entry *entry);

/* Returns whether the baseline may lack the later breaches in some runs, of
 * which format 1 has only the first for each check. */
bool format_1_lacks_later_breaches(const struct baseline *baseline);

/* Returns whether the file was written before the rule existed. */
bool format_1_predates_rule(const struct baseline *baseline, const char *name);

/* Adds the scenarios that a test with a file of format 1 runs. */
void format_1_add_scenarios(struct strvec *scenarios);

/* Makes the `repeat` run of each entry of format 1 with the Raft under test,
 * and sets the entry's `present_identity` if that shows another cause than it
 * names. A command that cannot be made shows nothing, and is not an error. */
void format_1_repeat_entries(struct baseline *baseline,
                             const struct tracer *tracer,
                             const struct examiner *examiner);

#endif
