#include "tools/command/search/plan/stage.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/remark_counts.h"
#include "tools/command/search/compose/quiet.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/runner/settings.h"

/* The time is divided into this many parts. The search leaves one of them, two
 * more for the evidence of each finding, and three for each follow-up. */
#define PARTS 20u
#define MAX_RESERVED_PARTS 8u

/* A cause is shown ahead of the verdict if the search has this long to go. */
#define PREVIEW_US UINT64_C(10000000)

struct plan_item test_item(const struct test *test,
                           const struct test_source *source)
{
    struct plan_item item = {test->request, test->type, .path = NULL};
    item.request.brief = true;
    item.request.lines = true;
    item.request.double_check = test_topics[source->topic].runs_twice ? 1 : 0;
    /* A failure that --allow waives is a finding too. */
    item.request.allow = (struct strvec){0};
    item.request.excuses_deaths = test->request.allow.count > 0;
    item.request.failures = NULL;
    item.request.rules = true;
    /* An attack made this file from a scenario that was adapted already. */
    if (source->file != NULL) {
        item.path = sim_strdup(source->file);
        item.is_scratch = true;
        item.request.set = (struct strvec){0};
        return item;
    }
    item.path = test_plan_path(&test->plan, source->topic, source->name);
    item.request.portable = true;
    item.request.election_timeout_us = test->verdict.election_timeout_us;
    return item;
}

/* --- outcomes ------------------------------------------------------------- */

/* Appends a sentence, unless that is NULL, to an allocated text. */
static void add_sentence(char **text, const char *sentence)
{
    if (sentence != NULL) {
        char *before = *text;
        *text = sim_format("%s %s", before, sentence);
        free(before);
    }
}

static uint64_t hash_of(const char *name, const struct outcome *outcome)
{
    const char *check = outcome->failure != NULL
                            ? failure_check_name(&outcome->failure->id)
                            : "";
    struct sim_hash hash = {0};
    sim_hash_bytes(&hash, (const uint8_t *)name, strlen(name));
    sim_hash_word(&hash, outcome->seed);
    sim_hash_bytes(&hash, (const uint8_t *)outcome->hash,
                   strlen(outcome->hash));
    sim_hash_bytes(&hash, (const uint8_t *)check, strlen(check));
    return sim_hash_value(&hash);
}

/* Counts the pairs of a composed run. If it failed, this returns the line that
 * names its faults, to be freed, and otherwise NULL. */
static char *take_composed(struct test *test, const struct outcome *outcome)
{
    struct composition composition =
        composition_new(test->plan.target.compose_support, outcome->seed);
    test_pairs_add_run(&test->verdict.pairs, &composition, outcome);
    char *faults = outcome->failure != NULL || outcome->n_survived > 0
                       ? compose_name_faults(&composition, outcome->struck)
                       : NULL;
    return faults;
}

/* Returns the finding of a failure in a run of `source`. */
static struct finding finding_of(const struct test *test,
                                 const struct test_source *source,
                                 const struct failed_run *failure,
                                 const char *faults)
{
    const struct test_topic *topic = &test_topics[source->topic];
    struct finding finding =
        finding_of_run(failure, source->name, source->topic, test_n_topics);
    struct finding_example *example = &finding.example;
    example->position = source->entry;
    example->faults = faults != NULL ? sim_strdup(faults) : NULL;
    example->file = source->file;
    example->is_on_new_cluster =
        topic->kind == TOPIC_FOLLOW_UP && source->file == NULL;

    add_sentence(&example->text, topic->note);
    test_judge(test, &finding);
    return finding;
}

/* Nearly every attack breaks its rule again, which is no further finding. */
static bool repeats_rule(const struct test *test,
                         const struct test_source *source,
                         const struct failed_run *run)
{
    return test_topics[source->topic].kind == TOPIC_FOLLOW_UP &&
           test_finding_of_rule(test, run->id.rule) != NULL;
}

/* Adds the finding, and returns whether it says nothing new. */
static bool take_finding(struct test *test, struct finding finding)
{
    struct test_verdict *verdict = &test->verdict;
    const struct failure *id = &finding.id;

    /* Each further run might wait as long for the same step. */
    bool step_hangs = failure_is_hung_program(id) ||
                      (failure_is_hang(id) && !failure_is_slow_run(id));
    if (step_hangs && !finding.is_allowed) {
        test->stop_after = 1;
        test->has_hung = true;
    }

    size_t n_before = verdict->findings.count;
    findings_add(&verdict->findings, finding);
    /* The rate of a known cause holds only if its scenarios keep their share of
     * the runs. */
    return verdict->findings.count == n_before &&
           (!finding.may_be_old || finding.fails);
}

