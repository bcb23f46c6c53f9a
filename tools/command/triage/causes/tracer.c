#include "tools/command/triage/causes/tracer.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/scenario/expand.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/guilty_place.h"
#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/jobs/examination.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/runner.h"

#define BATCH_SIZE 10u /* Seeds for one worker with an adapter. */

/* Examples whose runs are repeated together, one for each item of the plan. */
struct reruns {
    struct plan plan;
    const struct tracer *tracer;
    struct plan_item *items;
    struct finding_example **examples;
    size_t items_capacity, examples_capacity;
};

static struct plan_item item_of(const struct tracer *tracer,
                                const struct finding_example *example,
                                const char *folder)
{
    struct plan_item item = tracer->item_of(tracer, example);
    uint64_t seed = example->run.seed;
    item.request.seeds =
        (struct option_seeds){.given = true, .range = {seed, seed}};
    failed_run_aim(&example->run, &item.request);
    item.request.keep_going = false;
    item.request.identify = false;
    item.request.failures = folder;
    if (example->run.id.type != FAILURE_NOT_REPEATABLE &&
        example->run.id.type != FAILURE_DIED) {
        item.request.double_check = 0;
    }
    return item;
}

static void add_rerun(struct reruns *reruns, struct finding_example *example,
                      const char *folder, bool diagnoses)
{
    struct plan_item item = item_of(reruns->tracer, example, folder);
    size_t count = reruns->plan.n_items;
    /* A run that checks the rules has been recorded already. */
    item.request.diagnose =
        diagnoses &&
        (item.request.rules || example->run.steps <= RUNNER_MAX_RECORDED_STEPS);
    SIM_PUSH(reruns->examples, count, reruns->examples_capacity, example);
    SIM_PUSH(reruns->items, reruns->plan.n_items, reruns->items_capacity, item);
}

/* Keeps the diagnosis only if the run has failed in the same way again. */
static void take_rerun(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    (void)driver;
    const struct reruns *reruns = (struct reruns *)self;
    struct failed_run *run = &reruns->examples[batch->item]->run;
    if (batch->n_outcomes == 0 || batch->outcomes->failure == NULL) {
        return;
    }
    const struct failed_run *same = outcome_find(batch->outcomes, &run->id);
    const struct failed_run *again =
        same != NULL ? same : batch->outcomes->failure;
    const struct failed_run *saved = batch->outcomes->failure;
    if (saved->saved_path != NULL &&
        strcmp(saved->id.what, run->id.what) == 0) {
        failed_run_set(&run->saved_path, sim_strdup(saved->saved_path));
    }
    failed_run_set(&run->last_steps, sim_strdup(again->last_steps));
    if (reruns->items[batch->item].request.diagnose && same != NULL) {
        failed_run_set_diagnosis(run, &again->diagnosis);
    } else if (run->id.type == FAILURE_DIED) {
        diagnosis_copy_shared(&run->diagnosis, &again->diagnosis);
    }
}

static void take_turn(struct plan *self, struct driver *driver)
{
    (void)driver;
    const struct reruns *reruns = (struct reruns *)self;
    if (reruns->tracer->on_tick != NULL) {
        reruns->tracer->on_tick(reruns->tracer, "explaining failures");
    }
}

struct plan tracer_plan(const struct tracer *tracer)
{
    const struct plan *workers = tracer->workers;
    return (struct plan){.executable = workers->executable,
                         .n_workers = workers->n_workers,
                         .is_item_by_item = true,
                         .is_foreign = workers->is_foreign,
                         .silence_us = workers->silence_us,
                         .memory_bytes = workers->memory_bytes,
                         .refusal = workers->refusal,
                         .progress = PLAN_QUIET};
}

static struct reruns reruns_new(const struct tracer *tracer)
{
    struct reruns reruns = {tracer_plan(tracer), .tracer = tracer};
    reruns.plan.take = take_rerun;
    reruns.plan.on_tick = take_turn;
    reruns.plan.wants_last_steps = true;
    reruns.plan.silence_us =
        WORKERS_DIAGNOSIS_US +
        sim_max(reruns.plan.silence_us, node_run_timeout_us(tracer->type));
    return reruns;
}

