/* Makes the worker jobs of a hunt (a mutation test), and names failures. A task
 * is a job with the mutant, scenarios and seeds that it is for. */
#include "tools/command/subcommands/hunt/internal.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/workers/jobs/outcome.h"
#include "tools/command/workers/runner/guide.h"
#include "tools/command/workers/runner/request.h"

/* Processor time for repeating one run: ten times what a run may take. */
#define SINGLE_RUN_CPU_US UINT64_C(5000000)

static bool pass_outcome_to_task(struct job *self, struct outcome *outcome)
{
    struct task *task = (struct task *)self;
    task->take(task, outcome);
    outcome_clear(outcome);
    return !task->is_over;
}

static void count_and_free_task(struct job *self)
{
    struct task *task = (struct task *)self;
    if (self->has_begun && task->mutant != NO_MUTANT) {
        hunt_start_of(task->hunter->hunt, task->mutant, task->start)->begun =
            true;
    }
    task->hunter->n_done++;
    free(task->without);
    free(task);
}

static struct job *new_job(const struct task *task, const char *program,
                           uint64_t cpu_us)
{
    struct task *copy = sim_calloc(1, sizeof *copy);
    *copy = *task;
    copy->job = (struct job){.request = task->hunter->hunt->options.request,
                             .executable = program,
                             .limits = {.cpu_us = cpu_us,
                                        .silence_us = WORKERS_SILENCE_US,
                                        .memory_bytes = WORKERS_MEMORY_BYTES},
                             .refusal = REFUSAL_ALWAYS,
                             .take = pass_outcome_to_task,
                             .end = count_and_free_task};
    task->hunter->n_tasks++;
    return &copy->job;
}

struct job *hunt__seeds_job(const struct task *task, const char *program,
                            uint64_t cpu_us)
{
    const struct hunt_ground *ground =
        &task->hunter->hunt->grounds[task->ground];
    struct job *job = new_job(task, program, cpu_us);
    uint64_t first =
        guide_next_start(&job->request, (task->start + 1) * HUNT_SEED_DISTANCE);
    job->request.until_failure = true;
    job->request.seeds = (struct option_seeds){
        .given = true, .range = {first, first + HUNT_SEED_DISTANCE - 1}};
    job->files = ground->paths;
    job->n_files = ground->n_scenarios;
    return job;
}

struct job *hunt__single_job(const struct task *task, const char *program)
{
    const struct hunt *hunt = task->hunter->hunt;
    const struct hunt_start *at =
        hunt_start_of(hunt, task->mutant, task->start);
    struct job *job = new_job(task, program, SINGLE_RUN_CPU_US);
    job->request = run_request_single(&job->request, at->seed, false);
    job->request.without = task->without;
    memcpy(job->request.draws, at->draws, DRAWS_SIZE);
    job->files = (const char *const *)&hunt->scenarios[at->scenario].path;
    job->n_files = 1;
    return job;
}

void hunt__name_outcome(const struct outcome *outcome,
                        char what[FAILURE_WHAT_SIZE])
{
    static const char *const deaths[] = {
        [DEATH_SIGNAL] = "crash",    [DEATH_SILENCE] = "hang",
        [DEATH_CPU_LIMIT] = "hang",  [DEATH_LONG_LINE] = "garbage",
        [DEATH_GARBAGE] = "garbage", [DEATH_STOPPED] = "hang",
    };
    const struct failed_run *failure = outcome->failure;
    if (failure == NULL) {
        what[0] = '\0';
    } else if (failure->id.death == DEATH_EXIT) {
        snprintf(what, FAILURE_WHAT_SIZE, "exit %d", failure->exit_code);
    } else {
        snprintf(what, FAILURE_WHAT_SIZE, "%s",
                 failure->id.death == DEATH_NONE ? failure->id.what
                                                 : deaths[failure->id.death]);
    }
}

bool hunt__has_quit(const struct outcome *outcome)
{
    const struct failed_run *failure = outcome->failure;
    return failure != NULL && failure->id.death == DEATH_EXIT &&
           failure->exit_code == 0;
}