/* Adds the run's failures. Returns whether it has ended in one that says
 * nothing new. */
static bool take_failures(struct test *test, const struct test_source *source,
                          const struct outcome *outcome, const char *faults)
{
    bool is_repeat = false;
    const struct failed_run *failing = NULL;
    const struct failed_run *run;
    size_t at = 0;
    while ((run = reference_next_failure(&test->reference, outcome, failing,
                                         &at)) != NULL) {
        bool is_rule = run->id.rule[0] != '\0';
        if (is_rule && repeats_rule(test, source, run)) {
            continue;
        }
        struct finding finding = finding_of(test, source, run, faults);
        failing = finding.fails ? run : failing;
        bool is_old_news = take_finding(test, finding);
        is_repeat |= is_old_news && run == outcome->failure && !is_rule;
        /* Neither an attack nor a run that a failure has ended is attacked. */
        if (is_rule && !run->is_behind_end &&
            test_topics[source->topic].kind != TOPIC_FOLLOW_UP) {
            test_note_broken_rule(test, source, run);
        }
    }
    return is_repeat;
}

static void note_for_reference(struct test *test,
                               const struct test_source *source,
                               const struct outcome *outcome)
{
    struct plan_item item = test_item(test, source);
    reference_note_run(&test->reference, &test->verdict.findings, &item,
                       outcome);
    free((char *)item.path);
}

void test_take_run(struct test *test, const struct test_source *source,
                   const struct outcome *outcome)
{
    struct test_verdict *verdict = &test->verdict;
    uint32_t topic = source->topic;
    enum test_topic_kind kind = test_topics[topic].kind;
    bool is_quiet = kind == TOPIC_QUIET || kind == TOPIC_SINGLE_FAULTS;
    test->n_steps += outcome->steps;
    test->largest_batch = sim_max(test->largest_batch, outcome->largest_batch);
    verdict->runs[topic]++;
    verdict->scope.rules_off |= outcome->rules_off;
    program_join_guesses(&verdict->guesses, &outcome->guesses);
    if (kind != TOPIC_FOLLOW_UP) {
        note_for_reference(test, source, outcome);
        verdict->digest += hash_of(source->name, outcome);
        property_counts_add(&verdict->properties, &outcome->properties);
        if (outcome->properties.evaluated[SIM_PROGRESS] > 0) {
            verdict->scope.untested &= ~(uint32_t)SCOPE_PROGRESS;
        }
        lines_add(&verdict->lines, &outcome->lines);
        verdict->log_relations |= outcome->log_relations;
        for (size_t i = 0; i < RUN_COUNTS; i++) {
            /* A generated run tests much besides the fault that may stay. */
            bool needs_no_fault = i == RUN_COUNT_NO_LASTING_FAULT &&
                                  (kind == TOPIC_COMPOSED || is_quiet);
            verdict->counts[i][topic] +=
                needs_no_fault ? outcome->was_idle : outcome->counts[i];
        }
    }
    uint32_t *repeats = kind == TOPIC_FOLLOW_UP
                            ? &(uint32_t){0} /* Attacks are not in the plan. */
                            : &test->plan.entries[source->entry].repeats;
    char *faults =
        kind == TOPIC_COMPOSED ? take_composed(test, outcome)
        : is_quiet
            ? quiet_describe(
                  test_quiet_runs(&test->plan,
                                  &test->plan.entries[source->entry].scenario),
                  outcome->seed)
            : NULL;
    bool is_repeat = take_failures(test, source, outcome, faults);
    if (outcome_failure_at(outcome, 0) == NULL) {
        test_note_unsynced(test, source, outcome);
    }
    *repeats = is_repeat ? *repeats + 1 : 0;
    free(faults);
    if (outcome_failure_at(outcome, 0) != NULL) {
        test_decide_so_far(test);
    }
}

/* Returns whether to show the first cause now, because the verdict is far off.
 */
