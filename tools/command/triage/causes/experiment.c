#include "tools/command/triage/causes/experiment.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/program/program.h"
#include "tools/command/search/compose/episodes.h"
#include "tools/command/triage/causes/decision.h"
#include "tools/command/triage/causes/other_build.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/identity.h"
#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/jobs/examination.h"
#include "tools/command/workers/jobs/outcome.h"
#include "tools/command/workers/jobs/plan.h"
#include "tools/command/workers/jobs/progress.h"

/* The runs that have raised a suspicion must not also confirm it, so the seeds
 * begin after those that a search usually has. */
#define FIRST_SEED 1000000000u

#define SEEDS_PER_ROUND 20u
#define MAX_ROUNDS 10u

/* The most seeds of one scenario, and the fewest runs of the wider search. A
 * run of a program takes much longer. */
#define MAX_SEEDS 500u
#define MAX_SEEDS_OF_PROGRAM 100u

/* A new defect can have the identity of an old one, and show in other
 * scenarios. So the 1st, 4th, 16th and so on of a cause's runs that only this
 * build fails each get an experiment. The more runs the new defect fails, the
 * likelier it is that one of these is among them. */
#define SAMPLE_FACTOR 4u

struct seed_result {
    bool is_hit;     /* The run has the finding's failure. */
    bool ends_early; /* That or another failure has ended it. */
    uint64_t steps;
};

/* One build's runs of one round. */
struct round {
    struct seed_result seeds[SEEDS_PER_ROUND];
};

struct experiment;

struct place_finder {
    struct examiner base;
    const struct experiment *experiment;
};

struct experiment {
    struct plan plan;
    struct place_finder finder;
    const struct reference *reference;
    const struct tracer *tracer;
    struct findings *findings;
    const struct topic_list *topics;
    uint64_t max_seeds;
    bool has_searched_widely;
    struct progress progress;
    struct progress_bar clock; /* It is never drawn. */

    /* These describe the plan that is under way. */
    struct finding *finding;
    bool is_of_other_build;
    uint64_t step_seeds[EPISODE_MAX_NUMBER]; /* See all_steps(). */
    char *steps_path;                        /* Owned. */
    struct round *round; /* If it is NULL, the plan ends once that is shown. */
};

uint64_t experiment_sample(const struct findings *findings,
                           const struct finding *finding)
{
    /* Each run with a hang would take its whole time limit. */
    if (finding->other.runs_only_here == 0 || failure_is_hang(&finding->id)) {
        return 0;
    }
    uint64_t number = 1;
    for (size_t i = 0; i < findings->count; i++) {
        if (finding_is_same_cause(&findings->items[i], finding)) {
            number += findings->items[i].other.runs_only_here;
        }
    }
    uint64_t sample = 1;
    while (sample < number) {
        sample *= SAMPLE_FACTOR;
    }
    return sample == number ? number : 0;
}

/* --- what counts as the same failure -------------------------------------- */

static bool is_attack(const struct experiment *self,
                      const struct finding *finding)
{
    return !self->topics->items[finding->example.topic].has_rate;
}

/* All seeds of a single fault's scenario give the same run, and a harmless
 * change can renumber the steps. So that fault at each of the node's steps
 * takes the place of fresh seeds. */
static bool is_single_fault(const struct experiment *self,
                            const struct finding *finding)
{
    return self->topics->items[finding->example.topic].has_single_faults;
}

/* Returns the rule that is compared in place of the finding's check, or "". An
 * attack times its faults by a breach of its own build, so its harm says
 * nothing about the other. */
static const char *rule_of(const struct experiment *self,
                           const struct finding *finding)
{
    return is_attack(self, finding) ? finding->identity.parts[IDENTITY_RULE]
                                    : finding->id.rule;
}

/* Compares as much as is known without tracing the run. */
static bool is_alike(const struct experiment *self,
                     const struct failed_run *run,
                     const struct finding *finding)
{
    const char *rule = rule_of(self, finding);
    if (rule[0] == '\0') {
        return identity_signature(run) == finding->other.signature;
    }
    const struct identity identity = identity_of(run);
    return strcmp(identity.parts[IDENTITY_RULE], rule) == 0;
}

