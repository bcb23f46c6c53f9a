#undef NDEBUG
/* The command lines of a hunt's workers. */
#include "tools/commands/hunt/internal.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/jobs/workers.h"

/* Ten times what a single run may take. */
#define SINGLE_CPU_US UINT64_C(5000000)

static void submit(struct hunter *hunter, const struct task *task,
                   struct arguments words, uint64_t cpu_us)
{
    struct pool_limits limits = {.cpu_us = cpu_us,
                                 .silence_us = WORKERS_SILENCE_US,
                                 .memory_bytes = WORKERS_MEMORY_BYTES};
    hunter->tasks = sim_grow(hunter->tasks, &hunter->capacity,
                             hunter->n_tasks + 1, sizeof *hunter->tasks);
    uint32_t job = pool_submit(hunter->pool, words.argv, &limits);
    arguments_free(&words);
    assert(job == hunter->n_tasks); /* tasks are found by job */
    hunter->tasks[hunter->n_tasks++] = *task;
}

/* A guided hunt begins with a round of seeds (tools/run/guide.h), not within
 * one. */
static uint64_t first_seed(const struct hunt *hunt, uint32_t start)
{
    return (start + 1) * HUNT_SEED_DISTANCE +
           (hunt->options.request.guided ? 1 : 0);
}

/* All seeds of a start, through all scenarios of the ground. */
static void submit_seeds(struct hunter *hunter, const struct task *task,
                         const char *program, uint64_t cpu_us)
{
    const struct hunt *hunt = hunter->hunt;
    const struct hunt_ground *ground = &hunt->grounds[task->ground];
    struct run_request request = hunt->options.request;
    struct arguments files = {0};
    uint64_t first = first_seed(hunt, task->start);
    request.until_failure = true;
    request.seeds = (struct option_seeds){
        .given = true, .range = {first, first + HUNT_SEED_DISTANCE - 1}};
    for (uint32_t i = 0; i < ground->n_scenarios; i++) {
        arguments_add(&files, "%s", hunt->scenarios[ground->scenarios[i]].path);
    }
    submit(hunter, task,
           run_request_argv(&request, program, "run", files.argv, files.count),
           cpu_us);
    arguments_free(&files);
}

void hunt__submit_start(struct hunter *hunter, uint32_t mutant, uint32_t start)
{
    struct task task = {.kind = TASK_HUNT,
                        .mutant = mutant,
                        .ground = hunter->hunt->ground_of[mutant],
                        .start = start};
    submit_seeds(hunter, &task,
                 hunter->hunt->corpus->mutants[mutant].executable,
                 hunter->hunt->options.budget_us);
}

/* It ends when it has done as much as the longest hunt. */
void hunt__submit_control(struct hunter *hunter, uint32_t ground,
                          uint32_t start)
{
    struct task task = {.kind = TASK_CONTROL, .ground = ground, .start = start};
    struct hunt_control *control =
        hunt__control_at(hunter->hunt, ground, start);
    control->begun = true;
    control->job = (uint32_t)hunter->n_tasks;
    submit_seeds(hunter, &task, hunter->hunt->options.control, 0);
}

/* The list for --without; to be freed. */
static char *list_nemeses(const struct hunt_start *at, uint32_t nemesis)
{
    size_t room = (size_t)at->n_nemeses * 24 + 32;
    char *list = sim_calloc(room, 1);
    size_t size = 0;
    for (uint32_t i = 0; i < at->n_nemeses; i++) {
        bool wanted = nemesis == ALL_NEMESES ? at->drawn[i] : i == nemesis;
        if (wanted) {
            size +=
                (size_t)snprintf(list + size, room - size,
                                 "%s/nemeses/%" PRIu32, size > 0 ? "," : "", i);
        }
    }
    return list;
}

/* One run again. `without`: NULL, or the nemeses that are left out. */
static void submit_run(struct hunter *hunter, const struct task *task,
                       const char *program, const char *without)
{
    struct hunt *hunt = hunter->hunt;
    const struct hunt_start *at =
        hunt_start_of(hunt, task->mutant, task->start);
    const char *path = hunt->scenarios[at->scenario].path;
    struct run_request request =
        run_request_single(&hunt->options.request, at->seed, false);
    memcpy(request.draws, at->draws, DRAWS_SIZE);
    request.without = without;
    submit(hunter, task, run_request_argv(&request, program, "run", &path, 1),
           SINGLE_CPU_US);
}

void hunt__submit_ablation(struct hunter *hunter, uint32_t mutant,
                           uint32_t start, uint32_t nemesis)
{
    struct task task = {.kind = TASK_ABLATION,
                        .mutant = mutant,
                        .start = start,
                        .nemesis = nemesis};
    char *without =
        list_nemeses(hunt_start_of(hunter->hunt, mutant, start), nemesis);
    submit_run(hunter, &task, hunter->hunt->corpus->mutants[mutant].executable,
               without);
    free(without);
}

void hunt__submit_check(struct hunter *hunter, uint32_t mutant, uint32_t start)
{
    struct task task = {.kind = TASK_CHECK, .mutant = mutant, .start = start};
    submit_run(hunter, &task, hunter->hunt->options.control, NULL);
}

void hunt__place_run(const struct hunt *hunt, uint32_t ground, uint32_t start,
                     uint64_t run, uint32_t *scenario, uint64_t *seed)
{
    uint32_t n = hunt->grounds[ground].n_scenarios;
    *scenario = hunt->grounds[ground].scenarios[run % n];
    *seed = first_seed(hunt, start) + run / n;
}