static bool is_preview_due(const struct test *test)
{
    if (test->progress.n_failed == 0 || test->has_previewed ||
        test->request.quiet || test_has_enough(test) ||
        test_left_us(test) < PREVIEW_US) {
        return false;
    }
    if (test->budget.runs == 0) {
        return true;
    }
    uint64_t gone_us = wall_clock_us() - test->bar.started_us;
    uint64_t n_done = test_verdict_runs(&test->verdict);
    uint64_t n_left =
        test->progress.n_runs - sim_min(n_done, test->progress.n_runs);
    /* Like the lines of progress, it stays out of the log of a short test. */
    return (test->bar.wanted || gone_us >= PREVIEW_US) &&
           n_left > PREVIEW_US * n_done / (gone_us + 1);
}

/* Notes the expectations of --set that a run of the batch has not checked. */
static void note_unchecked_set(struct test *test,
                               const struct remark_counts *remarks)
{
    struct strvec *keys = &test->verdict.unchecked_set;
    for (size_t i = 0; i < remarks->count; i++) {
        const struct remark_count *item = &remarks->items[i];
        if (strncmp(item->pointer, "/expect/", strlen("/expect/")) != 0 ||
            (item->kind != SIM_REMARK_NOT_CHECKED &&
             item->kind != SIM_REMARK_UNDECIDED &&
             item->kind != SIM_REMARK_NEVER_STRUCK)) {
            continue;
        }
        const char *name = item->pointer + strlen("/expect/");
        struct sim_phrase key =
            sim_phrase("%.*s", (int)strcspn(name, "/"), name);
        struct sim_phrase whole = sim_phrase("expect.%s", key.text);
        if (!strvec_has(keys, whole.text) &&
            settings_have(&test->request.set, "expect", key.text)) {
            strvec_add(keys, "%s", whole.text);
            strvec_sort(keys);
        }
    }
}

/* Keeps only those expectations of --set that this batch has not evaluated
 * either. A run that a failure has ended tells nothing about them. */
static void note_unevaluated_set(struct test *test,
                                 const struct plan_batch *batch)
{
    uint64_t n_whole = 0;
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        n_whole += !outcome_ends_early(&batch->outcomes[i]);
    }
    if (n_whole == 0) {
        return;
    }

    struct strvec pointers = {0};
    for (size_t i = 0; i < batch->remarks.count; i++) {
        const struct remark_count *item = &batch->remarks.items[i];
        if (item->kind == SIM_REMARK_UNDECIDED && item->seeds >= n_whole) {
            strvec_add(&pointers, "%s", item->pointer);
        }
    }
    test_keep_unevaluated(&test->verdict, &pointers);
    strvec_free(&pointers);
}

static bool awaits_attacks(const struct test_stage *stage)
{
    return stage->attacks_at_once && test_has_first_attacks(stage->test);
}

static void take_batch(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    struct test_stage *stage = (struct test_stage *)self;
    const struct test_source *source = &stage->sources[batch->item];
    stage->has_cut_batch |=
        batch->n_outcomes <= batch->seeds.last - batch->seeds.first;
    if (stage->items[batch->item].request.set.count > 0) {
        note_unchecked_set(stage->test, &batch->remarks);
        note_unevaluated_set(stage->test, batch);
    }
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        bool goes_on = true;
        if (stage->take != NULL) {
            goes_on = stage->take(stage, source, &batch->outcomes[i]);
        } else {
            test_take_run(stage->test, source, &batch->outcomes[i]);
        }
        if (!goes_on || test_has_enough(stage->test)) {
            driver_stop(driver);
            return;
        }
    }
    if (!stage->is_required &&
        test_only_repeats(&stage->test->plan.entries[source->entry],
                          stage->test->budget)) {
        stage->items[batch->item].request.seeds.range.last = batch->seeds.last;
    }
    if (driver->end == DRIVER_DONE &&
        (test_awaits_comparison(stage->test) || awaits_attacks(stage))) {
        plan_pause(self, driver);
    }
    if (driver->end != DRIVER_DONE || !is_preview_due(stage->test)) {
        return;
    }
    /* An explanation needs a pause, or the workers that wait meanwhile would be
     * taken for hung. --runs promises the same runs in the same order. */
    if (stage->test->budget.runs == 0 || stage->can_pause) {
        plan_pause(self, driver);
    } else {
        stage->test->preview(stage->test, false);
    }
}

/* --- time ----------------------------------------------------------------- */

uint64_t test_left_us(const struct test *test)
{
    if (test->time_us == 0) {
        return UINT64_MAX;
    }
    uint64_t gone_us = wall_clock_us() - test->bar.started_us;
    return gone_us < test->time_us ? test->time_us - gone_us : 0;
}