static bool has_alike(const struct experiment *self,
                      const struct outcome *outcome)
{
    const char *rule = rule_of(self, self->finding);
    const struct failed_run *run;
    for (size_t i = 0; (run = outcome_failure_at(outcome, i)) != NULL; i++) {
        if (rule[0] != '\0' ? failed_run_breaks(run, rule)
                            : is_alike(self, run, self->finding)) {
            return true;
        }
    }
    return false;
}

static bool is_compared(const struct finding *finding)
{
    const struct examined *examined = &finding->example.run.examined;
    return examined->is_done && examined->comparison == COMPARISON_DIFFERENT;
}

static bool is_shown(const struct experiment *self,
                     const struct finding *finding)
{
    return decision_evidence(self->findings, finding).is_found;
}

static bool may_show(const struct experiment *self,
                     const struct failed_run *run,
                     const struct finding *finding)
{
    return finding->may_be_old && is_compared(finding) &&
           is_alike(self, run, finding) && !is_shown(self, finding);
}

/* Returns whether both builds name one source file, which can be right for only
 * one of them. */
static bool shares_source(const struct failed_run *run,
                          const struct finding *finding)
{
    const struct diagnosis_location *there =
        diagnosis_first_location(&run->diagnosis);
    const struct diagnosis_location *here =
        diagnosis_first_location(&finding->example.run.diagnosis);
    return there != NULL && here != NULL &&
           strcmp(there->frames->file, here->frames->file) == 0;
}

static void compare_identities(const struct failed_run *run,
                               struct finding *finding)
{
    struct identity here = identity_of(&finding->example.run);
    struct identity there = identity_of(run);
    if (!identity_has(&there, IDENTITY_STATEMENT) ||
        shares_source(run, finding)) {
        here.parts[IDENTITY_STATEMENT][0] = '\0';
        there.parts[IDENTITY_STATEMENT][0] = '\0';
    }
    finding->other.is_found = identity_compare(&here, &there) == 0;
    if (identity_is_alike(&here, &there)) {
        finding->nearest = there;
    }
}

/* The identity of a stall names the exchange that repeats, which varies among
 * the runs of one defect. So the kind of a stall is enough, once it is known to
 * be rare. A stuck thread, or the breach that an attack aimed at, is evidence
 * of its own. */
static bool may_vary(const struct experiment *self,
                     const struct finding *finding)
{
    bool has_stuck_thread =
        identity_has(&finding->identity, IDENTITY_FUNCTION) &&
        !identity_has(&finding->identity, IDENTITY_RULE);
    return failure_is_stall(&finding->id) && !has_stuck_thread &&
           !is_single_fault(self, finding) && rule_of(self, finding)[0] == '\0';
}

static void accept_stall_of_old_kind(const struct experiment *self,
                                     struct finding *finding)
{
    if (!finding->other.is_found && may_vary(self, finding) &&
        other_build_has_stall(&self->findings->other, &finding->example.run)) {
        finding->other.is_found = finding->other.is_rare_stall = true;
    }
}

/* --- runs ----------------------------------------------------------------- */

static bool wants_place(const struct examiner *base,
                        const struct failed_run *run)
{
    const struct experiment *self =
        ((const struct place_finder *)base)->experiment;
    for (size_t i = 0; i < self->findings->count; i++) {
        if (may_show(self, run, &self->findings->items[i])) {
            return true;
        }
    }
    return false;
}

/* Each run of the other build is evidence on all findings. */
static void take_other_run(struct experiment *self,
                           const struct outcome *outcome)
{
    struct findings *findings = self->findings;
    const struct failed_run *run;
    findings->other.further_runs++;
    other_build_note(&findings->other, outcome);
    for (size_t i = 0; (run = outcome_failure_at(outcome, i)) != NULL; i++) {
        for (size_t k = 0; run->examined.is_done && k < findings->count; k++) {
            if (may_show(self, run, &findings->items[k])) {
                compare_identities(run, &findings->items[k]);
            }
        }
    }
    self->progress.n_done++;
    self->progress.n_failed += outcome_ends_early(outcome);
}

