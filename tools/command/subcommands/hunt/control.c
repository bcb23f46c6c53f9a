/* Runs the control of a mutation test: the unmutated build, on the scenarios (a
 * "ground") and seeds (a "start") that the mutants had. Any failure of it is a
 * false alarm. */
#include "tools/command/cli/progress_bar.h"
#include "tools/command/subcommands/hunt/internal.h"

#include <inttypes.h>
#include <stdio.h>

/* Returns whether the control has run as much as the longest mutant search. */
static bool has_run_enough(const struct task *task,
                           const struct hunt_control *control)
{
    const struct hunt *hunt = task->hunter->hunt;
    uint64_t runs = 0;
    uint64_t cpu_us = 0;
    for (size_t m = 0; m < hunt->corpus->count; m++) {
        const struct hunt_start *at = hunt_start_of(hunt, m, task->start);
        if (hunt->ground_of[m] == task->ground) {
            runs = at->runs > runs ? at->runs : runs;
            cpu_us = at->cpu_us > cpu_us ? at->cpu_us : cpu_us;
        }
    }
    return control->cpu_us >= cpu_us &&
           (control->runs >= runs ||
            control->cpu_us >= hunt->options.budget_us);
}

static void record_control_run(struct task *task, const struct outcome *outcome)
{
    struct driver *driver = &task->hunter->driver;
    const struct hunt *hunt = task->hunter->hunt;
    struct hunt_control *control =
        hunt__control_at(hunt, task->ground, task->start);
    control->cpu_us = outcome->cpu_us;
    if (hunt__has_quit(outcome)) {
        driver_give_up(driver, task->job.executable,
                       "the control stopped by itself");
        return;
    }
    control->runs++;
    control->steps += outcome->steps;
    control->over = outcome->failure != NULL || has_run_enough(task, control);
    task->is_over = control->over;
    if (outcome->failure != NULL) {
        hunt__name_outcome(outcome, control->what);
        control->scenario =
            hunt->grounds[task->ground].scenarios[outcome->file];
        control->seed = outcome->seed;
        progress_bar_clear(&driver->bar);
        fprintf(stderr,
                "FALSE ALARM: the control ended with '%s': %s run %s --seed "
                "%" PRIu64 "\n",
                control->what, hunt->options.control,
                task->job.files[outcome->file], control->seed);
    }
}

void hunt__begin_control(struct hunter *hunter, uint32_t ground, uint32_t start)
{
    struct hunt *hunt = hunter->hunt;
    bool any = false;
    for (size_t m = 0; m < hunt->corpus->count; m++) {
        if (hunt->ground_of[m] != ground) {
            continue;
        }
        enum hunt_state state = hunt_start_of(hunt, m, start)->state;
        if (state == HUNT_PENDING) {
            return;
        }
        any = any || state != HUNT_SKIPPED;
    }
    struct hunt_control *control = hunt__control_at(hunt, ground, start);
    const struct task task = {.hunter = hunter,
                              .mutant = NO_MUTANT,
                              .ground = ground,
                              .start = start,
                              .take = record_control_run};
    if (any && !control->begun) {
        control->begun = true;
        driver_add(&hunter->driver,
                   hunt__seeds_job(&task, hunt->options.control, 0));
    }
}
