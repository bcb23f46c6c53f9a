/* Checks whether the overrides of --set fit a scenario of `raftsim test`: it
 * must stay valid, and keep the features and cluster size that it needs. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/engine/faults/asks.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/input.h"
#include "tools/command/search/compose/quiet.h"
#include "tools/command/search/plan/plan.h"
#include "tools/command/workers/runner/key_path.h"
#include "tools/command/workers/runner/settings.h"

/* The number of seeds that are sampled to see what a scenario draws. */
#define SAMPLE_SEEDS 8u

/* A bit beside the SIM_FEATURE_ bits: some seed's cluster size suits. */
#define SIZE_FITS (UINT32_C(1) << 31)

/* Returns the bits for what the sampled seeds of the scenario `text` use. */
static uint32_t sample_features(const char *text,
                                const struct test_scenario *scenario)
{
    uint32_t features = 0;
    for (uint64_t seed = 1; seed <= SAMPLE_SEEDS; seed++) {
        struct sim_scenario *drawn =
            sim_scenario_parse(text, strlen(text), &seed, NULL);
        if (drawn != NULL && drawn->nodes >= scenario->min_nodes &&
            (scenario->max_nodes == 0 || drawn->nodes <= scenario->max_nodes)) {
            features |=
                SIZE_FITS | sim_scenario_asks(drawn) | sim_scenario_uses(drawn);
        }
        sim_scenario_free(drawn);
    }
    return features;
}

static bool settings_fit_json(const struct strvec *set, const char *text,
                              const struct test_scenario *scenario)
{
    char *changed = settings_try(set, text, strlen(text));
    bool fits = changed != NULL && (sample_features(text, scenario) &
                                    ~sample_features(changed, scenario) &
                                    (scenario->needs | SIZE_FITS)) == 0;
    free(changed);
    return fits;
}

/* Returns whether a setting (KEY=VALUE) changes when things happen. No sample
 * shows that such a one fits all composed (generated) scenarios. */
static bool sets_times(const char *setting)
{
    struct sim_text problem = {0};
    struct key_path path;
    bool is_key =
        key_path_read(&path, setting, strcspn(setting, "="), &problem);
    free(problem.bytes);
    if (!is_key) {
        return false;
    }
    const char *top = path.parts[0].name;
    if (strcmp(top, "workload") == 0) {
        return path.count == 1 || strcmp(path.parts[1].name, "start") == 0 ||
               strcmp(path.parts[1].name, "stop") == 0;
    }
    return strcmp(top, "duration") == 0 || strcmp(top, "faults") == 0 ||
           strcmp(top, "nemeses") == 0;
}

/* Checks one cycle or lap of generated scenarios, which has every kind of
 * fault. */
static bool settings_fit_generated(const struct test_plan *plan,
                                   const struct test_scenario *scenario)
{
    uint64_t support = plan->target.compose_support;
    bool is_quiet = scenario->rank == TEST_QUIET;
    const struct quiet_runs quiet = test_quiet_runs(plan, scenario);
    uint64_t n_seeds =
        is_quiet ? quiet_lap(quiet) : compose_cycle(compose_n_kinds(support));
    bool fits = true;
    for (size_t i = 0; fits && i < plan->set->count; i++) {
        fits = !sets_times(plan->set->items[i]);
    }
    for (uint64_t seed = 1; fits && seed <= n_seeds; seed++) {
        char *text = is_quiet ? quiet_scenario(quiet, seed)
                              : compose_scenario(support, seed);
        fits = settings_fit_json(plan->set, text, scenario);
        free(text);
    }
    return fits;
}

bool test_settings_fit(const struct test_plan *plan,
                       const struct test_entry *entry)
{
    if (plan->set->count == 0) {
        return true;
    }
    if (test_is_generated(&entry->scenario)) {
        return settings_fit_generated(plan, &entry->scenario);
    }
    char *path = test_plan_path(plan, entry->topic, entry->scenario.name);
    size_t size = 0;
    char *text = input_read(path, &size);
    bool fits =
        text != NULL && settings_fit_json(plan->set, text, &entry->scenario);
    free(text);
    free(path);
    return fits;
}
