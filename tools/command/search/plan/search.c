/* Plans and makes the runs of `raftsim test`: those required for a pass, then
 * further seeds, and attacks (added faults) on runs that broke a Raft rule. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/engine/faults/asks.h"
#include "sim/engine/node/traits.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/host/program/program.h"
#include "tools/command/search/plan/stage.h"
#include "tools/command/triage/causes/file_probe.h"
#include "tools/command/workers/runner/demands.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/settings.h"
#include "tools/command/workers/runner/smoke.h"

static struct test_source scenario_at(const struct test *test, size_t index)
{
    const struct test_entry *entry = &test->plan.entries[index];
    return (struct test_source){entry->topic, index,
                                .name = entry->scenario.name};
}

/* Adds the slices (a scenario with some seeds) from `first` on to a batch. */
static void add_slices(struct test_stage *stage,
                       const struct test_schedule *schedule, size_t first)
{
    for (size_t i = first; i < schedule->count; i++) {
        const struct test_slice *slice = &schedule->slices[i];
        const struct test_plan *plan = &stage->test->plan;
        bool is_single = test_is_of_single_faults(&plan->entries[slice->entry]);
        if (slice->n_seeds > 0 && (!is_single || plan->single_faults != NULL)) {
            struct plan_item *item =
                test_stage_add(stage, scenario_at(stage->test, slice->entry),
                               slice->first_seed, slice->n_seeds);
            item->batch_size = slice->batch_size;
            item->turns = slice->turns;
            item->seed_list = is_single ? plan->single_faults : NULL;
        }
    }
}

static void note_pace(struct test *test, const struct outcome *outcome)
{
    struct test_pace *pace = &test->pace;
    pace->runs = test->verdict.required_made;
    pace->us = wall_clock_us() - test->floor_began_us;
    if (outcome->cost != NULL) {
        program_cost_add(&pace->cost, outcome->cost);
    }

    /* A test that has failed ends with its time, and leaves the floor. */
    bool is_due = !test->has_told_pace && !test->request.quiet &&
                  test->progress.n_failed == 0;
    char *text = is_due ? test_pace_describe(pace) : NULL;
    if (text != NULL) {
        progress_bar_clear(&test->bar);
        terminal_wrap(stderr, text, 0, terminal_width(stderr));
        test->has_told_pace = true;
    }
    free(text);
}

/* Counts a required run. Returns false (ends the batch) if attacks are due. */
static bool take_required(struct test_stage *self,
                          const struct test_source *source,
                          const struct outcome *outcome)
{
    self->test->verdict.required_made++;
    test_take_run(self->test, source, outcome);
    test_note_point(self->test, source->entry, outcome);
    note_pace(self->test, outcome);
    return !test_has_attacks(self->test);
}

/* Finds the single faults when their turn has come. Returns false if the test
 * or its time has ended meanwhile. */
static bool prepare_entry(struct test *test, size_t index)
{
    const struct test_entry *entry = &test->plan.entries[index];
    return !test_is_of_single_faults(entry) ||
           entry->omission != TEST_NOT_OMITTED ||
           test->plan.single_faults != NULL ||
           test_find_single_faults(test, index);
}

static void run_required(struct test *test)
{
    struct test_schedule schedule =
        test_schedule_required(&test->plan, test->budget);
    bool goes_on = true;
    test->pace.all_runs = schedule.count;
    test->floor_began_us = wall_clock_us();
    while (goes_on && test->verdict.required_made < schedule.count) {
        size_t next = (size_t)test->verdict.required_made;
        if (!prepare_entry(test, schedule.slices[next].entry)) {
            break;
        }
        struct test_stage stage = test_stage_new(test, true);
        stage.take = take_required;
        add_slices(&stage, &schedule, next);
        goes_on = test_stage_run(&stage) && test->verdict.required_made > next;
        test_follow_up(test);
    }
    if (test->budget.runs > 0) {
        test->verdict.runs_not_made +=
            schedule.count - test->verdict.required_made;
    }
    free(schedule.slices);
}

