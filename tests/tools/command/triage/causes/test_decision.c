/* Seeded properties of the verdict, over random runs. Each world is a list of
 * runs, and either nothing, a baseline or another build to compare them with.
 */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/engine/random/prng.h"
#include "tests/support/effort.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/output.h"
#include "tools/command/search/plan/test.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/sweep/ranges.h"
#include "tools/command/subcommands/sweep/report.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/causes/baseline.h"
#include "tools/command/triage/causes/decision.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/reference.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/jobs/shards.h"

#define WORLDS effort(1200)
#define MAX_RUNS 48u
#define N_TOPICS 2u
#define OLD_RUNS 200u /* Of each topic in a baseline. */

enum harm { UNSAFE, RISK, STALL, BREACH, DEATH, FLOOD, HARMS };
enum mode { ALONE, WITH_BASELINE, WITH_OTHER_BUILD, MODES };

struct run_spec {
    uint32_t topic;
    bool fails, has_one_node, is_secondary, has_risen;
    enum harm harm;
    unsigned place; /* Index into `functions`. */
    struct examined examined;
};

static const char *const functions[] = {"f", "g", NULL};
#define PLACES 3u

struct world {
    struct sim_prng prng;
    enum mode mode;
    struct reference reference;
    bool is_old[HARMS][PLACES];
    struct run_spec usual; /* Most failures are like this one, so rates rise. */
    struct run_spec runs[MAX_RUNS + 1];
    uint32_t n_runs;
};

static uint32_t below(struct world *world, uint32_t bound)
{
    return (uint32_t)sim_prng_below(&world->prng, bound);
}

/* --- worlds --------------------------------------------------------------- */

static struct failure failure_with(enum harm harm)
{
    static const enum sim_check checks[] = {
        [UNSAFE] = SIM_CHECK_SECOND_LEADER_IN_TERM,
        [RISK] = SIM_CHECK_VOTE_NOT_DURABLE,
        [STALL] = SIM_CHECK_NOT_RECOVERED_IN_TIME};
    struct failure id;
    if (harm == BREACH) {
        failure_read(&id, "expectation", "", "/expect/keeps_rules", "one_vote");
    } else if (harm == DEATH) {
        failure_read(&id, "died", "", "killed by SIGABRT", "");
    } else if (harm == FLOOD) {
        failure_read(&id, "step_limit", "", "", "");
    } else {
        failure_read(&id, sim_property_name(sim_check_property(checks[harm])),
                     sim_check_name(checks[harm]), "", "");
    }
    return id;
}

/* All harms are blamed on one rule and one line, so they are shown as one
 * cause. */
static struct finding finding_of(const struct world *world,
                                 const struct run_spec *spec, uint32_t n_topics,
                                 uint64_t seed)
{
    const char *function = functions[spec->place];
    struct diagnosis_frame frame = {"a.c", function, .line = 1};
    const struct diagnosis diagnosis = {
        .node = 1,
        .rule = "one_vote",
        .led_there = true,
        .statement.location = {"x", &frame, function != NULL ? 1 : 0}};
    struct failed_run run = failed_run_new();
    run.id = failure_with(spec->harm);
    run.seed = seed;
    run.is_survived = spec->harm == RISK && world->mode != ALONE;
    run.examined = spec->examined;
    run.is_secondary = run.is_behind_end =
        spec->is_secondary && spec->harm == BREACH;
    failed_run_set_diagnosis(&run, &diagnosis);

    struct finding finding =
        finding_of_run(&run, "churn", spec->topic, n_topics);
    reference_judge(&world->reference, &(struct findings){0}, &finding, false);
    finding.other.has_risen = spec->has_risen;
    finding.other.is_searched = true;
    finding.other.is_found = world->is_old[spec->harm][spec->place];
    failed_run_free(&run);
    return finding;
}

