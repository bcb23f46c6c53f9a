/* libFuzzer target for scenario files. An input is either refused with a
 * reason, or its expansion, with all random choices made, is valid as well and
 * gives a run that begins in the same way. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/builtin/raft_node.h"
#include "sim/engine/run/simulation.h"
#include "sim/scenario/expand.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/input.h"

/* The limit on the simulator's events for each run. */
#define EVENTS 300u

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

/* Returns the hash of the first events of a run with the built-in Raft. */
static uint64_t hash_of(const struct sim_scenario *scenario, uint64_t seed)
{
    struct sim_run_options options = {.seed = seed,
                                      .node_type = &sim_raft_node_type,
                                      .checks = true,
                                      .max_steps = SIM_UNLIMITED};
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    sim_simulation_advance(simulation, EVENTS);
    uint64_t hash = sim_simulation_run_result(simulation)->hash;
    sim_simulation_free(simulation);
    return hash;
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    const char *text = (const char *)bytes;
    uint64_t seed = size;
    struct sim_scenario_problems problems = {0};
    struct sim_scenario *scenario =
        input_parse_quietly(text, size, &seed, &problems);
    assert((scenario == NULL) == (problems.count > 0));
    sim_scenario_problems_free(&problems);
    if (scenario == NULL) {
        return 0;
    }
    char *expanded = sim_scenario_expand(text, size, seed);
    struct sim_scenario *again =
        sim_scenario_parse(expanded, strlen(expanded), &seed, &problems);
    assert(again != NULL);
    sim_scenario_problems_free(&problems);
    uint64_t hash = hash_of(scenario, seed);
    uint64_t hash_again = hash_of(again, seed);
    assert(hash == hash_again);
    sim_scenario_free(again);
    sim_scenario_free(scenario);
    free(expanded);
    return 0;
}