static void count_run(const struct experiment *self, uint64_t position,
                      const struct outcome *outcome)
{
    bool has_died = outcome_type(outcome) == FAILURE_DIED;
    self->round->seeds[position % SEEDS_PER_ROUND] = (struct seed_result){
        .is_hit = has_alike(self, outcome),
        .ends_early = outcome_ends_early(outcome),
        .steps = has_died ? outcome->death_step : outcome->steps};
}

static void take_batch(struct plan *plan, const struct plan_batch *batch,
                       struct driver *driver)
{
    struct experiment *self = (struct experiment *)plan;
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        const struct outcome *outcome = &batch->outcomes[i];
        if (self->is_of_other_build) {
            if (!examination_check_load(driver, outcome)) {
                return;
            }
            take_other_run(self, outcome);
        }
        if (self->round != NULL) {
            count_run(self, batch->seeds.first + i, outcome);
        }
    }
    if (self->round == NULL && self->finding->other.own.seeds > 0) {
        accept_stall_of_old_kind(self, self->finding);
    }
    if (self->round == NULL && is_shown(self, self->finding)) {
        driver_stop(driver);
    }
}

static void show_progress(struct plan *plan, struct driver *driver)
{
    (void)driver;
    struct experiment *self = (struct experiment *)plan;
    const struct tracer *tracer = self->tracer;
    if (!tracer->request->quiet) {
        progress_show_line(&self->progress, &self->clock);
    }
    if (tracer->on_tick != NULL) {
        tracer->on_tick(tracer,
                        sim_phrase("the other build: %s",
                                   sim_count(self->progress.n_done, "run").text)
                            .text);
    }
}

/* Returns false if the runs were cut short. */
static bool run_items(struct experiment *self, struct plan_item *items,
                      size_t count, bool is_of_other_build)
{
    for (size_t i = 0; i < count; i++) {
        struct plan_item *item = &items[i];
        reference_prepare(self->reference, item);
        item->examiner = is_of_other_build ? &self->finder.base : NULL;
        /* A waived failure must not look like a correct run. */
        item->request.allow = (struct strvec){0};
        item->request.lines = false;
        if (is_of_other_build) {
            item->request.node = self->reference->examiner.against;
        }
    }
    self->is_of_other_build = is_of_other_build;
    self->plan.items = items;
    self->plan.n_items = count;
    self->plan.is_item_by_item = count == 1;
    enum driver_end end = count > 0 ? plan_run(&self->plan) : DRIVER_DONE;
    return end == DRIVER_DONE || end == DRIVER_STOPPED;
}

/* The runs of a finding's own scenario. For a single fault, the numbers are
 * positions in the item's `seed_list`. */
struct own_scenario {
    struct plan_item item; /* Its path is NULL after an error. */
    struct seeds seeds;    /* All that the experiment may use. */
    uint64_t failed_seed;
};

static struct own_scenario all_steps(struct experiment *self)
{
    const struct finding_example *example = &self->finding->example;
    struct single_fault single = episodes_fault_of(example->run.seed);
    struct own_scenario own = {self->tracer->item_of(self->tracer, example),
                               {1, EPISODE_MAX_NUMBER},
                               single.number};
    for (single.number = 1; single.number <= EPISODE_MAX_NUMBER;
         single.number++) {
        self->step_seeds[single.number - 1] = episodes_seed_of(single);
    }
    free(self->steps_path);
    self->steps_path = (char *)own.item.path;
    own.item.request.seeds.given = true;
    own.item.seed_list = self->step_seeds;
    own.item.batch_size = 1;
    return own;
}

static struct own_scenario own_scenario(struct experiment *self)
{
    const struct finding *finding = self->finding;
    if (is_single_fault(self, finding)) {
        return all_steps(self);
    }
    struct plan_item item = tracer_item_of_example(
        self->tracer, &finding->example, (struct seeds){0, 0});
    item.request.double_check = finding->id.type == FAILURE_NOT_REPEATABLE;
    item.batch_size = tracer_batch_size(self->tracer->type);
    return (struct own_scenario){item,
                                 {FIRST_SEED, FIRST_SEED + self->max_seeds - 1},
                                 finding->example.run.seed};
}

