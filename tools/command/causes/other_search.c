/* Looks for the causes of findings in the other build, if their own runs go
 * differently there. That build first makes all the same runs, which also gives
 * its rates. It then gets further seeds of the scenario of each finding that it
 * has not shown yet. All limits count runs. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"
#include "tools/command/causes/other_build.h"
#include "tools/command/causes/reference.h"
#include "tools/command/diagnosis/diagnosis.h"
#include "tools/command/failure/failed_run.h"
#include "tools/command/failure/failure.h"
#include "tools/command/failure/identity.h"
#include "tools/command/jobs/driver.h"
#include "tools/command/program/program.h"

/* The further seeds for one finding. A run of a program takes much longer. */
#define SEEDS 500u
#define SEEDS_OF_PROGRAM 100u

/* Once a failure is known to be new, the verdict no longer depends on the
 * others. They then get only this part of the seeds. */
#define DIVISOR_AFTER_NEW 10u

#define BATCH_SIZE 5u /* Seeds for one worker with an adapter. */

struct search;

struct search_examiner {
    struct examiner base;
    const struct search *search;
};

struct search {
    struct plan plan;
    struct search_examiner examiner;
    const struct reference *reference;
    const struct tracer *tracer;
    struct findings *findings;
    const struct topic_list *topics;
    const struct finding
        *goal; /* Whose scenario runs; NULL for the same runs. */
};

/* --- what counts as the same cause ---------------------------------------- */

static bool needs_search(const struct finding *finding)
{
    const struct examined *examined = &finding->example.run.examined;
    return finding->may_be_old && examined->is_done &&
           examined->comparison == COMPARISON_DIFFERENT;
}

/* An attack times its faults by a breach of its own build. If the other build
 * lacks that very breach, it only has to break the rule in the same way. */
static bool needs_only_breach(const struct search *search,
                              const struct finding *finding)
{
    return !search->topics->items[finding->example.topic].has_rate &&
           identity_has(&finding->identity, IDENTITY_RULE) &&
           !finding->example.run.examined.is_breach_shared;
}

/* Returns whether the other build's failure is worth tracing for the finding.
 */
static bool may_show(const struct search *search,
                     const struct failed_run *failure,
                     const struct finding *finding)
{
    if (!needs_search(finding) || finding->other.is_found) {
        return false;
    }
    if (identity_signature(failure) == finding->other.signature) {
        return true;
    }
    const struct identity identity = identity_of(failure);
    return needs_only_breach(search, finding) &&
           strcmp(identity.parts[IDENTITY_RULE],
                  finding->identity.parts[IDENTITY_RULE]) == 0;
}

static bool wants_trace(const struct examiner *self,
                        const struct failed_run *failure)
{
    const struct search *search =
        ((const struct search_examiner *)self)->search;
    for (size_t i = 0; i < search->findings->count; i++) {
        if (may_show(search, failure, &search->findings->items[i])) {
            return true;
        }
    }
    return false;
}

/* Returns whether both builds name one source file, which can be right for only
 * one of them. */
static bool shares_source(const struct failed_run *failure,
                          const struct finding *finding)
{
    struct diagnosis diagnosis = failed_run_diagnosis(failure);
    const struct diagnosis_location *there =
        diagnosis_first_location(&diagnosis);
    const struct diagnosis_location *here =
        diagnosis_first_location(&finding->example.diagnosis);
    bool shares = there != NULL && here != NULL &&
                  strcmp(there->frames->file, here->frames->file) == 0;
    diagnosis_clear(&diagnosis);
    return shares;
}

static void match(const struct failed_run *failure, struct finding *finding)
{
    struct identity here = identity_of(&finding->example.run);
    struct identity there = identity_of(failure);
    if (!identity_has(&there, IDENTITY_STATEMENT) ||
        shares_source(failure, finding)) {
        here.parts[IDENTITY_STATEMENT][0] = '\0';
        there.parts[IDENTITY_STATEMENT][0] = '\0';
    }
    finding->other.is_found = identity_compare(&here, &there) == 0;
    if (identity_is_alike(&here, &there)) {
        finding->nearest = there;
    }
}

static bool has_rules_of(const struct other_build *other,
                         const struct finding *finding)
{
    for (size_t i = 0; i < finding->broken_rules.count; i++) {
        if (!strvec_has(&other->broken_rules, finding->broken_rules.items[i])) {
            return false;
        }
    }
    return true;
}

static bool is_explained(const struct search *search,
                         const struct finding *finding)
{
    return finding->other.is_found &&
           has_rules_of(&search->findings->other, finding);
}

/* --- the other build's runs ----------------------------------------------- */

/* Returns whether this build's run got to its end without such a failure. */
static bool is_only_there(const struct logged_runs *runs, uint64_t seed,
                          uint64_t signature)
{
    size_t at;
    SIM_BISECT(at, 0, runs->n_failures, runs->failures[at].seed < seed);
    for (; at < runs->n_failures && runs->failures[at].seed == seed; at++) {
        if (runs->failures[at].ends_run ||
            runs->failures[at].signature == signature) {
            return false;
        }
    }
    return true;
}

static void take_failure(struct search *search, size_t item,
                         const struct failed_run *failure)
{
    struct other_build *other = &search->findings->other;
    /* Some further seed is bound to miss a deadline. That does not excuse a
     * miss which came before the goal's violation. */
    bool counts_misses =
        search->goal == NULL || search->goal->id.type == FAILURE_EXPECTATION;
    struct strvec rules = failed_run_breaches(failure);
    for (size_t i = 0; i < rules.count; i++) {
        if ((counts_misses || !failure_is_own_miss(rules.items[i])) &&
            !strvec_has(&other->broken_rules, rules.items[i])) {
            strvec_add(&other->broken_rules, "%s", rules.items[i]);
            strvec_sort(&other->broken_rules);
        }
    }
    strvec_free(&rules);

    for (size_t i = 0; i < search->findings->count; i++) {
        struct finding *finding = &search->findings->items[i];
        if (failure->examined.is_done && may_show(search, failure, finding)) {
            match(failure, finding);
        }
    }

    uint64_t signature = identity_signature(failure);
    if (search->goal == NULL && is_only_there(&search->reference->log[item],
                                              failure->seed, signature)) {
        other_build_count(other, signature, 1);
    }
}

