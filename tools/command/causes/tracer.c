#include "tools/command/causes/tracer.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/failure/artifact.h"
#include "tools/command/failure/failure.h"
#include "tools/command/failure/guilty_place.h"
#include "tools/command/jobs/driver.h"
#include "tools/command/load/node.h"
#include "tools/command/program/notes.h"
#include "tools/command/program/program.h"
#include "tools/command/runner/request.h"
#include "tools/command/runner/runner.h"

/* A diagnosis takes several runs, and has hung if it takes this much longer. */
#define DIAGNOSIS_LIMIT_US UINT64_C(600000000)

/* So many samples are still traced when the time is up. */
#define MAX_LATE_SAMPLES 4u

/* Examples whose runs are repeated together, one for each item of the plan. */
struct reruns {
    struct plan plan;
    const struct tracer *tracer;
    uint64_t end_us; /* Deadline by the wall clock. */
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
    item.request.continue_after = example->run.continue_after;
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
    const struct failed_run *again =
        batch->n_outcomes > 0 ? batch->outcomes[0].failure : NULL;
    if (again == NULL) {
        return;
    }
    failed_run_set(&run->last_steps, sim_strdup(again->last_steps));
    if (reruns->items[batch->item].request.diagnose &&
        failure_equal(&again->id, &run->id)) {
        failed_run_set(&run->diagnosis, sim_strdup(again->diagnosis));
    }
}

static void take_turn(struct plan *self, struct driver *driver)
{
    const struct reruns *reruns = (struct reruns *)self;
    if (reruns->tracer->on_tick != NULL) {
        reruns->tracer->on_tick(reruns->tracer);
    }
    if (driver->end == DRIVER_DONE && wall_clock_us() >= reruns->end_us) {
        driver_give_up(driver, NULL, NULL);
    }
}

static struct reruns reruns_new(const struct tracer *tracer, uint64_t end_us)
{
    const struct plan *workers = tracer->workers;
    uint64_t run_us =
        sim_max(workers->silence_us, node_run_timeout_us(tracer->type));
    return (struct reruns){{.take = take_rerun,
                            .on_tick = take_turn,
                            .executable = workers->executable,
                            .n_workers = workers->n_workers,
                            .is_foreign = workers->is_foreign,
                            .silence_us = run_us + DIAGNOSIS_LIMIT_US,
                            .memory_bytes = workers->memory_bytes,
                            .refusal = workers->refusal,
                            .wants_last_steps = true,
                            .progress = PLAN_QUIET},
                           tracer,
                           .end_us = end_us};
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

/* --- guilty functions ----------------------------------------------------- */

static bool has_source(const struct tracer *tracer)
{
    return program_traces_changes(tracer->type) ||
           diagnosis_traces_adapter(tracer->node, tracer->type);
}

/* Returns whether a diagnosis can tell more than the failure does. A finding
 * that compares two runs has another failure than its example. */
static bool needs_diagnosis(const struct tracer *tracer,
                            const struct finding *finding)
{
    enum failure_type type = finding->id.type;
    return !finding->is_traced &&
           failure_equal(&finding->id, &finding->example.run.id) &&
           (type == FAILURE_VIOLATION || type == FAILURE_CONTRACT ||
            (finding->result == TEST_DEVIATES && has_source(tracer)));
}

/* Returns whether a rerun may give the identity a function. A crash has its own
 * already, and only a program's threads can be found stuck. */
static bool may_find_function(const struct tracer *tracer,
                              const struct finding *finding)
{
    const struct identity *identity = &finding->identity;
    return finding->standing != STANDING_NONE && has_source(tracer) &&
           needs_diagnosis(tracer, finding) &&
           identity->parts[IDENTITY_CRASH][0] == '\0' &&
           (identity->parts[IDENTITY_RULE][0] != '\0' ||
            (program_is_type(tracer->type) && finding->result == TEST_STALLS));
}

/* A deviation is itself the broken rule, so it needs no path to any harm. */
static void keep_only_rule(struct finding_example *example)
{
    struct diagnosis *diagnosis = &example->diagnosis;
    if (diagnosis->rule != NULL && example->rule != NULL &&
        strcmp(diagnosis->rule, example->rule) == 0) {
        diagnosis->led_there = true;
        diagnosis->n_threads = 0;
    } else {
        diagnosis_clear(diagnosis);
    }
}

/* Takes over the diagnosis that a rerun has left in the example's run. */
static void take_diagnosis(struct finding *finding)
{
    struct finding_example *example = &finding->example;
    struct diagnosis *diagnosis = &example->diagnosis;
    diagnosis_clear(diagnosis);
    *diagnosis = failed_run_diagnosis(&example->run);
    if (finding->result == TEST_DEVIATES) {
        keep_only_rule(example);
    }
    if (diagnosis->clue != NULL) {
        failed_run_set(&example->text,
                       sim_format("%s %s", example->text, diagnosis->clue));
    }
    if (example->rule == NULL && diagnosis->rule != NULL &&
        diagnosis->led_there) {
        example->rule = sim_strdup(diagnosis->rule);
    }

    struct identity identity = identity_of(&example->run);
    if (identity_fits(&finding->identity, &identity)) {
        finding->identity = identity;
    }
    finding->is_traced = true;
}

/* Takes a sample's run out of the finding if it has another guilty function,
 * and adds it to `others`. Frees the sample otherwise. */
static void take_sample(struct finding *finding, struct finding_example *sample,
                        struct findings *others)
{
    struct identity identity = identity_of(&sample->run);
    if (identity_fits(&finding->identity, &identity) &&
        identity_compare(&finding->identity, &identity) != 0) {
        /* Only the sample has led to a function, so it is the better example.
         */
        struct finding_example other = finding->example;
        finding->example = *sample;
        *sample = other;
        take_diagnosis(finding);
    }
    if (identity_fits(&identity, &finding->identity) ||
        !identity_is_alike(&identity, &finding->identity)) {
        finding_example_free(sample);
        return;
    }