static bool run_seeds(struct experiment *self, struct plan_item item,
                      struct seeds seeds, bool is_of_other_build,
                      struct round *round)
{
    item.request.seeds.range = seeds;
    self->round = round;
    bool good =
        item.path != NULL && run_items(self, &item, 1, is_of_other_build);
    self->round = NULL;
    return good;
}

/* --- both builds on the same seeds ---------------------------------------- */

/* Returns whether `run` had as much of a chance to fail as `rival`, and did
 * not. An old defect may end every run. To count none of those would hide a new
 * failure that comes sooner. To count all of them would accuse a build only for
 * getting further. */
static bool escapes(const struct seed_result *run,
                    const struct seed_result *rival)
{
    return !run->is_hit && (!run->ends_early ||
                            (rival->steps > 0 && run->steps >= rival->steps));
}

static bool is_clearly_more_frequent(const struct paired_runs *pairs)
{
    return pairs->here >= EXPERIMENT_MIN_FACTOR * pairs->there &&
           paired_runs_show_rise(pairs);
}

/* Returns whether a rise is certain, and so far below the factor that further
 * seeds would not reach it. */
static bool is_small_rise(const struct paired_runs *pairs)
{
    return pairs->here < EXPERIMENT_MIN_FACTOR / 2 * pairs->there &&
           paired_runs_show_rise(pairs);
}

static void add_seed(struct finding_in_other *other,
                     const struct seed_result *here,
                     const struct seed_result *there)
{
    other->own.seeds++;
    other->own.here += here->is_hit;
    other->own.there += there->is_hit;
    other->own.only_here += here->is_hit && escapes(there, here);
    other->own.only_there += there->is_hit && escapes(here, there);
}

static bool needs_round(const struct experiment *self)
{
    const struct finding *finding = self->finding;
    const struct paired_runs *pairs = &finding->other.own;
    uint64_t rounds = pairs->seeds / SEEDS_PER_ROUND;
    bool is_old = is_shown(self, finding);
    if (finding->other.has_risen || failure_is_hang(&finding->id) ||
        (is_old && (finding->other.sample == 0 || is_small_rise(pairs)))) {
        return false;
    }
    if (!is_old && may_vary(self, finding)) {
        return pairs->seeds < self->max_seeds;
    }
    /* A lead of less than one run in each round would not decide in time. One
     * round without any failure can still be chance. */
    return rounds < MAX_ROUNDS &&
           (pairs->only_here >= 2 * pairs->only_there + rounds ||
            (rounds == 1 && pairs->here + pairs->there == 0));
}

/* Returns false if it was cut short. */
static bool compare_rates(struct experiment *self, struct finding *finding)
{
    self->finding = finding;
    const struct own_scenario own = own_scenario(self);
    const struct plan_item item = own.item;
    uint64_t seed = own.failed_seed;
    /* The other build usually breaks an old rule in the very same run. */
    if (rule_of(self, finding)[0] != '\0' && !is_shown(self, finding) &&
        !run_seeds(self, item, (struct seeds){seed, seed}, true, NULL)) {
        return false;
    }

    while (needs_round(self)) {
        uint64_t first = own.seeds.first + finding->other.own.seeds;
        const struct seeds seeds = {first, first + SEEDS_PER_ROUND - 1};
        if (item.seed_list != NULL && seeds.last > own.seeds.last) {
            break;
        }
        struct round here = {0};
        struct round there = {0};
        if (!run_seeds(self, item, seeds, false, &here) ||
            !run_seeds(self, item, seeds, true, &there)) {
            return false;
        }
        for (size_t i = 0; i < SEEDS_PER_ROUND; i++) {
            add_seed(&finding->other, &here.seeds[i], &there.seeds[i]);
        }
        finding->other.has_risen =
            is_clearly_more_frequent(&finding->other.own);
    }
    if (!finding->other.has_risen) {
        accept_stall_of_old_kind(self, finding);
    }
    return true;
}

