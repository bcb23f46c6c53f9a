#define _XOPEN_SOURCE 700

#include "tools/commands/shrink/trials.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

#include "sim/base/memory.h"
#include "tools/cli/wall_clock.h"
#include "tools/process/pool.h"
#include "tools/run/runner.h"

/* No run takes longer, in seconds of a processor: who hangs, hangs. */
#define CPU_LIMIT_S 20u

uint64_t trial_weight(const struct trial_result *result)
{
    return (result->faults + result->operations) * 20 + result->steps;
}

bool trials_are_over(const struct trials *trials)
{
    return runner_is_interrupted() || wall_clock_us() >= trials->deadline_us;
}

static struct trial_result trial_result_of(const struct sim_result *end)
{
    return (struct trial_result){
        .found = true,
        .seed = end->seed,
        .steps = end->violated ? end->violation.step : end->steps,
        .time_us = end->violated ? end->violation.time_us : end->time_us,
        .faults = end->faults,
        .operations = end->proposals,
    };
}

void trials_run_child(const struct trials *trials, struct child *child,
                      const struct child_options *options)
{
    child_start(child, options);
    while (!child_wait(child, CHILD_TURN_US) && !trials_are_over(trials)) {
    }
    child_finish(child, CHILD_STOPPED);
}

/* --- the run that is to be shrunk ----------------------------------------- */

/* In memory that is shared with its process. */
struct first {
    struct child_work base;
    const struct sim_scenario *scenario;
    struct runner_options runner;
    struct failure failure;
    struct trial_result found;
};

static int run_first(struct child_work *self)
{
    struct first *first = (struct first *)self;
    struct runner_outcome outcome;
    signal(SIGINT, SIG_IGN); /* the parent ends this one */
    runner_run(first->scenario, &first->runner, NULL, &outcome);
    failure_of(&first->failure, &outcome.result, false);
    first->found = trial_result_of(&outcome.result);
    return 0;
}

bool trials_first(struct trials *trials, const struct sim_scenario *scenario,
                  uint64_t seed, struct failure *failure,
                  struct trial_result *found)
{
    struct first *first = child_share(sizeof *first);
    struct child child;
    *first =
        (struct first){.base = {run_first},
                       .scenario = scenario,
                       .runner.simulation = {.seed = seed,
                                             .node_type = trials->node_type,
                                             .checks = true,
                                             .max_steps = SIM_UNLIMITED},
                       .found = {.found = true, .seed = seed}};
    trials_run_child(trials, &child,
                     &(struct child_options){.work = &first->base});
    *failure = first->failure;
    *found = first->found;
    child_unshare(first, sizeof *first);
    if (!child.end.returned) {
        failure_of_death(failure, &child.end);
    }
    trials->error = child.end.kind == CHILD_NOT_STARTED ? child.end.code : 0;
    return trials->error == 0 && child.end.kind != CHILD_STOPPED;
}

/* --- in the process of a trial -------------------------------------------- */

/* A trial under way, in memory that is shared with its process. */
struct attempt {
    struct child_work base;
    const struct trials *trials;
    const struct trial *trial;
    uint64_t runs;              /* that were begun */
    struct trial_result so_far; /* of the latest, if a death is looked for */
    struct trial_result result;
};

static void limit_processor_time(void)
{
    struct rusage used;
    getrusage(RUSAGE_SELF, &used);
    rlim_t until = (rlim_t)used.ru_utime.tv_sec + (rlim_t)used.ru_stime.tv_sec +
                   CPU_LIMIT_S;
    struct rlimit limit = {.rlim_cur = until, .rlim_max = RLIM_INFINITY};
    setrlimit(RLIMIT_CPU, &limit);
}

/* A node may end the process in any step. If that is looked for, `so_far` is up
 * to date before each. */
static struct trial_result run_one(struct attempt *attempt,
                                   const struct sim_scenario *scenario,
                                   uint64_t seed, uint64_t max_steps)
{
    const struct trials *trials = attempt->trials;
    const struct sim_options options = {.seed = seed,
                                        .node_type = trials->node_type,
                                        .checks = true,
                                        .max_steps = max_steps};
    uint64_t events = trials->wanted.type == FAILURE_DIED ? 1 : UINT64_MAX;
    struct failure failure;
    attempt->runs++;
    attempt->so_far = (struct trial_result){.found = true, .seed = seed};
    struct sim_simulation *simulation = sim_simulation_new(scenario, &options);
    limit_processor_time();
    while (sim_simulation_advance(simulation, events) == SIM_VERDICT_RUNNING) {
        attempt->so_far = trial_result_of(sim_simulation_result(simulation));
        attempt->so_far.seed = seed;
    }
    const struct sim_result *end = sim_simulation_result(simulation);
    struct trial_result result = trial_result_of(end);
    failure_of(&failure, end, false);
    result.found = failure_equal(&failure, &trials->wanted);
    sim_simulation_free(simulation);
    return result;
}