uint64_t test_reserve_us(const struct test *test, bool for_follow_ups)
{
    uint64_t parts = 1;
    /* An update is given much more time than a test, for the same attacks. */
    uint64_t attack_parts = test->reference.baseline.updates ? 1 : 3;
    for (size_t i = 0; i < test->verdict.findings.count; i++) {
        const struct finding *finding = &test->verdict.findings.items[i];
        parts += finding->is_allowed || test->no_shrink ? 0 : 2;
        parts +=
            for_follow_ups && test_awaits_follow_up(finding) ? attack_parts : 0;
    }
    return test->time_us / PARTS * sim_min(parts, MAX_RESERVED_PARTS);
}

static bool is_out_of_time(const struct test_stage *stage)
{
    const struct test *test = stage->test;
    if (stage->is_required && test->progress.n_failed == 0) {
        return test->has_budget && test_left_us(test) == 0;
    }
    /* The other build is going to need as long for the same runs. */
    if (test->verdict.decision.has_open &&
        test_left_us(test) <= test->time_us / 2) {
        return true;
    }
    return test_left_us(test) <= test_reserve_us(test, !stage->is_required);
}

static void take_turn(struct plan *self, struct driver *driver)
{
    struct test_stage *stage = (struct test_stage *)self;
    struct test *test = stage->test;
    test->progress.n_done = test_verdict_runs(&test->verdict);
    if (!test->request.quiet) {
        progress_show(&test->progress, &test->bar);
    }
    if (driver->end == DRIVER_DONE && is_out_of_time(stage)) {
        stage->is_late = true;
        /* The outcomes of the runs so far are still taken. */
        driver_give_up(driver, NULL, NULL);
    }
}

/* Does what a stage has paused for. */
static enum driver_end catch_up(struct plan *self, bool has_runs)
{
    struct test_stage *stage = (struct test_stage *)self;
    struct test *test = stage->test;
    if (awaits_attacks(stage)) {
        test_follow_up(test);
    }
    if (test_awaits_comparison(test)) {
        test_finish_reference(test);
    }
    if (test->end != DRIVER_DONE) {
        return test->end;
    }
    if (has_runs && is_preview_due(test)) {
        test->preview(test, true);
    }
    stage->is_late = has_runs && is_out_of_time(stage);
    return stage->is_late ? DRIVER_STOPPED : DRIVER_DONE;
}

/* --- a stage -------------------------------------------------------------- */

struct test_stage test_stage_new(struct test *test, bool is_required)
{
    struct test_stage stage = {.plan = test->workers,
                               .test = test,
                               .is_required = is_required,
                               .can_pause = true};
    stage.plan.take = take_batch;
    stage.plan.between_runs = catch_up;
    stage.plan.on_tick = take_turn;
    /* A hang that nothing can excuse ends the test. */
    stage.plan.hang_ends_batch =
        !reference_is_given(&test->reference) && test->request.allow.count == 0;
    stage.plan.progress = PLAN_QUIET;
    stage.plan.shards = 0;
    return stage;
}

struct plan_item *test_stage_add(struct test_stage *stage,
                                 struct test_source source, uint64_t first,
                                 uint64_t count)
{
    size_t number = stage->plan.n_items++;
    stage->items = sim_grow(stage->items, &stage->items_capacity, number + 1,
                            sizeof *stage->items);
    stage->sources = sim_grow(stage->sources, &stage->sources_capacity,
                              number + 1, sizeof *stage->sources);
    stage->sources[number] = source;
    stage->can_pause = stage->can_pause && count == 1;
    struct plan_item *item = &stage->items[number];
    *item = test_item(stage->test, &source);
    item->request.seeds.range =
        (struct seeds){first, sim_saturated_sum(first, count - 1)};
    item->request.identify = true;
    reference_prepare(&stage->test->reference, item);
    item->batch_size = 1;
    return item;
}

bool test_stage_run(struct test_stage *stage)
{
    struct test *test = stage->test;
    stage->plan.items = stage->items;
    if (test->end == DRIVER_DONE) {
        test->end = plan_run(&stage->plan);
    }
    if (test->end == DRIVER_STOPPED ||
        (stage->is_late && test->end == DRIVER_GIVEN_UP &&
         !stage->plan.was_refused)) {
        test->end = test_has_enough(test) ? DRIVER_STOPPED : DRIVER_DONE;
    }
    for (size_t i = 0; i < stage->plan.n_items; i++) {
        free((char *)stage->items[i].path);
    }
    free(stage->sources);
    free(stage->items);
    return test->end == DRIVER_DONE && !stage->is_late;
}
