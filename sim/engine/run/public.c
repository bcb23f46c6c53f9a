/* Translates between the installed sim/simulation.h and the simulator's own
 * options and result, so that those can change with every release. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/engine/node/node_type.h"
#include "sim/engine/run/internal.h"
#include "sim/engine/run/simulation.h"
#include "sim/engine/world/options.h"

struct sim_simulation *sim_simulation_new(const struct sim_scenario *scenario,
                                          const struct sim_options *options)
{
    char problem[SIM_NODE_TYPE_PROBLEM_SIZE] = "is NULL";
    if (options->node_type == nullptr ||
        !sim_node_type_check(options->node_type, problem)) {
        fprintf(stderr, "raftsim: invalid node_type: %s\n", problem);
        abort();
    }
    const struct sim_run_options all = {.seed = options->seed,
                                        .node_type = options->node_type,
                                        .checks = options->checks,
                                        .max_steps = options->max_steps,
                                        .max_time_us = options->max_time_us};
    return sim_simulation_new_run(scenario, &all);
}

const struct sim_result *
sim_simulation_result(struct sim_simulation *simulation)
{
    const struct sim_run_result *all = sim_simulation_run_result(simulation);
    struct sim_result *result = &simulation->public_result;
    *result = (struct sim_result){
        .verdict = all->verdict,
        .violated = all->violated,
        .n_unmet = all->n_unmet,
        .check = all->check,
        .rule = all->rule,
        .seed = all->seed,
        .hash = all->hash,
        .time_us = all->time_us,
        .steps = all->steps,
        .elections = all->elections,
        .highest_term = all->highest_term,
        .commits = all->commits,
        .crashes = all->crashes,
        .restarts = all->restarts,
        .faults = all->faults,
        .messages_sent = all->messages_sent,
        .messages_delivered = all->messages_delivered,
        .messages_dropped = all->messages_dropped,
        .messages_duplicated = all->messages_duplicated,
        .bytes_sent = all->bytes_sent,
        .writes = all->writes,
        .proposals = all->proposals,
        .proposals_answered = all->proposals_answered,
        .reads = all->reads,
        .snapshots = all->snapshots,
        .installs = all->installs,
    };
    static_assert(sizeof result->violation.text == sizeof all->violation.text);
    memcpy(result->violation.text, all->violation.text,
           sizeof result->violation.text);
    memcpy(result->contract, all->contract, sizeof result->contract);
    memcpy(result->unmet, all->unmet, sizeof result->unmet);
    return result;
}