static int run_trial(struct child_work *self)
{
    struct attempt *attempt = (struct attempt *)self;
    const struct trial *trial = attempt->trial;
    struct trial_result best = {.found = false};
    struct sim_scenario_problems problems;
    uint64_t max_steps = trial->max_steps;
    struct sim_scenario *scenario = sim_scenario_parse(
        trial->text, strlen(trial->text), &trial->first_seed, &problems);
    signal(SIGTERM, SIG_DFL);
    for (uint32_t i = 0; scenario != NULL && i < trial->n_seeds; i++) {
        struct trial_result result =
            run_one(attempt, scenario, trial->first_seed + i, max_steps);
        if (trial->every_seed && !result.found) {
            return 0;
        }
        if (result.found &&
            (!best.found || trial_weight(&result) < trial_weight(&best))) {
            best = result;
        }
        if (best.found && trial->all_seeds && best.steps < max_steps) {
            max_steps = best.steps;
        }
        if (best.found && !trial->all_seeds && !trial->every_seed) {
            break;
        }
    }
    attempt->result = best;
    return 0;
}

/* --- in the process that waits -------------------------------------------- */

/* Trial i is job i of the pool. */
struct crowd {
    struct pool_client client;
    struct trials *trials;
    struct pool *pool;
    struct attempt *attempts;
    size_t n;
    bool first;
    size_t found; /* the first, or the best so far; `n`: none */
};

static void stop_all(const struct crowd *crowd)
{
    for (uint32_t job = 0; job < crowd->n; job++) {
        pool_stop(crowd->pool, job);
    }
}

/* Ends come in the order of the trials. */
static void take_end(struct pool_client *self, uint32_t job,
                     const struct child_end *end)
{
    struct crowd *crowd = (struct crowd *)self;
    struct attempt *attempt = &crowd->attempts[job];
    struct failure death;
    /* Those behind the first count for nothing: how far they came depends on
     * the number of workers. */
    if (end->kind == CHILD_STOPPED || end->kind == CHILD_INTERRUPTED) {
        return;
    }
    crowd->trials->n_runs += attempt->runs;
    if (end->kind == CHILD_NOT_STARTED) {
        crowd->trials->error = end->code;
    } else if (!end->returned) {
        failure_of_death(&death, end);
        attempt->result = attempt->so_far;
        attempt->result.found = failure_equal(&death, &crowd->trials->wanted);
    }
    if (attempt->result.found &&
        (crowd->found == crowd->n ||
         trial_weight(&attempt->result) <
             trial_weight(&crowd->attempts[crowd->found].result))) {
        crowd->found = job;
        if (crowd->first) {
            stop_all(crowd);
        }
    }
}

static void look_at_clock(struct pool_client *self)
{
    struct crowd *crowd = (struct crowd *)self;
    if (trials_are_over(crowd->trials)) {
        stop_all(crowd);
    }
}

size_t trials_run(struct trials *trials, const struct trial *list, size_t n,
                  bool first, struct trial_result *result)
{
    if (n == 0 || trials_are_over(trials)) {
        return n;
    }
    uint32_t workers = pool_afford(trials->workers);
    const struct pool_options options = {.workers = workers > 0 ? workers : 1,
                                         .ordered = true};
    const struct pool_limits limits = {.memory_bytes = WORKERS_MEMORY_BYTES};
    struct crowd crowd = {.client = {.end = take_end, .turn = look_at_clock},
                          .trials = trials,
                          .attempts = child_share(n * sizeof(struct attempt)),
                          .n = n,
                          .first = first,
                          .found = n};
    crowd.pool = pool_new(&options, &crowd.client);
    for (size_t i = 0; i < n; i++) {
        crowd.attempts[i] = (struct attempt){
            .base = {run_trial}, .trials = trials, .trial = &list[i]};
        pool_submit_work(crowd.pool, &crowd.attempts[i].base, &limits);
    }
    pool_run(crowd.pool);
    pool_free(crowd.pool);
    size_t found = !first && trials_are_over(trials) ? n : crowd.found;
    if (found < n) {
        *result = crowd.attempts[found].result;
    }
    child_unshare(crowd.attempts, n * sizeof(struct attempt));
    return found;
}