/* Makes the runs, and frees `reruns`. */
static void run_all(struct reruns *reruns)
{
    reruns->plan.items = reruns->items;
    if (reruns->plan.n_items > 0 && !runner_is_interrupted()) {
        plan_run(&reruns->plan);
    }
    for (size_t i = 0; i < reruns->plan.n_items; i++) {
        free((char *)reruns->items[i].path);
    }
    free(reruns->items);
    free(reruns->examples);
}

/* --- scenarios as texts --------------------------------------------------- */

char *tracer_scenario_of(const struct tracer *tracer,
                         const struct finding_example *example,
                         struct sim_continuation continuation)
{
    struct plan_item item = item_of(tracer, example, NULL);
    size_t size = 0;
    item.request.continuation = continuation;
    item.request.only_rule = NULL;
    char *text = run_request_check(&item.request, item.path)
                     ? run_request_read(&item.request, item.path, &size)
                     : NULL;
    char *expanded = text != NULL
                         ? sim_scenario_expand(text, size, example->run.seed)
                         : NULL;
    free(text);
    free((char *)item.path);
    return expanded;
}

struct plan_item tracer_item_of_file(const struct tracer *tracer,
                                     const char *path)
{
    const struct run_request *usual = tracer->request;
    const struct run_request request = {.node = usual->node,
                                        .type = tracer->type,
                                        .max_steps = usual->max_steps,
                                        .max_time_us = usual->max_time_us,
                                        .max_alike = usual->max_alike,
                                        .identify = true,
                                        .brief = true};
    return (struct plan_item){request, tracer->type, path, .is_scratch = true};
}

struct plan_item tracer_item_of_text(const struct tracer *tracer,
                                     const char *text, struct seeds seeds)
{
    struct plan_item item = tracer_item_of_file(
        tracer, scratch_write(tracer->scratch, "run", text));
    item.request.seeds = (struct option_seeds){.given = true, .range = seeds};
    return item;
}

struct plan_item tracer_item_of_example(const struct tracer *tracer,
                                        const struct finding_example *example,
                                        struct seeds seeds)
{
    char *text =
        tracer_scenario_of(tracer, example, (struct sim_continuation){0});
    if (text == NULL) {
        return (struct plan_item){.path = NULL};
    }
    struct plan_item item = tracer_item_of_text(tracer, text, seeds);
    free(text);
    return item;
}

uint32_t tracer_batch_size(const struct sim_node_type *type)
{
    return program_is_type(type) ? 1 : BATCH_SIZE;
}

/* --- guilty functions ----------------------------------------------------- */

/* Returns whether a diagnosis can tell more than the failure does. A finding
 * that compares two runs has another failure than its example. */
static bool needs_diagnosis(const struct tracer *tracer,
                            const struct finding *finding)
{
    enum failure_type type = finding->id.type;
    return !finding->is_traced &&
           failure_equal(&finding->id, &finding->example.run.id) &&
           (type == FAILURE_VIOLATION || type == FAILURE_CONTRACT ||
            (finding->result == TEST_DEVIATES &&
             examination_has_source(tracer->request)));
}

/* A deviation is itself the broken rule, so it needs no path to any harm. */
static void keep_only_rule(struct finding_example *example)
{
    struct diagnosis *diagnosis = &example->run.diagnosis;
    if (diagnosis->rule != NULL && example->rule != NULL &&
        strcmp(diagnosis->rule, example->rule) == 0) {
        diagnosis->led_there = true;
        diagnosis->n_threads = 0;
    } else {
        diagnosis_clear(diagnosis);
    }
}

/* Completes the finding from the diagnosis that a rerun has left in the
 * example's run. */
