#undef NDEBUG
/* The command lines of a sweep's workers. */
#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/simulation.h"
#include "tools/cli/input.h"
#include "tools/commands/sweep/internal.h"
#include "tools/load/node.h"
#include "tools/report/report.h"
#include "tools/run/batches.h"

/* Words of a command line, and its end. */
#define MAX_WORDS 23u

struct words {
    const char *argv[MAX_WORDS];
    size_t count;
    char seeds[64], steps[48], time[48], twice[48], alike[48];
};

static void add(struct words *words, const char *word)
{
    assert(words->count + 1 < MAX_WORDS);
    words->argv[words->count++] = word;
}

/* What all workers are told: `raftsim run`, as one line of JSON a run, within
 * the limits. */
static void begin(struct words *words, const struct sweep_options *options)
{
    *words = (struct words){.count = 0};
    add(words, options->executable);
    add(words, "run");
    add(words, "--json");
    if (input_expects_rules()) {
        add(words, "--rules");
    }
    if (!node_is_builtin(options->node)) {
        add(words, "--node");
        add(words, options->node);
    }
    if (options->max_steps != SIM_UNLIMITED) {
        snprintf(words->steps, sizeof words->steps, "--max-steps=%" PRIu64,
                 options->max_steps);
        add(words, words->steps);
    }
    if (options->max_time_us > 0) {
        snprintf(words->time, sizeof words->time,
                 "--max-virtual-time=%" PRIu64 "ms",
                 options->max_time_us / 1000u);
        add(words, words->time);
    }
    if (options->double_check > 0) {
        snprintf(words->twice, sizeof words->twice, "--double-check=%" PRIu64,
                 options->double_check);
        add(words, words->twice);
    }
}

/* It leaves the file of a failure before it tells of it. */
static void ask_for_files_of_failures(struct words *words,
                                      const struct sweep_options *options)
{
    add(words, "--failures");
    add(words, options->failures);
    if (options->max_alike != ALIKE_USUAL) {
        snprintf(words->alike, sizeof words->alike, "--max-alike=%" PRIu64,
                 options->max_alike);
        add(words, words->alike);
    }
}

/* A worker that hangs when this process is gone ends by its processor time. */
static void submit(struct sweeper *sweeper, const struct sweep_task *task,
                   struct words *words, uint64_t n_seeds)
{
    bool reads = task->kind == SWEEP_BATCHES;
    const struct sweep_options *options = &sweeper->sweep->options;
    struct pool_limits limits = {.cpu_us = options->silence_us * n_seeds,
                                 .silence_us = options->silence_us,
                                 .memory_bytes = options->memory_bytes};
    if (!reads) {
        add(words, "--");
        add(words, options->scenarios[sweeper->units[task->unit]->scenario]);
    }
    sweeper->tasks = sim_grow(sweeper->tasks, &sweeper->tasks_capacity,
                              sweeper->n_tasks + 1, sizeof *sweeper->tasks);
    uint32_t job = reads
                       ? pool_submit_reader(sweeper->pool, words->argv, &limits)
                       : pool_submit(sweeper->pool, words->argv, &limits);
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
    struct words words;
    begin(&words, &sweeper->sweep->options);
    add(&words, "--seeds=-");
    if (sweeper->sweep->options.guided) {
        add(&words, "--guided");
    }
    ask_for_files_of_failures(&words, &sweeper->sweep->options);
    submit(sweeper, &task, &words,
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
    struct words words;
    uint64_t first = unit->seeds.first + unit->n_done;
    begin(&words, &sweeper->sweep->options);
    snprintf(words.seeds, sizeof words.seeds, "--seeds=%" PRIu64 "..%" PRIu64,
             first, unit->seeds.last);
    add(&words, words.seeds);
    if (sweeper->sweep->options.guided && !unit->unguided) {
        add(&words, "--guided");
    }
    ask_for_files_of_failures(&words, &sweeper->sweep->options);
    submit(sweeper, &task, &words, unit->seeds.last - first + 1);
}

/* It tells its story on standard error, of which the pool keeps the end. */
void sweep__submit_story(struct sweeper *sweeper, size_t number, size_t failure)
{
    const struct unit *unit = sweeper->units[number];
    struct sweep_task task = {
        .kind = SWEEP_STORY, .unit = number, .failure = failure};
    struct words words;
    begin(&words, &sweeper->sweep->options);
    snprintf(words.seeds, sizeof words.seeds, "--seed=%" PRIu64,
             unit->failures[failure].seed);
    add(&words, words.seeds);
    if (unit->failures[failure].draws[0] != '\0') {
        add(&words, "--draws");
        add(&words, unit->failures[failure].draws);
    }
    add(&words, "--verbose");
    submit(sweeper, &task, &words, 1);
}

char *sweep__repeat(const struct sweep *sweep, const struct unit *unit,
                    uint64_t seed, const char *what)
{
    uint64_t every = sweep->options.double_check;
    bool twice =
        every > 0 && seed % every == 0 &&
        (strcmp(what, "not_repeatable") == 0 || strcmp(what, "died") == 0);
    struct sim_options how = {.seed = seed,
                              .checks = true,
                              .max_steps = sweep->options.max_steps,
                              .max_time_us = sweep->options.max_time_us};
    char *command = report_repeat(sweep->options.program,
                                  sweep->options.scenarios[unit->scenario],
                                  &how, NULL, twice, sweep->options.node);
    return draws_add(command, unit->draws);
}
