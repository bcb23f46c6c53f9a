#include "tools/command/subcommands/explain/explain_step.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/engine/run/records.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/why/state_table.h"
#include "sim/explain/why/why.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/report/report.h"
#include "tools/command/triage/failure/isolation.h"
#include "tools/command/triage/failure/post_mortem.h"
#include "tools/command/workers/runner/runner.h"

/* Each of the first four members is a callback, which finds the others. */
struct examination {
    struct isolated_work work;
    struct sim_trace_sink sink;
    struct sim_step_watcher watcher;
    struct runner_inspector inspector;

    const struct subject *subject;
    uint64_t step;
    bool all;

    uint64_t last_step;    /* The latest step that has ended. */
    struct sim_text trace; /* Of the step, and of the events just before it. */
    struct sim_text state; /* Empty if the step was not recorded. */
};

#define EXAMINATION_OF(member)                                                 \
    ((void *)((char *)(member) - offsetof(struct examination, member)))

static void take_lines(struct sim_trace_sink *sink, const char *text,
                       size_t size)
{
    struct examination *self = EXAMINATION_OF(sink);
    if (self->last_step < self->step) {
        sim_text_add(&self->trace, "%.*s", (int)size, text);
    }
}

static void end_step(struct sim_step_watcher *watcher,
                     const struct sim_observation *step, uint64_t hash)
{
    struct examination *self = EXAMINATION_OF(watcher);
    (void)hash;
    self->last_step = step->step;
}

static void take_state(struct runner_inspector *inspector,
                       const struct sim_simulation *simulation,
                       const struct sim_why_story *story)
{
    struct examination *self = EXAMINATION_OF(inspector);
    const struct sim_recorder *rec = sim_simulation_recorder(simulation);
    (void)story;
    for (uint32_t i = 0; i < rec->n_records; i++) {
        if (rec->records[i].kind == REC_STEP &&
            rec->records[i].step == self->step) {
            sim_why_add_state_table(&self->state, rec, i, self->all);
        }
    }
}

static void print_step(struct examination *self,
                       const struct sim_run_result *result)
{
    const struct subject *subject = self->subject;
    unsigned width = terminal_width(stdout);
    char *implementation = report_implementation(&subject->runner);
    char *title = sim_format("%s, seed %" PRIu64 ", step %" PRIu64 " (%s)",
                             input_name(subject->path), result->seed,
                             self->step, implementation);
    terminal_hang(stdout, TERMINAL_TITLE, title, 0, width);
    free(title);
    free(implementation);
    putchar('\n');

    char *rest = NULL;
    for (char *line = strtok_r(self->trace.bytes, "\n", &rest); line != NULL;
         line = strtok_r(NULL, "\n", &rest)) {
        size_t margin =
            sim_min(strcspn(line, "]") + strlen("] 64 "), strlen(line));
        fwrite(line, 1, margin, stdout);
        terminal_hang(stdout, TERMINAL_PLAIN, line + margin, (unsigned)margin,
                      width);
    }
    printf("\nThis is the state after the step:\n%s", self->state.bytes);
    if (result->violated && result->violation.step == self->step) {
        printf("\nA property is violated:\n");
        terminal_wrap(stdout, result->violation.text, 2, width);
    }
}

static enum exit_code examine(struct isolated_work *work)
{
    struct examination *self = EXAMINATION_OF(work);
    struct runner_options options = self->subject->runner;
    struct sim_run_options *simulation = &options.simulation;
    options.inspector = &self->inspector;
    simulation->trace = &self->sink;
    simulation->trace_from_step = self->step;
    simulation->watcher = &self->watcher;
    simulation->max_steps = sim_min(simulation->max_steps, self->step);

    struct progress_bar bar;
    struct runner_outcome outcome;
    struct sim_why_story story;
    sim_text_put(&self->trace, "");
    runner_catch_interrupt();
    progress_bar_start(&bar);
    if (runner_explain(self->subject->scenario, &options, &bar, 0, &outcome,
                       &story)) {
        sim_why_story_free(&story);
    }

    enum exit_code code = EXIT_BAD_INPUT;
    bool is_refused = program_report_refusal(simulation->node_type);
    if (outcome.interrupted) {
        code = EXIT_INTERRUPTED;
    } else if (!is_refused && self->state.size == 0) {
        complain("--step %" PRIu64 ": the run completes only %s; name an "
                 "earlier one",
                 self->step, sim_count(self->last_step, "step").text);
    } else if (!is_refused) {
        print_step(self, &outcome.result);
        code = EXIT_AS_EXPECTED;
    }
    free(self->trace.bytes);
    free(self->state.bytes);
    return code;
}

enum exit_code explain_step(const struct subject *subject, uint64_t step,
                            bool all)
{
    struct examination self = {
        .work = {examine, .repeats = &subject->artifact.failure},
        .sink = {take_lines},
        .watcher = {end_step},
        .inspector = {take_state},
        .subject = subject,
        .step = step,
        .all = all};
    if (!isolation_is_needed_for(&subject->artifact, &subject->runner)) {
        return examine(&self.work);
    }

    struct death death;
    enum exit_code code;
    if (isolation_run(&self.work, &code, &death)) {
        return code;
    }
    complain("--step %" PRIu64 ": a node ends the process in step %" PRIu64
             "; name an earlier one",
             step, death.at.step);
    death_clear(&death);
    return EXIT_BROKEN;
}
