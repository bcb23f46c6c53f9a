#include "tools/command/triage/failure/timeouts.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>

#include "sim/engine/node/traits.h"
#include "sim/engine/run/simulation.h"
#include "sim/node.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/failure/isolation.h"
#include "tools/command/triage/failure/post_mortem.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/runner/runner.h"

/* The probe elects this many leaders, each in about 6/5 of the timeout. */
#define PROBE_ELECTIONS 3u

void timeouts_take_probe(uint64_t *shortest_us, uint64_t elections,
                         uint64_t leaderless_us)
{
    /* Split votes only add time, so the least figure is the best. */
    uint64_t us = leaderless_us / PROBE_ELECTIONS * 5 / 6;
    if (elections == PROBE_ELECTIONS &&
        (*shortest_us == 0 || us < *shortest_us)) {
        *shortest_us = us;
    }
}

uint64_t timeouts_sum_us(const struct sim_node_type *type, uint64_t shortest_us)
{
    uint64_t declared_us = sim_traits_of(type).timeouts_us;
    return declared_us > 0 ? declared_us : 3 * shortest_us;
}

struct probe {
    struct isolated_work base;
    struct runner_options options;
    uint64_t *shortest_us; /* It is shared with a child process. */
};

static enum exit_code run_probe(struct isolated_work *self)
{
    struct probe *probe = (struct probe *)self;
    char *path = shipped_find("test/probe");
    for (uint64_t seed = 1; seed <= TIMEOUTS_PROBE_SEEDS; seed++) {
        struct sim_scenario *scenario = input_scenario(path, &seed);
        struct runner_outcome outcome;
        if (scenario == NULL) {
            break;
        }
        probe->options.simulation.seed = seed;
        runner_run(scenario, &probe->options, NULL, &outcome);
        timeouts_take_probe(probe->shortest_us, outcome.result.elections,
                            outcome.result.leaderless_us);
        sim_scenario_free(scenario);
    }
    free(path);
    return EXIT_AS_EXPECTED;
}

uint64_t timeouts_find_sum_us(const struct runner_options *options)
{
    const struct sim_node_type *type = options->simulation.node_type;
    if (sim_traits_of(type).timeouts_us > 0) {
        return timeouts_sum_us(type, 0);
    }

    uint64_t max_steps =
        program_is_type(type) ? TIMEOUTS_PROBE_STEPS_OF_PROGRAM : SIM_UNLIMITED;
    struct probe probe = {.base.run = run_probe,
                          .options = {.simulation = {.node_type = type,
                                                     .checks = true,
                                                     .max_steps = max_steps},
                                      .node = options->node,
                                      .is_brief = true,
                                      .is_quiet = true},
                          .shortest_us =
                              child_share(sizeof *probe.shortest_us)};
    struct death death;
    enum exit_code code;
    if (!isolation_is_needed(options)) {
        run_probe(&probe.base);
    } else if (!isolation_run(&probe.base, &code, &death)) {
        death_clear(&death);
    }

    uint64_t sum_us = timeouts_sum_us(type, *probe.shortest_us);
    child_unshare(probe.shortest_us, sizeof *probe.shortest_us);
    return sum_us;
}
