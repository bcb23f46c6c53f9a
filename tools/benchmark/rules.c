/* Records one run, and then checks each of its steps and messages against all
 * rules, for callgrind to count (tests/benchmark/check_rules.py).
 *
 *     rules SCENARIO [ADAPTER]
 *
 * SCENARIO is the text of a scenario. The output is a line of JSON, with the
 * run's steps, and with how often each rule was broken. */
#include <dlfcn.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/builtin/raft_node.h"
#include "sim/checks/rules/rules.h"
#include "sim/engine/node/node_type.h"
#include "sim/engine/run/records.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/record/recorder.h"
#include "sim/scenario/parsed.h"
#include "tools/benchmark/meter.h"

#define MAX_RULES 128u

static _Noreturn void fail(const char *why)
{
    fprintf(stderr, "rules: %s\n", why);
    exit(2);
}

static struct sim_node_type load(const char *path)
{
    void *library = dlopen(path, RTLD_NOW);
    const struct sim_node_type *type =
        library != NULL ? dlsym(library, "raftsim_node_type") : NULL;
    if (type == NULL) {
        fail(dlerror());
    }
    return sim_node_type_extend(type);
}

static void count_breach(uint64_t *breaches, const struct sim_rule *rule)
{
    for (size_t i = 0; rule != NULL && i < MAX_RULES; i++) {
        if (sim_rule_at(i) == rule) {
            breaches[i]++;
            return;
        }
    }
}

METER_ALONE void measured(const struct sim_recorder *rec, uint64_t *breaches);

void measured(const struct sim_recorder *rec, uint64_t *breaches)
{
    for (uint32_t at = 0; at < rec->n_records; at++) {
        count_breach(breaches, sim_rules_check_record(rec, at, NULL));
    }
    for (uint32_t i = 0; i < rec->n_messages; i++) {
        count_breach(breaches, sim_rules_check_message(rec, i, NULL));
    }
}

static void print_counts(uint64_t steps, const uint64_t *breaches)
{
    printf("{\"steps\": %" PRIu64, steps);
    for (size_t i = 0; i < MAX_RULES; i++) {
        if (breaches[i] > 0) {
            printf(", \"%s\": %" PRIu64, sim_rule_at(i)->name, breaches[i]);
        }
    }
    printf("}\n");
}

int main(int argc, char **argv)
{
    if (argc < 2 || argc > 3) {
        fail("usage: rules SCENARIO [ADAPTER]");
    }
    uint64_t seed = 1;
    struct sim_scenario_problems problems = {0};
    struct sim_scenario *scenario =
        sim_scenario_parse(argv[1], strlen(argv[1]), &seed, &problems);
    if (scenario == NULL) {
        fail(problems.count > 0 ? problems.items[0].message : "refused");
    }

    const struct sim_node_type type =
        argc > 2 ? load(argv[2]) : sim_raft_node_type;
    const struct sim_run_options options = {.seed = seed,
                                            .node_type = &type,
                                            .checks = true,
                                            .explain = true,
                                            .max_steps = SIM_UNLIMITED};
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    while (sim_simulation_advance(simulation, 1024) == SIM_VERDICT_RUNNING) {
    }

    uint64_t breaches[MAX_RULES] = {0};
    measured(sim_simulation_recorder(simulation), breaches);
    print_counts(sim_simulation_run_result(simulation)->steps, breaches);
    sim_simulation_free(simulation);
    sim_scenario_free(scenario);
    return 0;
}