/* --- a failure that is rare ----------------------------------------------- */

/* That search is the same in each shard, and has the runs of all of them. */
static bool search_widely(struct experiment *self)
{
    struct plan_items wider =
        self->tracer->wider_search(self->tracer, self->max_seeds);
    bool good = run_items(self, wider.items, wider.count, true);
    self->has_searched_widely = !is_shown(self, self->finding);
    for (size_t i = 0; i < wider.count; i++) {
        free((char *)wider.items[i].path);
    }
    free(wider.items);
    return good;
}

/* Returns false if it was cut short. */
static bool search_other_build(struct experiment *self, struct finding *finding)
{
    self->finding = finding;
    struct own_scenario own = own_scenario(self);
    own.seeds.first += finding->other.own.seeds;
    if (own.seeds.first <= own.seeds.last &&
        !run_seeds(self, own.item, own.seeds, true, NULL)) {
        return false;
    }
    return is_shown(self, finding) || self->has_searched_widely ||
           search_widely(self);
}

/* --- all findings --------------------------------------------------------- */

/* The other findings then cannot change the verdict, unless another shard shows
 * this one to be old. */
static bool has_new_failure(const struct experiment *self)
{
    for (size_t i = 0; i < self->findings->count; i++) {
        struct finding *finding = &self->findings->items[i];
        decision_judge(self->findings, finding, &(struct criteria){0});
        if (finding->fails && !self->reference->is_shard) {
            return true;
        }
    }
    return false;
}

/* Harm tells more than a broken rule, and the finding with the most runs is the
 * likeliest to be the commit's own. */
static bool comes_first(const struct finding *a, const struct finding *b)
{
    if ((a->result == TEST_DEVIATES) != (b->result == TEST_DEVIATES)) {
        return b->result == TEST_DEVIATES;
    }
    if ((a->other.sample > 0) != (b->other.sample > 0)) {
        return a->other.sample > 0;
    }
    return finding_runs(a) > finding_runs(b);
}

/* Returns the next open finding that is not among `is_done`, or NULL. */
static struct finding *next_open(const struct experiment *self, bool *is_done)
{
    struct finding *items = self->findings->items;
    struct finding *next = NULL;
    if (has_new_failure(self)) {
        return NULL;
    }
    for (size_t i = 0; i < self->findings->count; i++) {
        if (!is_done[i] && items[i].standing == STANDING_OPEN &&
            is_compared(&items[i]) &&
            (next == NULL || comes_first(&items[i], next))) {
            next = &items[i];
        }
    }
    if (next != NULL) {
        is_done[next - items] = true;
    }
    return next;
}

/* The rates come first, because they take few runs and say the most. */
static bool decide_all(struct experiment *self, bool *is_done)
{
    struct finding *finding;
    while ((finding = next_open(self, is_done)) != NULL) {
        if (!compare_rates(self, finding)) {
            return false;
        }
        struct finding_in_other *other = &finding->other;
        other->is_searched = other->has_risen || is_shown(self, finding);
    }

    memset(is_done, 0, self->findings->count * sizeof *is_done);
    while ((finding = next_open(self, is_done)) != NULL) {
        if (!is_shown(self, finding) && !search_other_build(self, finding)) {
            return false;
        }
        finding->other.is_searched = true;
    }
    return true;
}

bool experiment_decide(const struct reference *reference,
                       const struct tracer *tracer, struct findings *findings,
                       const struct topic_list *topics)
{
    struct experiment self = {
        tracer_plan(tracer),
        {{.wants = wants_place}, &self},
        reference,
        tracer,
        findings,
        topics,
        program_is_type(tracer->type) ? MAX_SEEDS_OF_PROGRAM : MAX_SEEDS,
        .progress = {.subject = "the other build", .has_lines = true}};
    self.plan.take = take_batch;
    self.plan.on_tick = show_progress;
    progress_bar_start(&self.clock);

    bool *is_done = sim_calloc(findings->count + 1, sizeof *is_done);
    bool good = decide_all(&self, is_done);
    free(is_done);
    free(self.steps_path);
    return good;
}