static struct run_spec draw_failure(struct world *world)
{
    struct run_spec spec = {.fails = true};
    spec.topic = below(world, N_TOPICS);
    spec.harm = below(world, HARMS);
    spec.place = below(world, PLACES);
    spec.is_secondary = below(world, 10) == 0;
    spec.examined.is_done = below(world, 60) > 0;
    if (world->mode == WITH_OTHER_BUILD) {
        uint32_t draw = below(world, 30);
        bool is_old = world->is_old[spec.harm][spec.place];
        spec.examined.comparison = draw % 2 == 0 && is_old
                                       ? COMPARISON_IDENTICAL
                                       : COMPARISON_DIFFERENT;
        spec.has_risen = draw == 1;
        spec.examined.is_only_here = below(world, 4) > 0;
    }
    return spec;
}

static const char *const paths[N_TOPICS] = {"a.json", "b.json"};

static void add_entry(struct world *world, const struct run_spec *spec,
                      bool is_coarse)
{
    struct baseline *baseline = &world->reference.baseline;
    struct findings one = {0};
    findings_add(&one, finding_of(world, spec, N_TOPICS, 0));
    struct baseline_entry *entry =
        baseline_add(baseline, &one.items->identity, "", "", "");
    struct baseline_check *check =
        baseline_add_check(entry, failure_lasting_check(&one.items->id));
    entry->is_coarse = is_coarse;
    for (uint32_t topic = 0; topic < N_TOPICS; topic++) {
        uint64_t hits = below(world, 15);
        baseline_set_runs(&check->runs, test_topics[topic].name, hits);
        baseline_set_runs(&check->runs, paths[topic], hits);
        baseline_set_runs(&baseline->runs, test_topics[topic].name, OLD_RUNS);
        baseline_set_runs(&baseline->runs, paths[topic], OLD_RUNS);
    }
    findings_clear(&one);
}

static struct world world_new(uint64_t seed)
{
    static const struct strvec nothing;
    struct world world = {sim_prng_stream(seed, SIM_STREAM_CRASH, 0, 0),
                          .mode = (enum mode)(seed % MODES)};
    world.reference.allow = &nothing;
    world.reference.baseline.path = world.mode == WITH_BASELINE ? "b" : NULL;
    world.reference.examiner.against =
        world.mode == WITH_OTHER_BUILD ? "o" : NULL;
    bool is_coarse = below(&world, 4) == 0;
    for (unsigned i = 0; i < HARMS * PLACES; i++) {
        const struct run_spec spec = {.harm = i / PLACES, .place = i % PLACES};
        world.is_old[spec.harm][spec.place] = below(&world, 10) > 0;
        if (world.mode == WITH_BASELINE &&
            world.is_old[spec.harm][spec.place]) {
            add_entry(&world, &spec, is_coarse);
        }
    }

    uint32_t failing_eighths = below(&world, 9);
    world.usual = draw_failure(&world);
    world.n_runs = 4 + below(&world, MAX_RUNS - 3);
    for (uint32_t i = 0; i < world.n_runs; i++) {
        world.runs[i] =
            below(&world, 4) > 0 ? world.usual : draw_failure(&world);
        world.runs[i].has_one_node = i == 0;
        world.runs[i].fails = i > 0 && below(&world, 8) < failing_eighths;
    }
    return world;
}

/* --- their verdicts ------------------------------------------------------- */

static void add_run(const struct world *world, uint32_t i,
                    struct findings *findings, uint32_t n_topics)
{
    const struct run_spec *spec = &world->runs[i];
    if (spec->fails) {
        findings_add(findings, finding_of(world, spec, n_topics, i));
    }
    findings->single_node_runs += spec->has_one_node && world->mode != ALONE;
    if (world->mode == WITH_OTHER_BUILD && findings->other.runs++ == 0) {
        findings->other.node = sim_strdup("o");
    }
}

/* Returns the verdict on the runs that `order` deals to a shard. */
static struct test_verdict shard_of(const struct world *world,
                                    const uint32_t *order, uint32_t shard,
                                    uint32_t shards)
{
    struct test_verdict verdict = {.node = sim_strdup("n"),
                                   .shards = shards_one(shard, shards),
                                   .required = {world->n_runs},
                                   .has_baseline =
                                       world->mode == WITH_BASELINE};
    for (uint32_t k = shard - 1; k < world->n_runs; k += shards) {
        uint32_t i = order != NULL ? order[k] : k;
        add_run(world, i, &verdict.findings, test_n_topics);
        verdict.runs[world->runs[i].topic]++;
        verdict.required_made++;
    }
    test_decide(&verdict, &world->reference.baseline);
    return verdict;
}