static void take_batch(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    struct search *search = (struct search *)self;
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        const struct outcome *outcome = &batch->outcomes[i];
        const struct failed_run *failure;
        if (!examination_check_load(driver, outcome)) {
            return;
        }
        for (size_t k = 0; (failure = outcome_failure_at(outcome, k)) != NULL;
             k++) {
            take_failure(search, batch->item, failure);
        }
    }

    if (search->goal == NULL) {
        search->findings->other.runs += batch->n_outcomes;
    } else if (is_explained(search, search->goal)) {
        driver_stop(driver);
    }
}

static void show_progress(struct plan *self, struct driver *driver)
{
    (void)driver;
    const struct tracer *tracer = ((struct search *)self)->tracer;
    if (tracer->on_tick != NULL) {
        tracer->on_tick(tracer, "running the other build");
    }
}

/* Runs the items on the other build. Returns false if that was cut short. */
static bool run_items(struct search *search, struct plan_item *items,
                      size_t count, const struct finding *goal)
{
    for (size_t i = 0; i < count; i++) {
        struct plan_item *item = &items[i];
        reference_prepare(search->reference, item);
        item->examiner = &search->examiner.base;
        item->request.node = search->reference->examiner.against;
        item->request.lines = false;
        item->batch_size = program_is_type(item->type) ? 1 : BATCH_SIZE;
    }
    search->goal = goal;
    search->plan.items = items;
    search->plan.n_items = count;
    enum driver_end end = plan_run(&search->plan);
    return end == DRIVER_DONE || end == DRIVER_STOPPED;
}

static bool run_same_runs(struct search *search)
{
    const struct reference *reference = search->reference;
    struct plan_item *items =
        sim_calloc(reference->n_logged + 1, sizeof *items);
    for (size_t i = 0; i < reference->n_logged; i++) {
        items[i] = reference->log[i].item;
    }
    search->findings->other.runs = 0;
    search->findings->other.n_tallies = 0;
    bool good = run_items(search, items, reference->n_logged, NULL);
    free(items);
    return good;
}

/* The scenario keeps the cluster and the faults that the finding's seed has
 * drawn, because they are known to suit its cause. */
static bool run_scenario_of(struct search *search,
                            const struct finding *finding, struct seeds seeds)
{
    char *text = tracer_scenario_of(search->tracer, &finding->example,
                                    (struct sim_continuation){0});
    if (text == NULL) {
        return false;
    }
    struct plan_item item = tracer_item_of_text(search->tracer, text, seeds);
    item.request.double_check = finding->id.type == FAILURE_NOT_REPEATABLE;
    free(text);
    return item.path != NULL && run_items(search, &item, 1, finding);
}

/* --- all findings --------------------------------------------------------- */

static bool run_further_seeds(struct search *search)
{
    struct findings *findings = search->findings;
    uint64_t n_seeds =
        program_is_type(search->tracer->type) ? SEEDS_OF_PROGRAM : SEEDS;
    bool has_new = false;
    for (size_t i = 0; i < findings->count; i++) {
        has_new |= findings->items[i].may_be_old &&
                   findings->items[i].example.run.examined.comparison ==
                       COMPARISON_CAUSED;
    }

    for (size_t i = 0; i < findings->count; i++) {
        struct finding *finding = &findings->items[i];
        const struct seeds seeds = {1, has_new ? n_seeds / DIVISOR_AFTER_NEW
                                               : n_seeds};
        if (!needs_search(finding)) {
            continue;
        }
        if (!is_explained(search, finding) &&
            !run_scenario_of(search, finding, seeds)) {
            return false;
        }
        finding->other.is_searched = true;
        /* Another shard may still show the cause. */
        has_new |=
            !is_explained(search, finding) && !search->reference->is_shard;
    }
    return true;
}

/* A rule that is broken without harm gets a warning if it is new. The finding's
 * own run usually settles that. */
static bool run_deviations(struct search *search)
{
    const struct findings *findings = search->findings;
    bool good = true;
    for (size_t i = 0; i < findings->count && good; i++) {
        const struct finding *finding = &findings->items[i];
        uint64_t seed = finding->example.run.seed;
        if (!finding->may_be_old && !has_rules_of(&findings->other, finding)) {
            good = run_scenario_of(search, finding, (struct seeds){seed, seed});
            good = good && (has_rules_of(&findings->other, finding) ||
                            findings->other.runs > 0 || run_same_runs(search));
        }
    }
    return good;
}

bool reference__search_other(const struct reference *reference,
                             const struct tracer *tracer,
                             struct findings *findings,
                             const struct topic_list *topics)
{
    struct search search = {tracer_plan(tracer),
                            {{.wants = wants_trace}, &search},
                            reference,
                            tracer,
                            findings,
                            topics,
                            .goal = NULL};
    search.plan.take = take_batch;
    search.plan.on_tick = show_progress;

    bool runs_differ = false;
    for (size_t i = 0; i < findings->count; i++) {
        runs_differ |= needs_search(&findings->items[i]);
    }
    return (!runs_differ ||
            (run_same_runs(&search) && run_further_seeds(&search))) &&
           run_deviations(&search);
}
