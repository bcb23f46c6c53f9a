/* Looks for the causes of findings in the other build, if their own runs go
 * differently there. That build first makes all the same runs, which also gives
 * its rates. For a cause that it has not shown yet, it then gets further seeds
 * of the finding's scenario, and at last a wider search.
 *
 * The wider search is the same in each shard, and has the runs of all of them.
 * So the shards together know all that a single search would. All limits count
 * runs. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/causes/decision.h"
#include "tools/command/causes/other_build.h"
#include "tools/command/causes/own_rate.h"
#include "tools/command/causes/reference.h"
#include "tools/command/causes/stall_kind.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/diagnosis/diagnosis.h"
#include "tools/command/failure/failed_run.h"
#include "tools/command/failure/failure.h"
#include "tools/command/failure/identity.h"
#include "tools/command/jobs/driver.h"
#include "tools/command/jobs/progress.h"
#include "tools/command/program/program.h"

/* The further seeds for one finding, and the fewest runs of the wider search. A
 * run of a program takes much longer. */
#define FURTHER_RUNS 500u
#define FURTHER_RUNS_OF_PROGRAM 100u

enum part { SAME_RUNS, OWN_SCENARIO, OWN_RULE, WIDER_SEARCH };

struct search;

struct search_examiner {
    struct examiner base;
    const struct search *search;
};

struct search {
    struct plan plan;
    struct search_examiner examiner;
    struct reference *reference;
    const struct tracer *tracer;
    struct findings *findings;
    const struct topic_list *topics;
    bool has_searched_widely;
    struct progress progress;
    struct progress_bar clock; /* It is never drawn. */