static uint64_t count_seeds(const struct test_stage *stage)
{
    uint64_t count = 0;
    for (size_t i = 0; i < stage->plan.n_items; i++) {
        const struct seeds *seeds = &stage->items[i].request.seeds.range;
        count += seeds->last - seeds->first + 1;
    }
    return count;
}

static void run_further_seeds(struct test *test)
{
    /* A shard may have had none of the required single faults. */
    bool has_rounds =
        test->budget.runs == 0 || test->budget.runs > test->plan.required_runs;
    for (size_t i = 0; has_rounds && i < test->plan.count; i++) {
        prepare_entry(test, i);
    }

    struct test_schedule schedule =
        test_schedule_rounds(&test->plan, test->budget);
    struct test_stage stage = test_stage_new(test, false);
    stage.attacks_at_once = test->stop_after > 0;
    if (schedule.runs_for_pairs > 0) {
        test_pairs_begin(&test->verdict.pairs,
                         test->plan.target.compose_support);
        test->verdict.pairs.runs_for_all = schedule.runs_for_pairs;
    }
    stage.plan.shards = test->budget.runs == 0 ? test->budget.shards : 0;
    add_slices(&stage, &schedule, 0);

    struct test_verdict *verdict = &test->verdict;
    uint64_t n_before = test_verdict_runs(verdict);
    uint64_t n_seeds = count_seeds(&stage);
    bool is_whole = test_stage_run(&stage) && !stage.has_cut_batch;
    if (test->budget.runs > 0) {
        /* The scenarios may have fewer seeds left than were asked for. */
        uint64_t n_due =
            verdict->runs_asked - n_before - verdict->runs_not_made;
        verdict->runs_not_made +=
            n_due -
            (is_whole ? n_seeds : test_verdict_runs(verdict) - n_before);
    }
    free(schedule.slices);
}

/* Returns false, after printing why, if the settings make the plan's scenario
 * number `entry` invalid, or cannot take effect at all. */
static bool check_request(const struct test *test, size_t entry)
{
    const struct test_source source = scenario_at(test, entry);
    struct plan_item item = test_item(test, &source);
    bool good = run_request_check(&item.request, item.path);
    free((char *)item.path);
    return good;
}

/* Returns false, after printing why, if a setting is refused, or if --set
 * leaves too few scenarios for a verdict. */
static bool check_settings(const struct test *test)
{
    if (settings_have(&test->request.set, "only_rule", NULL)) {
        return complain(
            "--set only_rule would end runs before their harm shows, so a test "
            "does not take it; use 'raftsim sweep'");
    }

    struct strvec lacking =
        demands_lacking_settings(&test->request.set, test->type);
    for (size_t i = 0; i < lacking.count; i++) {
        complain("--set: %s needs a feature that this Raft lacks; declare it, "
                 "or leave out that setting",
                 lacking.items[i]);
    }
    bool lacks_feature = lacking.count > 0;
    strvec_free(&lacking);
    if (lacks_feature) {
        return false;
    }

    size_t first_unfit = 0;
    size_t n_unfit = 0;
    size_t last_fit = 0;
    size_t n_fit = 0;
    for (size_t i = 0; i < test->plan.count; i++) {
        const struct test_entry *entry = &test->plan.entries[i];
        /* A --set that an earlier release took has to stay good. */
        if (test_topics[entry->topic].kind != TOPIC_SCRIPTED ||
            entry->scenario.is_addition) {
            continue;
        }
        if (entry->omission == OMITTED_FOR_SET && n_unfit++ == 0) {
            first_unfit = i;
        } else if (entry->omission == TEST_NOT_OMITTED ||
                   entry->omission == OMITTED_FOR_COMPOSED) {
            last_fit = i;
            n_fit++;
        }
    }
    if (n_unfit <= n_fit) {
        return check_request(test, last_fit);
    }
    check_request(test, first_unfit);
    return complain("--set fits only %zu of the %zu required scenarios, but a "
                    "test needs half of them",
                    n_fit, n_fit + n_unfit);
}

