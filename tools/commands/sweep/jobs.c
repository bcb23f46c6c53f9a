#undef NDEBUG
/* The command lines of a sweep's workers. */
#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/commands/sweep/internal.h"
#include "tools/run/batches.h"

/* A worker that hangs when this process is gone ends by its processor time. */
static void submit(struct sweeper *sweeper, const struct sweep_task *task,
                   const struct run_request *request, uint64_t n_seeds)
{
    bool reads = task->kind == SWEEP_BATCHES;
    const struct sweep_options *options = &sweeper->sweep->options;
    struct pool_limits limits = {.cpu_us = options->silence_us * n_seeds,
                                 .silence_us = options->silence_us,
                                 .memory_bytes = options->memory_bytes};
    struct arguments words = run_request_argv(
        request, options->executable, "run",
        &options->scenarios[sweeper->units[task->unit]->scenario],
        reads ? 0 : 1);
    sweeper->tasks = sim_grow(sweeper->tasks, &sweeper->tasks_capacity,
                              sweeper->n_tasks + 1, sizeof *sweeper->tasks);
    uint32_t job = reads
                       ? pool_submit_reader(sweeper->pool, words.argv, &limits)
                       : pool_submit(sweeper->pool, words.argv, &limits);
    arguments_free(&words);
    assert(job == sweeper->n_tasks); /* tasks are found by job */
    sweeper->tasks[sweeper->n_tasks++] = *task;
    sweeper->units[task->unit]->n_open++;
    sweeper->n_open++;
}

/* --- many batches --------------------------------------------------------- */

/* What a process may take of processor time until it gets no further batch: as
 * much as one batch, so that with its last one it stays within twice that. */
static uint64_t batch_cpu_us(const struct sweeper *sweeper)
{
    return sweeper->sweep->options.silence_us *
           sweep_report_batch(&sweeper->sweep->report);
}

static void say_batch(struct sweeper *sweeper, uint32_t job, size_t number)
{
    const struct unit *unit = sweeper->units[number];
    struct sim_text text = {0};
    sim_text_add(&text, "%" PRIu64 "..%" PRIu64 " %s", unit->seeds.first,
                 unit->seeds.last,
                 sweeper->sweep->options.scenarios[unit->scenario]);
    pool_say(sweeper->pool, job, text.bytes, strlen(text.bytes) + 1);
    free(text.bytes);
}

void sweep__submit_batches(struct sweeper *sweeper, size_t number)
{
    if (!sweeper->sweep->options.reuses_workers) {
        sweep__submit_batch(sweeper, number);
        return;
    }
    struct sweep_task task = {
        .kind = SWEEP_BATCHES, .unit = number, .n_enough = sweeper->n_enough};
    struct run_request request = sweeper->sweep->options.request;
    request.seeds.from_input = true;
    submit(sweeper, &task, &request,
           (uint64_t)sweep_report_batch(&sweeper->sweep->report) * 2);
    say_batch(sweeper, (uint32_t)sweeper->n_tasks - 1, number);
}

void sweep__hand_batch(struct sweeper *sweeper, uint32_t job, size_t number)
{
    sweeper->tasks[job].unit = number;
    sweeper->units[number]->n_open++;
    say_batch(sweeper, job, number);
}

bool sweep__may_go_on(const struct sweeper *sweeper, uint32_t job)
{
    return sweeper->n_open <= sweeper->sweep->options.workers &&
           sweeper->tasks[job].n_enough == sweeper->n_enough &&
           pool_cpu_us(sweeper->pool, job) < batch_cpu_us(sweeper);
}

/* --- one ------------------------------------------------------------------ */

void sweep__submit_batch(struct sweeper *sweeper, size_t number)
{
    const struct unit *unit = sweeper->units[number];
    struct sweep_task task = {.kind = SWEEP_BATCH, .unit = number};
    struct run_request request = sweeper->sweep->options.request;
    uint64_t first = unit->seeds.first + unit->n_done;
    request.seeds = (struct option_seeds){.given = true,
                                          .range = {first, unit->seeds.last}};
    request.guided = request.guided && !unit->unguided;
    submit(sweeper, &task, &request, unit->seeds.last - first + 1);
}

/* It tells its story on standard error, of which the pool keeps the end. */
void sweep__submit_story(struct sweeper *sweeper, size_t number, size_t failure)
{
    const struct unit *unit = sweeper->units[number];
    struct sweep_task task = {
        .kind = SWEEP_STORY, .unit = number, .failure = failure};
    const struct run_request *all = &sweeper->sweep->options.request;
    uint64_t seed = unit->failures[failure].seed;
    struct run_request request =
        run_request_single(all, seed, run_request_is_twice(all, seed));
    memcpy(request.draws, unit->failures[failure].draws, DRAWS_SIZE);
    request.failures = NULL;
    request.verbose = true;
    submit(sweeper, &task, &request, 1);
}

char *sweep__repeat(const struct sweep *sweep, const struct unit *unit,
                    uint64_t seed, const char *what)
{
    const struct sweep_options *options = &sweep->options;
    bool twice =
        run_request_is_twice(&options->request, seed) &&
        (strcmp(what, "not_repeatable") == 0 || strcmp(what, "died") == 0);
    struct run_request single =
        run_request_single(&options->request, seed, twice);
    memcpy(single.draws, unit->draws, DRAWS_SIZE);
    return run_request_command(&single, options->program, "run",
                               options->scenarios[unit->scenario]);
}