    /* These describe the plan that is under way. */
    enum part part;
    const struct finding *goal; /* It ends once this is explained; or NULL. */
    size_t *logged; /* For SAME_RUNS, each item's index in the log. */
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
 * One finding's scenario does not count for another, because shards may have
 * the two apart. */
static bool may_show(const struct search *search,
                     const struct failed_run *failure,
                     const struct finding *finding)
{
    if (!needs_search(finding) ||
        (search->part == OWN_SCENARIO && finding != search->goal) ||
        decision_has_old_cause(search->findings, finding)) {
        return false;
    }
    if (search->part == OWN_RULE) {
        return finding == search->goal &&
               strcmp(failure->id.rule, finding->id.rule) == 0;
    }
    if (identity_signature(failure) == finding->other.signature ||
        failed_run_shares_misses(&finding->example.run, failure)) {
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

static void match(const struct search *search, const struct failed_run *failure,
                  struct finding *finding)
{
    struct identity here = identity_of(&finding->example.run);
    struct identity there = identity_of(failure);
    if (!identity_has(&there, IDENTITY_STATEMENT) ||
        shares_source(failure, finding)) {
        here.parts[IDENTITY_STATEMENT][0] = '\0';
        there.parts[IDENTITY_STATEMENT][0] = '\0';
    }
    if (search->part == OWN_RULE) { /* has_rules_of() compares the misses. */
        here.parts[IDENTITY_CHECK][0] = '\0';
        there.parts[IDENTITY_CHECK][0] = '\0';
    }
    finding->other.is_found =
        identity_compare(&here, &there) == 0 ||
        failed_run_shares_misses(&finding->example.run, failure);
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
    return decision_has_old_cause(search->findings, finding) &&
           has_rules_of(&search->findings->other, finding);
}

/* --- the other build's runs ----------------------------------------------- */

static void note_failure(struct other_build *other,
                         const struct failed_run *failure, bool counts_misses)
{
    stall_kind_note(other, failure);
    struct strvec rules = failed_run_breaches(failure);
    for (size_t i = 0; i < rules.count; i++) {
        if ((counts_misses || !failure_is_own_miss(rules.items[i])) &&
            !strvec_has(&other->broken_rules, rules.items[i])) {
            strvec_add(&other->broken_rules, "%s", rules.items[i]);
            strvec_sort(&other->broken_rules);
        }
    }
    strvec_free(&rules);
}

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

static void count_only_there(const struct reference *reference,
                             const struct failed_run *failure,
                             uint64_t signature, struct other_build *other)
{
    struct finding finding = finding_of_run(failure, "", 0, 1);
    /* This build may miss the same expectations together with others. */
    bool can_be_fixed = failure->id.type != FAILURE_EXPECTATION &&
                        finding.result != TEST_DEVIATES &&
                        !failure_is_allowed(&failure->id, reference->allow);
    other_build_count(other, signature, 1,
                      can_be_fixed ? finding_title(&finding) : NULL);
    finding_free(&finding);
}

void reference__take_same_run(const struct reference *reference,
                              const struct logged_runs *runs,
                              const struct outcome *outcome,
                              struct other_build *other)
{
    const struct failed_run *failure;
    other->runs++;
    for (size_t i = 0; (failure = outcome_failure_at(outcome, i)) != NULL;
         i++) {
        note_failure(other, failure, true);
        const struct signatures all = identity_all_signatures(failure);
        for (size_t k = 0; k < all.count; k++) {
            if (is_only_there(runs, outcome->seed, all.items[k])) {
                count_only_there(reference, failure, all.items[k], other);
            }
        }
    }
}

static void take_failure(struct search *search,
                         const struct failed_run *failure)
{
    /* Some further seed of the goal's scenario is bound to miss a deadline.
     * That does not excuse a miss which came before the goal's violation. */
    if (search->part != OWN_RULE) {
        note_failure(&search->findings->other, failure,
                     search->part != OWN_SCENARIO ||
                         search->goal->id.type == FAILURE_EXPECTATION);
    }
    for (size_t i = 0; i < search->findings->count; i++) {
        struct finding *finding = &search->findings->items[i];
        if (failure->examined.is_done && may_show(search, failure, finding)) {
            match(search, failure, finding);
        }
    }
}

static void take_batch(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    struct search *search = (struct search *)self;
    struct other_build *other = &search->findings->other;
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        const struct outcome *outcome = &batch->outcomes[i];
        const struct failed_run *failure;
        if (!examination_check_load(driver, outcome)) {
            return;
        }
        for (size_t k = 0; (failure = outcome_failure_at(outcome, k)) != NULL;
             k++) {
            take_failure(search, failure);
        }
        if (search->part == SAME_RUNS) {
            reference__take_same_run(
                search->reference,
                &search->reference->log[search->logged[batch->item]], outcome,
                other);
        } else {
            other->further_runs++;
        }
        search->progress.n_done++;
        search->progress.n_failed += outcome_ends_early(outcome);
    }
    if (search->goal != NULL && is_explained(search, search->goal)) {
        driver_stop(driver);
    }
}

static void show_progress(struct plan *self, struct driver *driver)
{
    (void)driver;
    struct search *search = (struct search *)self;
    const struct tracer *tracer = search->tracer;
    if (!tracer->request->quiet) {
        progress_show_line(&search->progress, &search->clock);
    }
    if (tracer->on_tick != NULL) {
        tracer->on_tick(
            tracer, sim_phrase("the other build: %s",
                               sim_count(search->progress.n_done, "run").text)
                        .text);
    }
}

/* Runs the items on the other build. Returns false if that was cut short. */
static bool run_items(struct search *search, struct plan_item *items,
                      size_t count)
{
    for (size_t i = 0; i < count; i++) {
        struct plan_item *item = &items[i];
        reference_prepare(search->reference, item);
        item->examiner = &search->examiner.base;
        item->request.node = search->reference->examiner.against;
        item->request.allow = (struct strvec){0};
        item->request.lines = false;
        if (search->part != WIDER_SEARCH) {
            item->batch_size = tracer_batch_size(item->type);
        }
    }
    search->plan.items = items;
    search->plan.n_items = count;
    search->plan.is_item_by_item = search->part != WIDER_SEARCH;
    enum driver_end end = count > 0 ? plan_run(&search->plan) : DRIVER_DONE;
    return end == DRIVER_DONE || end == DRIVER_STOPPED;
}

/* Makes those of this build's runs that the other has not made yet. */
static bool run_same_runs(struct search *search)
{
    struct reference *reference = search->reference;
    struct plan_item *items =
        sim_calloc(reference->n_logged + 1, sizeof *items);
    size_t count = 0;
    search->logged = sim_calloc(reference->n_logged + 1, sizeof(size_t));
    for (size_t i = 0; i < reference->n_logged; i++) {
        if (!reference->log[i].is_repeated) {
            reference->log[i].is_repeated = true;
            search->logged[count] = i;
            items[count++] = reference->log[i].item;
        }
    }

    search->part = SAME_RUNS;
    search->goal = NULL;
    bool good = run_items(search, items, count);
    free(search->logged);
    free(items);
    return good;
}

static bool run_scenario_of(struct search *search,
                            const struct finding *finding, struct seeds seeds)
{
    struct plan_item item =
        tracer_item_of_example(search->tracer, &finding->example, seeds);
    item.request.double_check = finding->id.type == FAILURE_NOT_REPEATABLE;

    search->part = OWN_SCENARIO;
    search->goal = finding;
    return item.path != NULL && run_items(search, &item, 1);
}

/* A run is traced only to its first broken rule. If the other build breaks the
 * finding's rule too, but after another, only a run without that shows where.
 */
static bool run_rule_of(struct search *search, const struct finding *finding,
                        struct seeds seeds)
{
    if (finding->result != TEST_DEVIATES ||
        decision_has_old_cause(search->findings, finding) ||
        !has_rules_of(&search->findings->other, finding)) {
        return true;
    }
    struct plan_item item = tracer_item_until_rule(
        search->tracer, &finding->example, finding->id.rule, seeds);

    search->part = OWN_RULE;
    search->goal = finding;
    return item.path != NULL && run_items(search, &item, 1);
}

static bool run_wider_search(struct search *search, const struct finding *goal,
                             uint64_t least_runs)
{
    struct plan_items wider =
        search->tracer->wider_search(search->tracer, least_runs);
    search->part = WIDER_SEARCH;
    search->goal = goal;
    bool good = run_items(search, wider.items, wider.count);
    search->has_searched_widely = !is_explained(search, goal);
    for (size_t i = 0; i < wider.count; i++) {
        free((char *)wider.items[i].path);
    }
    free(wider.items);
    return good;
}

/* --- all findings --------------------------------------------------------- */

/* Accepts a stall whose kind is old, unless it is frequent in its scenario.
 * `rate` keeps the result, so that it is measured once. Returns false if that
 * was cut short. */
static bool weigh_stall(struct search *search, struct finding *finding,
                        uint64_t n_runs, enum own_rate *rate)
{
    /* An attack is rare with any other seed. If the breach that it aimed at is
     * blamed, the other build has to show that breach. */
    bool is_aimed = !search->topics->items[finding->example.topic].has_rate &&
                    identity_has(&finding->identity, IDENTITY_RULE);
    if (*rate != OWN_RATE_UNKNOWN || is_aimed ||
        decision_has_old_cause(search->findings, finding) ||
        !stall_kind_is_old(&search->findings->other, finding)) {
        return true;
    }
    *rate =
        own_rate_measure(search->reference, search->tracer, finding, n_runs);
    finding->other.is_rare_stall = *rate == OWN_RATE_RARE;
    return *rate != OWN_RATE_UNKNOWN;
}

/* Such a cause would fail even if the other build had it somewhere. A shard
 * cannot know that, because it has only a part of the rate. */
static bool has_risen(const struct search *search,
                      const struct finding *finding)
{
    return !search->reference->is_shard &&
           decision_has_risen(search->findings, search->topics, finding);
}

/* Returns whether the finding's identity may stand for an old defect and a new
 * one, and no rate has told yet. */
static bool lacks_own_rate(const struct search *search,
                           const struct finding *finding)
{
    return finding->other.own.seeds == 0 && finding->other.runs_only_here > 0 &&
           search->topics->items[finding->example.topic].has_rate &&
           identity_is_ambiguous(&finding->identity) &&
           !failure_is_hang(&finding->id) && !has_risen(search, finding) &&
           decision_may_have_risen(search->findings, search->topics, finding);
}

static bool search_for(struct search *search, struct finding *finding)
{
    uint64_t n_runs = program_is_type(search->tracer->type)
                          ? FURTHER_RUNS_OF_PROGRAM
                          : FURTHER_RUNS;
    /* This takes few runs, and can make the search needless. */
    bool good = !lacks_own_rate(search, finding) ||
                own_rate_compare(search->reference, search->tracer, finding);
    bool is_open =
        !is_explained(search, finding) && !has_risen(search, finding);
    enum own_rate rate = OWN_RATE_UNKNOWN;
    if (good && is_open) {
        good = run_scenario_of(search, finding, (struct seeds){1, n_runs}) &&
               weigh_stall(search, finding, n_runs, &rate);
    }

    uint64_t seed = finding->example.run.seed;
    good = good && run_rule_of(search, finding, (struct seeds){seed, seed}) &&
           run_rule_of(search, finding, (struct seeds){1, n_runs});

    if (good && is_open && !is_explained(search, finding) &&
        !search->has_searched_widely) {
        good = run_wider_search(search, finding, n_runs) &&
               weigh_stall(search, finding, n_runs, &rate);
    }
    finding->other.is_searched = good;
    return good;
}

/* Returns the open finding with the most runs, which is the likeliest to be the
 * commit's own; or NULL. */
static struct finding *next_open(const struct search *search)
{
    struct finding *next = NULL;
    for (size_t i = 0; i < search->findings->count; i++) {
        struct finding *finding = &search->findings->items[i];
        if (needs_search(finding) && !finding->other.is_searched &&
            (next == NULL || finding_runs(finding) > finding_runs(next))) {
            next = finding;
        }
    }
    return next;
}

/* Searches until a finding is new and fails. The others then cannot change the
 * verdict, unless another shard shows that one to be old. */
static bool search_open_findings(struct search *search)
{
    /* The runs since an earlier pause may have raised a doubt. */
    for (size_t i = 0; i < search->findings->count; i++) {
        struct finding *finding = &search->findings->items[i];
        finding->other.is_searched &= !lacks_own_rate(search, finding);
    }
    for (struct finding *finding; (finding = next_open(search)) != NULL;) {
        if (!search_for(search, finding)) {
            return false;
        }
        if ((!is_explained(search, finding) || has_risen(search, finding)) &&
            finding->result != TEST_UNDECIDED && !search->reference->is_shard) {
            break;
        }
    }
    for (size_t i = 0; i < search->findings->count; i++) {
        struct finding *finding = &search->findings->items[i];
        finding->other.is_searched |= needs_search(finding) &&
                                      is_explained(search, finding) &&
                                      !lacks_own_rate(search, finding);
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
        if (!finding->may_be_old && !finding->is_witness &&
            !has_rules_of(&findings->other, finding)) {
            good = run_scenario_of(search, finding, (struct seeds){seed, seed});
            good = good && (has_rules_of(&findings->other, finding) ||
                            run_same_runs(search));
        }
    }
    return good;
}

bool reference__search_other(struct reference *reference,
                             const struct tracer *tracer,
                             struct findings *findings,
                             const struct topic_list *topics)
{
    struct search search = {
        tracer_plan(tracer),
        {{.wants = wants_trace}, &search},
        reference,
        tracer,
        findings,
        topics,
        .progress = {.subject = "the other build", .has_lines = true}};
    search.plan.take = take_batch;
    search.plan.on_tick = show_progress;
    progress_bar_start(&search.clock);

    bool runs_differ = false;
    bool is_settled = false;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        runs_differ |= needs_search(finding);
        is_settled |=
            finding->may_be_old &&
            finding->example.run.examined.comparison == COMPARISON_CAUSED;
        /* That is from an earlier pause of the search. */
        is_settled |= finding->fails && finding->other.is_searched &&
                      !reference->is_shard;
    }
    if (runs_differ && !is_settled &&
        !(run_same_runs(&search) && search_open_findings(&search))) {
        return false;
    }
    return run_deviations(&search);
}