static void take_diagnosis(struct finding *finding)
{
    struct finding_example *example = &finding->example;
    const struct diagnosis *diagnosis = &example->run.diagnosis;
    const struct identity identity = identity_of(&example->run);
    if (finding->result == TEST_DEVIATES) {
        keep_only_rule(example);
    }
    if (example->rule == NULL && diagnosis->rule != NULL &&
        diagnosis->led_there) {
        example->rule = sim_strdup(diagnosis->rule);
    }

    /* An identity that has been judged stays as it is. */
    if (!finding->may_be_old && identity_fits(&finding->identity, &identity)) {
        finding->identity = identity;
    }
    finding->is_traced = true;
}

/* --- saving --------------------------------------------------------------- */

/* Saves what is known of a run that no worker has saved, because that has died
 * or the run has not failed again. Returns false if it cannot. */
static bool finish_saving(const struct tracer *tracer, struct finding *finding,
                          const char *folder)
{
    struct failed_run *run = &finding->example.run;
    if (run->saved_path != NULL) {
        return true;
    }
    struct plan_item item = item_of(tracer, &finding->example, folder);
    struct input_text text;
    text.bytes = run_request_read(&item.request, item.path, &text.size);
    if (text.bytes != NULL) {
        run->saved_path = failed_run_save(run, &item.request, item.path, &text,
                                          finding->example.text);
    }
    free((char *)text.bytes);
    free((char *)item.path);
    return run->saved_path != NULL;
}

/* The announcement spares the worker the whole wait, and holds for one run. */
static void repeat_hang(const struct tracer *tracer, struct finding *finding,
                        const char *folder)
{
    struct reruns alone = reruns_new(tracer);
    add_rerun(&alone, &finding->example, folder,
              needs_diagnosis(tracer, finding));
    program_announce_hang(finding->example.run.steps);
    run_all(&alone);
    program_announce_hang(0);
}

static bool is_too_long(const struct tracer *tracer,
                        const struct finding *finding, bool is_first)
{
    const struct failed_run *run = &finding->example.run;
    if (tracer->max_steps == 0) {
        return false;
    }
    /* An examination has looked for the line already. */
    return is_first
               ? run->examined.is_done && run->steps > RUNNER_MAX_RECORDED_STEPS
               : run->steps > tracer->max_steps;
}

/* A worker would save the other failure that stands for its run. */
static bool is_later_miss(const struct finding *finding)
{
    return finding->example.run.is_secondary && finding->id.rule[0] == '\0';
}

bool tracer_save(const struct tracer *tracer, struct finding *const *findings,
                 size_t count, const char *folder)
{
    struct reruns reruns = reruns_new(tracer);
    for (size_t i = 0; i < count; i++) {
        struct finding *finding = findings[i];
        if (failure_is_hung_program(&finding->id)) {
            repeat_hang(tracer, finding, folder);
        } else if (!failure_is_hang(&finding->id) && !is_later_miss(finding) &&
                   !is_too_long(tracer, finding, i == 0)) {
            add_rerun(&reruns, &finding->example, folder,
                      needs_diagnosis(tracer, finding));
        }
    }
    run_all(&reruns);

    bool good = true;
    for (size_t i = 0; i < count && good; i++) {
        good = finish_saving(tracer, findings[i], folder);
        if (needs_diagnosis(tracer, findings[i])) {
            take_diagnosis(findings[i]);
        }
        if (good) {
            struct finding_example *example = &findings[i]->example;
            const struct guilty_place place =
                guilty_place_of(&example->run.diagnosis);
            artifact_add_place(example->run.saved_path, &place);
            artifact_replace_same_cause(&example->run.saved_path);
        }
    }
    return good;
}

bool tracer_save_failing(const struct tracer *tracer, struct findings *findings,
                         const char *folder)
{
    struct finding **failing =
        sim_calloc(findings->count + 1, sizeof(struct finding *));
    size_t count = 0;
    for (size_t i = 0; i < findings->count; i++) {
        struct finding *finding = &findings->items[i];
        if (!finding->is_allowed && !finding->is_skipped &&
            finding->example.run.saved_path == NULL) {
            failing[count++] = finding;
        }
    }
    bool good = tracer_save(tracer, failing, count, folder);
    free(failing);
    findings_group(findings);
    return good;
}
