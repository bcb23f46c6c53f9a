/* Repeats the run that detected a mutant: on the control, and without each
 * nemesis in turn, an "ablation", to learn which are required. A "start" is one
 * search for one mutant, and a "task" is one worker's job. */
#include "tools/command/subcommands/hunt/internal.h"

#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"

static struct hunt_start *start_of(const struct task *task)
{
    return hunt_start_of(task->hunter->hunt, task->mutant, task->start);
}

static bool fails_like_original(const struct task *task,
                                const struct outcome *outcome)
{
    char what[FAILURE_WHAT_SIZE];
    hunt__name_outcome(outcome, what);
    return strcmp(what, start_of(task)->what) == 0;
}

static void record_ablation(struct task *task, const struct outcome *outcome);

static void begin_ablation(const struct task *found, uint32_t nemesis)
{
    struct hunter *hunter = found->hunter;
    struct hunt_start *at = start_of(found);
    struct sim_text list = {0};
    for (uint32_t i = 0; i < hunter->hunt->scenarios[at->scenario].n_nemeses;
         i++) {
        if (nemesis == ALL_NEMESES ? at->drawn[i] : i == nemesis) {
            sim_text_add(&list, "%s/nemeses/%u", list.size > 0 ? "," : "", i);
        }
    }
    const struct task task = {.hunter = hunter,
                              .mutant = found->mutant,
                              .start = found->start,
                              .nemesis = nemesis,
                              .without = list.bytes,
                              .take = record_ablation};
    const char *program = hunter->hunt->corpus->mutants[task.mutant].executable;
    at->n_open++;
    driver_add(&hunter->driver, hunt__single_job(&task, program));
}

static void record_ablation(struct task *task, const struct outcome *outcome)
{
    struct hunt_start *at = start_of(task);
    bool differs = !fails_like_original(task, outcome);
    at->n_open--;
    if (task->nemesis == ALL_NEMESES) {
        at->any_of_several = differs;
    } else {
        at->needed[task->nemesis] = differs;
        at->n_needed += differs ? 1 : 0;
        if (at->n_open == 0 && at->n_needed == 0) {
            begin_ablation(task, ALL_NEMESES);
        }
    }
}

static void record_control_run(struct task *task, const struct outcome *outcome)
{
    struct hunter *hunter = task->hunter;
    struct hunt_start *at = start_of(task);
    if (hunt__has_quit(outcome)) {
        driver_give_up(&hunter->driver, task->job.executable,
                       "the control did not report its run");
        return;
    }
    at->checked = true;
    at->shared = fails_like_original(task, outcome);
    hunter->n_found += at->shared ? 0 : 1;
    hunt__print_mutant(hunter, task->mutant);
}

void hunt__examine_find(const struct task *found)
{
    struct hunter *hunter = found->hunter;
    struct hunt_start *at = start_of(found);
    const struct hunt_scenario *scenario =
        &hunter->hunt->scenarios[at->scenario];
    const struct task check = {.hunter = hunter,
                               .mutant = found->mutant,
                               .start = found->start,
                               .take = record_control_run};
    driver_add(&hunter->driver,
               hunt__single_job(&check, hunter->hunt->options.control));
    at->drawn = sim_calloc(scenario->n_nemeses, sizeof *at->drawn);
    at->needed = sim_calloc(scenario->n_nemeses, sizeof *at->needed);
    hunt__draw(scenario, at, at->drawn);
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        if (at->drawn[i]) {
            begin_ablation(found, i);
        }
    }
}