static struct decision decision_of(const struct world *world)
{
    struct test_verdict verdict = shard_of(world, NULL, 1, 1);
    struct decision decision = verdict.decision;
    test_verdict_clear(&verdict);
    return decision;
}

static struct test_verdict through_json(struct test_verdict verdict)
{
    char *json = test_verdict_json(&verdict);
    test_verdict_clear(&verdict);
    cr_assert(test_verdict_parse(&verdict, "r", json, strlen(json)));
    free(json);
    return verdict;
}

/* Expects that all say the same, and frees them. Returns the verdict's word. */
static const char *expect_agreement(uint64_t seed, char *screen, char *json,
                                    char *junit)
{
    cJSON *report = cJSON_Parse(json);
    const char *name = json_text(report, "verdict");
    bool passed = strcmp(name, "passed") == 0;
    bool failed = strcmp(name, "failed") == 0;
    const char *word = passed ? "PASSED" : failed ? "FAILED" : "UNDECIDED";
    screen[strlen(screen) - 1] = '\0';
    const char *newline = strrchr(screen, '\n');
    const char *last = newline != NULL ? newline + 1 : screen;
    cr_assert(strncmp(last, word, strlen(word)) == 0 &&
                  (json_member(report, "exit_code")->valueint == 0) == passed &&
                  (strstr(json, "\"fails\":true") != NULL) == failed &&
                  (strstr(junit, "<failure") == NULL) == passed,
              "seed %u:\n%s\n%s\n%s", (unsigned)seed, screen, json, junit);
    cJSON_Delete(report);
    free(screen);
    free(json);
    free(junit);
    return word;
}

Test(decision, all_outputs_of_a_test_agree)
{
    unsigned seen[MODES] = {0};
    unsigned standings = 0;
    for (uint64_t seed = 0; seed < WORLDS; seed++) {
        struct world world = world_new(seed);
        struct test test = {.verdict = shard_of(&world, NULL, 1, 1),
                            .reference = world.reference,
                            .stop_after = 1};
        const struct test_verdict *verdict = &test.verdict;
        struct output_capture screen;
        output_capture_begin(&screen);
        test_print_short_causes(verdict, "raftsim", false, screen.file);
        test_print_short_rest(verdict, "raftsim", false, screen.file);
        const char *word = expect_agreement(
            seed, output_capture_end(&screen), test_verdict_json(verdict),
            test_verdict_junit(verdict, "raftsim"));
        char *page = test_verdict_page(verdict, "raftsim");
        cr_assert_not_null(strstr(page, sim_phrase("<title>%s:", word).text));
        free(page);

        seen[world.mode] |= 1u << verdict->decision.result;
        for (size_t i = 0; i < verdict->findings.count; i++) {
            standings |= 1u << verdict->findings.items[i].standing;
        }
        test_decide_so_far(&test);
        cr_assert_eq(test_has_enough(&test), strcmp(word, "FAILED") == 0);
        test_clear(&test);
    }

    /* The worlds have each verdict, and each standing but the rare ones. */
    const unsigned rare = 1u << STANDING_NO_RATE | 1u << STANDING_UNCONFIRMED;
    cr_expect_eq(seen[WITH_BASELINE] & seen[WITH_OTHER_BUILD], 7);
    cr_expect_eq(standings | rare, (2u << STANDING_UNCONFIRMED) - 1);
}

