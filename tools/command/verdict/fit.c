/* Selects the scenarios that the test can run: those that suit the node, and
 * that the settings of --set fit. */
#include <stdlib.h>
#include <string.h>

#include "sim/faults/asks.h"
#include "sim/node/traits.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/program/program.h"
#include "tools/command/runner/settings.h"
#include "tools/command/runner/smoke.h"
#include "tools/command/verdict/stage.h"

/* So many seeds show what a scenario draws. */
#define SAMPLE_SEEDS 8u

/* Returns why the scenario at a place is not run, or NULL. */
static const char *omission_of(const struct test *test, uint64_t place)
{
    const struct test_verdict *verdict = &test->verdict;
    struct test_scenario scenario = test_scenario_at(place);
    struct program_limits limits = program_limits(test->type);
    bool tests_state = scope_tests_state(&verdict->scope);
    uint32_t lacks =
        verdict->lacks | (TEST_OPT_INS & ~test->type->features) |
        (sim_traits_of(test->type).serves_writes ? 0u : SIM_FEATURE_SERVICE);
    if (!test_scenario_suits(&scenario, tests_state)) {
        return tests_state ? "needs_hidden_state" : "needs_shown_state";
    }
    bool fits_size =
        (limits.max_nodes == 0 || scenario.min_nodes <= limits.max_nodes) &&
        (scenario.max_nodes == 0 || scenario.max_nodes >= limits.min_nodes);
    return (scenario.needs & lacks) != 0 ? "needs_feature"
           : scenario.has_large_values && verdict->cuts_commands ? "value_size"
           : !fits_size ? TEST_FOR_CLUSTER_SIZE
           : strvec_has(&verdict->left_out, scenario.name) ? "set"
                                                           : NULL;
}

bool test_can_run(const struct test *test, uint64_t place)
{
    return test_scenario_at(place).name != NULL &&
           omission_of(test, place) == NULL;
}

void test_note_omissions(struct test *test)
{
    for (uint64_t place = 0; place < test_first_place(TEST_FOLLOW_UP);
         place++) {
        const char *name = test_scenario_at(place).name;
        if (name != NULL && !test_can_run(test, place)) {
            strvec_add(&test->verdict.omitted, "%s: %s", name,
                       omission_of(test, place));
        }
    }
}

/* Returns the features that the seeds of a valid text use on a cluster of a
 * size that suits the scenario. RUNS is among them if there is such a seed. */
#define RUNS (UINT32_C(1) << 31)

static uint32_t sample(const char *text, const struct test_scenario *scenario)
{
    uint32_t features = 0;
    for (uint64_t seed = 1; seed <= SAMPLE_SEEDS; seed++) {
        struct sim_scenario *drawn =
            sim_scenario_parse(text, strlen(text), &seed, NULL);
        if (drawn != NULL && drawn->nodes >= scenario->min_nodes &&
            (scenario->max_nodes == 0 || drawn->nodes <= scenario->max_nodes)) {
            features |=
                RUNS | sim_scenario_asks(drawn) | sim_scenario_uses(drawn);
        }
        sim_scenario_free(drawn);
    }
    return features;
}

static bool fit_text(const struct test *test, const char *text,
                     const struct test_scenario *scenario)
{
    char *changed = settings_try(&test->request.set, text, strlen(text));
    bool fits = changed != NULL &&
                (sample(text, scenario) & ~sample(changed, scenario) &
                 (scenario->needs | RUNS)) == 0;
    free(changed);
    return fits;
}

/* Each composed seed has other times and steps, so no sample shows that these
 * keys fit all. */
static bool sets_times(const struct strvec *set)
{
    static const char *const keys[] = {"duration",      "faults",
                                       "nemeses",       "workload.start",
                                       "workload.stop", "workload="};
    for (size_t i = 0; i < set->count; i++) {
        const char *word = set->items[i] + (set->items[i][0] == '/');
        for (size_t k = 0; k < sizeof keys / sizeof *keys; k++) {
            if (strncmp(word, keys[k], strlen(keys[k])) == 0) {
                return true;
            }
        }
    }
    return false;
}

/* One cycle has every kind of fault, and so every other key that can clash. */
static bool fit_composed(const struct test *test,
                         const struct test_scenario *scenario)
{
    uint64_t support = smoke_compose_support(test->type);
    bool fits = !sets_times(&test->request.set);
    for (uint64_t seed = 1;
         fits && seed <= compose_cycle(compose_n_kinds(support)); seed++) {
        struct composition composition = composition_new(support, seed);
        fits = fit_text(test, composition.scenario, scenario);
        composition_clear(&composition);
    }
    return fits;
}

bool test_settings_fit(const struct test *test, uint64_t place,
                       const struct test_scenario *scenario)
{
    if (test->request.set.count == 0) {
        return true;
    }
    const struct test_source source = {place, .name = scenario->name};
    char *path = (char *)test_item(test, &source).path;
    size_t size = 0;
    char *text = input_read(path, &size);
    bool fits = text != NULL && fit_text(test, text, scenario);
    free(text);
    free(path);
    return fits;
}

/* Prints why the settings make a scenario invalid, or why they cannot take
 * effect at all. Returns whether neither is so. */
static bool check(const struct test *test, uint64_t place)
{
    struct plan_item item = test_item(
        test,
        &(struct test_source){place, .name = test_scenario_at(place).name});
    bool good = run_request_check(&item.request, item.path);
    free((char *)item.path);
    return good;
}

bool test_leave_out_misfits(struct test *test)
{
    struct strvec *left_out = &test->verdict.left_out;
    uint64_t a_fit = 0;
    uint64_t a_misfit = 0;
    size_t n_fits = 0;
    if (test->request.set.count == 0) {
        return true;
    }
    for (uint64_t place = 0; place < test_first_place(TEST_COMPOSING);
         place++) {
        struct test_scenario scenario = test_scenario_at(place);
        if (!test_can_run(test, place)) {
            continue;
        }
        if (test_settings_fit(test, place, &scenario)) {
            a_fit = place;
            n_fits++;
        } else {
            a_misfit = left_out->count == 0 ? place : a_misfit;
            strvec_add(left_out, "%s", scenario.name);
        }
    }
    /* What is left would be too little for a verdict. */
    if (left_out->count > n_fits) {
        check(test, a_misfit);
        fprintf(stderr,
                "raftsim: --set fits only %zu of the floor's %zu scenarios, "
                "but a test needs half of them\n",
                n_fits, n_fits + left_out->count);
        return false;
    }
    struct test_scenario composed =
        test_scenario_at(test_first_place(TEST_COMPOSING));
    if (test_can_run(test, test_first_place(TEST_COMPOSING)) &&
        !fit_composed(test, &composed)) {
        strvec_add(left_out, "%s", composed.name);
    }
    struct strvec swarms = shipped_swarms();
    for (size_t i = 0; i < swarms.count; i++) {
        const struct test_scenario swarm = {.name = swarms.items[i]};
        if (!test_settings_fit(test, test_first_place(TEST_SWARMS), &swarm)) {
            strvec_add(left_out, "%s", swarm.name);
        }
    }
    strvec_free(&swarms);
    return check(test, a_fit);
}
