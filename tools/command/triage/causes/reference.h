/* The reference tells old failures from new ones while a test or a sweep runs.
 * It is a baseline or another build. This module makes the runs that gather the
 * evidence, and decision.h judges it. */
#ifndef TOOLS_CAUSES_REFERENCE_H
#define TOOLS_CAUSES_REFERENCE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tools/command/cli/options.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/triage/causes/baseline.h"
#include "tools/command/triage/causes/decision.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/tracer.h"
#include "tools/command/workers/jobs/examination.h"
#include "tools/command/workers/jobs/outcome.h"
#include "tools/command/workers/jobs/plan.h"

/* All zero means that there is none. */
struct reference {
    struct examiner examiner; /* It has the value of --against. */
    struct baseline baseline;
    const struct strvec *allow; /* The values of --allow. */
    bool is_shard;
    bool has_checked_files;     /* Which files the other build loads. */
    struct plan_item first_run; /* For that check; it owns its path. */
};

/* The option --against. A command also has baseline_rows for `baseline`. */
extern const struct option_row reference_rows[];

/* Checks those options, and reads the baseline. Set `allow` first.
 * Returns false after printing what is wrong. */
bool reference_open(struct reference *reference, const char *command,
                    uint32_t n_shards);

bool reference_is_given(const struct reference *reference);

/* Call it before the search. It repeats the run that each entry of a baseline
 * has, to learn of renamed functions and of causes that were blamed wrongly.
 * Returns false after printing an error. */
bool reference_begin(struct reference *reference, const struct tracer *tracer,
                     struct findings *findings);

/* Lets the item's runs go on after a breach, and has their failures examined.
 */
void reference_prepare(const struct reference *reference,
                       struct plan_item *item);

/* Notes a run of the item, which must not be an attack. */
void reference_note_run(struct reference *reference, struct findings *findings,
                        const struct plan_item *item,
                        const struct outcome *outcome);

/* Returns the failure of a run at `*at` or later, and moves past it; NULL after
 * the last. It skips those that may only follow from `failing`, unless that is
 * NULL. A shard keeps them too, for an update by `merge`. */
const struct failed_run *
reference_next_failure(const struct reference *reference,
                       const struct outcome *outcome,
                       const struct failed_run *failing, size_t *at);

/* Returns the criteria for a search that is still under way. */
struct criteria reference_criteria(const struct reference *reference);

/* Judges the finding of a single run, before it is added to `findings`. */
void reference_judge(const struct reference *reference,
                     const struct findings *findings, struct finding *finding,
                     bool is_attack);

/* Call it after the search. It sorts the findings, and looks for them in the
 * other build, or gives them what an entry of a baseline needs. It may be
 * called again after more runs. Returns DRIVER_DONE, unless it was interrupted
 * or has printed an error. */
enum driver_end reference_finish(struct reference *reference,
                                 const struct tracer *tracer,
                                 struct findings *findings,
                                 const struct topic_list *topics);

void reference_clear(struct reference *reference);

#endif