Test(decision, all_outputs_of_a_sweep_agree)
{
    for (uint64_t seed = 0; seed < WORLDS; seed++) {
        if (seed % MODES == ALONE) {
            continue; /* Such a sweep has no findings. */
        }
        struct world world = world_new(seed);
        struct sweep_report report = {
            .by_time = true,
            .shards = shards_one(1, 1),
            .max_steps = SIM_UNLIMITED,
            .node = sim_strdup("n"),
            .scenarios = sim_calloc(N_TOPICS, sizeof *report.scenarios),
            .n_scenarios = N_TOPICS,
            .has_baseline = world.mode == WITH_BASELINE};
        for (uint32_t topic = 0; topic < N_TOPICS; topic++) {
            report.scenarios[topic].path = sim_strdup(paths[topic]);
        }
        for (uint32_t i = 0; i < world.n_runs; i++) {
            add_run(&world, i, &report.findings, N_TOPICS);
            ranges_add(&report.scenarios[world.runs[i].topic].seeds_run,
                       (struct seeds){i, i});
        }

        sweep_decide(&report, &world.reference.baseline, false, false);
        sweep_list_late_failures(&report);
        struct output_capture screen;
        output_capture_begin(&screen);
        sweep_print_verdict(&report, screen.file);
        const char *word = expect_agreement(
            seed, output_capture_end(&screen), sweep_report_json(&report),
            sweep_report_junit(&report, false, false));
        cr_assert_eq(sweep_report_failed(&report) > 0,
                     strcmp(word, "FAILED") == 0);
        sweep_report_clear(&report);
        reference_clear(&world.reference);
    }
}

Test(decision, order_and_shards_change_nothing)
{
    for (uint64_t seed = 0; seed < WORLDS; seed++) {
        struct world world = world_new(seed);
        uint32_t order[MAX_RUNS] = {0};
        for (uint32_t i = 0; i < world.n_runs; i++) {
            uint32_t at = below(&world, i + 1);
            order[i] = order[at];
            order[at] = i;
        }

        uint32_t shards = 1 + below(&world, 4);
        struct test_verdict all =
            through_json(shard_of(&world, order, shards, shards));
        for (uint32_t shard = 1; shard < shards; shard++) {
            struct test_verdict one =
                through_json(shard_of(&world, order, shard, shards));
            cr_assert(test_verdict_merge(&all, &one, "r"));
            test_verdict_clear(&one);
        }
        test_decide(&all, &world.reference.baseline);

        struct decision whole = decision_of(&world);
        cr_assert(all.decision.result == whole.result &&
                      all.decision.exit_code == whole.exit_code &&
                      all.decision.failed_runs == whole.failed_runs &&
                      all.decision.known_runs == whole.known_runs,
                  "seed %u", (unsigned)seed);
        test_verdict_clear(&all);
        reference_clear(&world.reference);
    }
}

Test(decision, a_broken_rule_fails_unless_its_place_is_old)
{
    for (enum mode mode = ALONE; mode < MODES; mode++) {
        struct world world = world_new(mode);
        uint64_t n_new = 0;
        world.n_runs = PLACES;
        for (unsigned place = 0; place < PLACES; place++) {
            world.runs[place] = (struct run_spec){
                .fails = true,
                .harm = BREACH,
                .place = place,
                .examined = {.is_done = true,
                             .comparison = mode == WITH_OTHER_BUILD
                                               ? COMPARISON_DIFFERENT
                                               : COMPARISON_NONE}};
            world.is_old[BREACH][place] &=
                mode == WITH_BASELINE ||
                (mode == WITH_OTHER_BUILD && place == 0);
            n_new += !world.is_old[BREACH][place];
        }
        cr_expect_eq(decision_of(&world).failed_runs, n_new, "mode %d", mode);
        reference_clear(&world.reference);
    }
}

/* A failure either strikes a run that had passed, or ends a further run. */
Test(decision, a_further_failure_never_turns_red_into_green)
{
    for (uint64_t seed = 0; seed < WORLDS; seed++) {
        struct world world = world_new(seed);
        enum decision_result before = decision_of(&world).result;
        for (unsigned n = 0; n < 4 && world.n_runs <= MAX_RUNS; n++) {
            struct run_spec failure = draw_failure(&world);
            struct run_spec *run =
                &world.runs[1 + below(&world, world.n_runs - 1)];
            if (!run->fails) {
                failure.topic = run->topic;
                *run = failure;
            } else if (failure.harm != RISK && failure.harm != BREACH) {
                world.runs[world.n_runs++] = failure;
            }

            enum decision_result after = decision_of(&world).result;
            cr_assert(before == DECISION_PASSED || after == before ||
                          after == DECISION_FAILED,
                      "seed %u", (unsigned)seed);
            before = after;
        }
        reference_clear(&world.reference);
    }
}