    struct finding other = finding_of_run(&sample->run, sample->scenario,
                                          sample->topic, finding->n_topics);
    finding_example_free(&other.example);
    other.example = *sample;
    other.standing = finding->standing;
    other.is_allowed = finding->is_allowed;
    strvec_add_all(&other.broken_rules, &finding->broken_rules);
    take_diagnosis(&other);
    finding->runs[sample->topic]--;
    findings_add(others, other);
}

/* Returns whether the finding fails, and its example has led to no line, while
 * the sample may: its guilty step has handled something else. */
static bool may_supply_line(const struct finding *finding,
                            const struct finding_example *sample)
{
    struct diagnosis diagnosis = failed_run_diagnosis(&finding->example.run);
    bool lacks_line = diagnosis_first_location(&diagnosis) == NULL;
    diagnosis_clear(&diagnosis);
    return lacks_line && !finding->is_allowed &&
           !finding_handles_same_message(&finding->example, sample);
}

/* The findings take turns, so that each has its share if the time runs out.
 * After that, only those that lack a line get a few. */
static void trace_samples(const struct tracer *tracer,
                          struct findings *findings, uint64_t end_us)
{
    bool is_late = wall_clock_us() >= end_us;
    struct reruns reruns = reruns_new(tracer, is_late ? UINT64_MAX : end_us);
    size_t n_rounds = 0;
    for (size_t i = 0; i < findings->count; i++) {
        n_rounds = sim_max(n_rounds, findings->items[i].n_samples);
    }
    for (size_t round = 0; round < n_rounds; round++) {
        for (size_t i = 0; i < findings->count; i++) {
            struct finding *finding = &findings->items[i];
            if (round < finding->n_samples &&
                may_find_function(tracer, finding) &&
                (!is_late ||
                 (reruns.plan.n_items < MAX_LATE_SAMPLES &&
                  may_supply_line(finding, &finding->samples[round])))) {
                add_rerun(&reruns, &finding->samples[round], NULL, true);
            }
        }
    }
    run_all(&reruns);
}

void tracer_identify(const struct tracer *tracer, struct findings *findings,
                     uint64_t end_us)
{
    struct reruns reruns = reruns_new(tracer, UINT64_MAX);
    for (size_t i = 0; i < findings->count; i++) {
        if (may_find_function(tracer, &findings->items[i])) {
            add_rerun(&reruns, &findings->items[i].example, NULL, true);
        }
    }
    run_all(&reruns);
    trace_samples(tracer, findings, end_us);

    struct findings others = {0};
    for (size_t i = 0; i < findings->count; i++) {
        struct finding *finding = &findings->items[i];
        if (may_find_function(tracer, finding)) {
            take_diagnosis(finding);
            for (size_t k = 0; k < finding->n_samples; k++) {
                take_sample(finding, &finding->samples[k], &others);
            }
            finding->n_samples = 0;
        }
    }
    findings_merge(findings, &others);
    findings_clear(&others);
}

/* --- saving --------------------------------------------------------------- */

/* Notes the file that a worker has saved. If that has died, or the run has not
 * failed again, this saves what is known. Returns false if it cannot. */
static bool finish_saving(const struct tracer *tracer, struct finding *finding,
                          const char *folder)
{
    struct failed_run *run = &finding->example.run;
    struct plan_item item = item_of(tracer, &finding->example, folder);
    struct input_text text;
    text.bytes = run_request_read(&item.request, item.path, &text.size);
    if (text.bytes != NULL) {
        run->saved_path =
            artifact_path(folder, item.path, &text, run->seed, run->id.what);
        if (finding->id.type == FAILURE_DIED ||
            access(run->saved_path, F_OK) != 0) {
            failed_run_set(&run->problem, sim_strdup(finding->example.text));
            free(run->saved_path);
            run->saved_path =
                failed_run_save(run, &item.request, item.path, &text);
        }
    }
    free((char *)text.bytes);
    free((char *)item.path);
    return run->saved_path != NULL;
}

/* The announcement spares the worker the whole wait, and holds for one run. */
static void repeat_hang(const struct tracer *tracer, struct finding *finding,
                        const char *folder)
{
    struct reruns alone = reruns_new(tracer, UINT64_MAX);
    add_rerun(&alone, &finding->example, folder, false);
    program_announce_hang(finding->example.run.steps);
    run_all(&alone);
    program_announce_hang(0);
}

bool tracer_save(const struct tracer *tracer, struct finding *const *findings,
                 size_t count, const char *folder)
{
    struct reruns reruns = reruns_new(tracer, UINT64_MAX);
    for (size_t i = 0; i < count; i++) {
        struct finding *finding = findings[i];
        bool is_too_long = i > 0 && tracer->max_steps > 0 &&
                           finding->example.run.steps > tracer->max_steps;
        if (failure_is_hung_program(&finding->id)) {
            repeat_hang(tracer, finding, folder);
        } else if (!failure_is_hang(&finding->id) && !is_too_long) {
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
            const struct finding_example *example = &findings[i]->example;
            artifact_add_place(example->run.saved_path,
                               guilty_place_of(&example->diagnosis));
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
        if (!finding->is_allowed && finding->example.run.saved_path == NULL) {
            failing[count++] = finding;
        }
    }
    bool good = tracer_save(tracer, failing, count, folder);
    free(failing);
    findings_group(findings);
    return good;
}
