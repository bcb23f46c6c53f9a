/* Runs a hunt: takes its workers' outcomes, and starts further jobs. */
#include "tools/command/subcommands/hunt/internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/cli/progress_bar.h"

struct hunt_start *hunt_start_of(const struct hunt *hunt, size_t mutant,
                                 uint32_t start)
{
    return &hunt->starts[mutant * hunt->options.starts + start];
}

struct hunt_control *hunt__control_at(const struct hunt *hunt, uint32_t ground,
                                      uint32_t start)
{
    return &hunt->controls[ground * hunt->options.starts + start];
}

/* --- progress ------------------------------------------------------------- */

void hunt__print_mutant(struct hunter *hunter, uint32_t mutant)
{
    const struct hunt *hunt = hunter->hunt;
    for (uint32_t k = 0; k < hunt->options.starts; k++) {
        const struct hunt_start *at = hunt_start_of(hunt, mutant, k);
        if (at->state == HUNT_PENDING ||
            (at->state == HUNT_FOUND && !at->checked)) {
            return;
        }
    }
    if (!hunter->driver.bar.wanted) {
        fprintf(stderr, "%s: found in %u of %u trials\n",
                hunt->corpus->mutants[mutant].name, hunt_found(hunt, mutant),
                hunt_begun(hunt, mutant));
    }
}

static void show_progress(struct driver *self)
{
    struct hunter *hunter = (struct hunter *)self;
    const struct hunt *hunt = hunter->hunt;
    char text[128];
    if (!progress_bar_due(&self->bar)) {
        return;
    }
    snprintf(text, sizeof text,
             "%u found, %u escaped of %zu; %" PRIu64 " runs, %" PRIu64 "/s",
             hunter->n_found, hunter->n_escaped,
             hunt->corpus->count * hunt->options.starts, self->n_runs,
             progress_bar_rate(&self->bar, self->n_runs));
    progress_bar_draw(&self->bar, hunter->n_done,
                      hunter->n_tasks + hunter->n_first - hunter->next, text);
}

/* --- the hunts ------------------------------------------------------------ */

static void take_run(struct task *task, const struct outcome *outcome);

static struct job *start_job(struct hunter *hunter, uint32_t mutant,
                             uint32_t start)
{
    const struct hunt *hunt = hunter->hunt;
    const struct task task = {.hunter = hunter,
                              .mutant = mutant,
                              .ground = hunt->ground_of[mutant],
                              .start = start,
                              .take = take_run};
    return hunt__seeds_job(&task, hunt->corpus->mutants[mutant].executable,
                           hunt->options.budget_us);
}

/* Returns the job of the next start. They begin one by one, so that the check
 * and the ablations of a find need not wait until all starts are over. */
static struct job *next_start(struct driver *self)
{
    struct hunter *hunter = (struct hunter *)self;
    size_t count = hunter->hunt->corpus->count;
    while (hunter->next < hunter->n_first) {
        uint32_t mutant = (uint32_t)(hunter->next % count);
        uint32_t start = (uint32_t)(hunter->next++ / count);
        if (hunt_start_of(hunter->hunt, mutant, start)->state != HUNT_SKIPPED) {
            return start_job(hunter, mutant, start);
        }
    }
    return NULL;
}

/* Begins the mutant's next start, if one find is enough and none was made. */
static void go_on_once(const struct task *task, enum hunt_state state)
{
    struct hunter *hunter = task->hunter;
    struct hunt *hunt = hunter->hunt;
    if (state == HUNT_ESCAPED && task->start + 1 < hunt->options.starts &&
        hunt_start_of(hunt, task->mutant, task->start + 1)->state ==
            HUNT_PENDING) {
        driver_add(&hunter->driver,
                   start_job(hunter, task->mutant, task->start + 1));
    }
    for (uint32_t k = task->start + 1;
         state == HUNT_FOUND && k < hunt->options.starts; k++) {
        hunt_start_of(hunt, task->mutant, k)->state = HUNT_SKIPPED;
        hunt__begin_control(hunter, task->ground, k);
    }
}

static void end_start(const struct task *task, enum hunt_state state)
{
    struct hunter *hunter = task->hunter;
    hunt_start_of(hunter->hunt, task->mutant, task->start)->state = state;
    hunter->n_escaped += state == HUNT_ESCAPED ? 1 : 0;
    if (hunter->hunt->options.once) {
        go_on_once(task, state);
    }
    hunt__print_mutant(hunter, task->mutant);
    hunt__begin_control(hunter, task->ground, task->start);
}

/* Returns whether its budget has ended, other than during a long silence. */
static bool is_out_of_budget(const struct hunt_start *at,
                             const struct outcome *outcome)
{
    return outcome->failure != NULL &&
           outcome->failure->id.death == DEATH_CPU_LIMIT &&
           outcome->cpu_us < at->cpu_us + HUNT_HANG_CPU_US;
}

static void take_run(struct task *task, const struct outcome *outcome)
{
    const struct hunt *hunt = task->hunter->hunt;
    struct hunt_start *at = hunt_start_of(hunt, task->mutant, task->start);
    bool has_escaped = is_out_of_budget(at, outcome) || hunt__has_quit(outcome);
    at->begun = true;
    at->cpu_us = outcome->cpu_us;
    if (has_escaped) {
        end_start(task, HUNT_ESCAPED);
        return;
    }
    at->runs++;
    at->steps += outcome->steps;
    if (outcome->failure != NULL) {
        hunt__name_outcome(outcome, at->what);
        at->scenario = hunt->grounds[task->ground].scenarios[outcome->file];
        at->seed = outcome->seed;
        memcpy(at->draws, outcome->failure->draws, sizeof at->draws);
        end_start(task, HUNT_FOUND);
        hunt__examine_find(task);
    }
}

/* --- running and freeing -------------------------------------------------- */

bool hunt_init(struct hunt *hunt, const struct hunt_options *options,
               const struct corpus *corpus)
{
    *hunt = (struct hunt){.options = *options, .corpus = corpus};
    hunt->starts =
        sim_calloc(corpus->count * options->starts, sizeof *hunt->starts);
    if (!hunt__assign_grounds(hunt)) {
        return false;
    }
    for (size_t m = 0; m < corpus->count; m++) {
        for (uint32_t k = 1; k < options->starts; k++) {
            if (corpus->mutants[m].escapes != NULL) {
                hunt_start_of(hunt, m, k)->state = HUNT_SKIPPED;
            }
        }
    }
    hunt->n_controls = hunt->n_grounds * options->starts;
    hunt->controls = sim_calloc(hunt->n_controls, sizeof *hunt->controls);
    return driver_can_afford(options->workers); /* Now, not after hours. */
}

void hunt_run(struct hunt *hunt)
{
    uint32_t at_once = hunt->options.once ? 1 : hunt->options.starts;
    struct hunter hunter = {.driver = {.n_workers = hunt->options.workers,
                                       .next = next_start,
                                       .on_tick = show_progress},
                            .hunt = hunt,
                            .n_first = at_once * hunt->corpus->count};
    hunt->end = driver_run(&hunter.driver);
}

void hunt_free(struct hunt *hunt)
{
    for (size_t i = 0; i < hunt->corpus->count * hunt->options.starts; i++) {
        free(hunt->starts[i].drawn);
        free(hunt->starts[i].needed);
    }
    free(hunt->starts);
    free(hunt->controls);
    hunt__free_grounds(hunt);
}