static bool rules_out_large_values(uint64_t limit_bytes)
{
    return limit_bytes > 0 && limit_bytes < TEST_LARGE_VALUE_BYTES;
}

static void plan_scenarios(struct test *test)
{
    const struct sim_node_type *type = test->type;
    struct test_verdict *verdict = &test->verdict;
    struct program_limits limits = program_limits(type);
    struct sim_traits traits = sim_traits_of(type);
    verdict->cuts_commands = smoke_cuts_commands(type, TEST_LARGE_VALUE_BYTES);
    verdict->limits_values = rules_out_large_values(limits.max_value_bytes) ||
                             rules_out_large_values(limits.max_command_bytes);
    test->plan.set = &test->request.set;
    test->plan.target = (struct test_target){
        .features =
            type->features | (traits.has_files ? SIM_FEATURE_FILES : 0u) |
            (traits.serves_writes || traits.lacks_service ? SIM_FEATURE_SERVICE
                                                          : 0u),
        .min_nodes = limits.min_nodes,
        .max_nodes = limits.max_nodes,
        .scope = verdict->scope,
        .compose_support = smoke_compose_support(type),
        .is_program = program_is_type(type),
        .cuts_large_values = verdict->cuts_commands,
        .limits_commands = limits.max_commands > 0,
        .baseline = &test->reference.baseline,
        .is_library = traits.uses_library_header,
        .permits_any_node =
            (type->permits & SIM_PERMITS_REQUESTS_AT_ANY_NODE) != 0,
        .permits_wipes = (type->permits & SIM_PERMITS_REUSED_IDS) != 0};
    test_plan_make(&test->plan, verdict);
}

bool test_search(struct test *test)
{
    struct test_verdict *verdict = &test->verdict;
    struct test_budget *budget = &test->budget;
    const struct test_tracer tracer = test_tracer_of(test);
    if (test->files.json != NULL) {
        verdict->build = file_probe_name_builds(
            &tracer.base, test->reference.examiner.against,
            &verdict->findings.other);
    }
    if (!reference_begin(&test->reference, &tracer.base, &verdict->findings)) {
        return false;
    }
    verdict->election_timeout_us = test_find_timeout_us(test);
    plan_scenarios(test);
    if (test->request.set.count > 0 && !check_settings(test)) {
        return false;
    }
    verdict->idle_start =
        smoke_why_clients_idle(test->type, &test->request.set);
    if (verdict->idle_start != NULL) {
        return true;
    }
    if (budget->runs == TEST_REQUIRED_RUNS) {
        budget->runs = test->plan.required_runs;
    }
    verdict->runs_asked =
        test_shard_runs(budget->runs, budget->shard, budget->shards);
    test->progress.n_runs = verdict->runs_asked;
    run_required(test);
    test_retry_points(test);
    test->is_past_floor = true;
    run_further_seeds(test);
    test_follow_up(test);
    test_finish_reference(test);
    test->progress.n_done = test_verdict_runs(verdict);
    verdict->has_error = test->end == DRIVER_GIVEN_UP;
    verdict->is_cut_short =
        verdict->has_error || test->end == DRIVER_INTERRUPTED ||
        (test->end == DRIVER_STOPPED && verdict->decision.failed_runs == 0);
    findings_sort(&verdict->findings);
    /* The required runs may have taken the time that the evidence needs. */
    uint64_t reserve_us = test_reserve_us(test, true);
    if (!test->has_budget && test_left_us(test) < reserve_us) {
        test->time_us = wall_clock_us() - test->bar.started_us + reserve_us;
    }
    return true;
}
