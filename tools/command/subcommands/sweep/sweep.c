/* Runs a sweep: saves, prints and reports the failures of each batch. */
#include "tools/command/subcommands/sweep/sweep.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "tools/command/causes/findings.h"
#include "tools/command/causes/tracer.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/failure/artifact.h"
#include "tools/command/failure/duplicates.h"
#include "tools/command/report/implementation.h"
#include "tools/command/runner/batches.h"

/* After a sweep by time, samples are traced for its time divided by this. */
#define TRACING_DIVISOR 10u

struct sweeper {
    struct plan plan;
    struct sweep *sweep;
    struct duplicates duplicates;
    struct strvec before; /* Files in the failure folder at the start. */
    bool cannot_save;
};

/* Returns the scenario as the failed run had it. Free its `bytes`. */
static struct input_text text_of(const struct sweeper *sweeper, size_t item,
                                 const struct failed_run *failure)
{
    struct run_request request = sweeper->sweep->options.request;
    request.continue_after = failure->continue_after;
    return run_request_instantiate(&request, sweeper->plan.items[item].path,
                                   &sweeper->sweep->texts[item], failure->seed,
                                   failure->draws);
}

static void save(struct sweeper *sweeper, size_t item,
                 const struct failed_run *failure)
{
    const struct run_request *request = &sweeper->sweep->options.request;
    struct input_text text = text_of(sweeper, item, failure);
    if (!sweeper->cannot_save) {
        char *saved = failed_run_save(failure, request,
                                      sweeper->plan.items[item].path, &text);
        sweeper->cannot_save = saved == NULL;
        free(saved);
    }
    free((char *)text.bytes);
}

/* Saves a death at once. A worker saves its other failures itself. */
static void save_death(struct plan *self, size_t item,
                       const struct outcome *outcome)
{
    if (!duplicates_are_enough(self->items[item].path, &outcome->failure->id)) {
        save((struct sweeper *)self, item, outcome->failure);
    }
}

/* Removes the files beyond the limit, in order, unless they were there before
 * the sweep: a worker does not know of all earlier failures when it saves one.
 * A death has its last steps by now. Returns the path of the file, to be freed;
 * NULL if there is none. */
static char *keep_or_remove_file(struct sweeper *sweeper, size_t item,
                                 const struct failed_run *failure,
                                 bool is_surplus)
{
    struct input_text text = text_of(sweeper, item, failure);
    char *path = artifact_path(sweeper->sweep->options.request.failures,
                               sweeper->plan.items[item].path, &text,
                               failure->seed, failure->id.what);
    free((char *)text.bytes);
    bool was_there = strvec_has(&sweeper->before, strrchr(path, '/') + 1);
    if (is_surplus && !was_there) {
        unlink(path); /* The file may not exist. */
    } else if (!is_surplus &&
               (failure->id.type == FAILURE_DIED || access(path, F_OK) != 0)) {
        save(sweeper, item, failure);
    }
    if (access(path, R_OK) != 0) {
        free(path);
        return NULL;
    }
    return path;
}

/* Returns the command that repeats a run that failed, to be freed. */
static char *repeat_of(const struct sweep_options *options, const char *path,
                       const struct failed_run *failure)
{
    enum failure_type type = failure->id.type;
    bool twice = run_request_is_twice(&options->request, failure->seed) &&
                 (type == FAILURE_NOT_REPEATABLE || type == FAILURE_DIED);
    struct run_request single =
        run_request_single(&options->request, failure->seed, twice);
    memcpy(single.draws, failure->draws, DRAWS_SIZE);
    single.continue_after = failure->continue_after;
    return run_request_command(&single, options->program, "run", path);
}

/* Counts a failure in the findings, and returns whether its cause is known. */
static bool add_finding(struct sweep *sweep, size_t item,
                        const struct failed_run *failure)
{
    const char *path = sweep->report.scenarios[item].path;
    struct finding finding = finding_of_run(failure, path, (uint32_t)item,
                                            sweep->report.n_scenarios);
    failed_run_set(&finding.example.run.repro_command,
                   repeat_of(&sweep->options, path, failure));
    baseline_consult(sweep->options.baseline, &sweep->report.findings,
                     &finding);
    findings_add(&sweep->report.findings, finding);
    return finding.is_allowed;
}

/* Returns the run's first failure that is not known, or NULL. The later ones
 * may only follow from it, so just a shard counts them, for an update by
 * `merge`. */
static const struct failed_run *new_failure_of(struct sweep *sweep, size_t item,
                                               const struct outcome *outcome)
{
    if (!sweep->report.has_baseline) {
        return outcome->failure;
    }
    const struct failed_run *first = NULL;
    bool is_shard = sweep->report.shards.count > 1;
    for (size_t i = 0; i <= outcome->n_survived && (first == NULL || is_shard);
         i++) {
        const struct failed_run *failure =
            i < outcome->n_survived ? &outcome->survived[i] : outcome->failure;
        if (failure != NULL && !add_finding(sweep, item, failure) &&
            first == NULL) {
            first = failure;
        }
    }
    return first;
}

static void take_failure(struct sweeper *sweeper, size_t item,
                         const struct failed_run *run, struct driver *driver)
{
    const struct sweep_options *options = &sweeper->sweep->options;
    struct sweep_scenario *scenario = &sweeper->sweep->report.scenarios[item];
    struct failed_run failure = failed_run_copy(run);
    failed_run_set(&failure.repro_command,
                   repeat_of(options, scenario->path, run));
    uint64_t count = duplicates_add(&sweeper->duplicates, scenario->path,
                                    &failure.id, failure.seed);
    bool is_surplus = count > options->request.max_alike;
    if (count == options->request.max_alike) {
        duplicates_announce_enough(scenario->path, &failure.id);
        driver_renew_workers(driver);
    }
    if (!is_surplus) {
        progress_bar_clear(&driver->bar);
    }
    failure.saved_path = keep_or_remove_file(sweeper, item, run, is_surplus);
    if (!is_surplus) {
        sweep_print_failure(scenario, &failure, options->out);
    }
    if (count == 1 && !is_surplus && failure.id.type == FAILURE_DIED) {
        fputs(failure.detail, options->out); /* This is the stack. */
    }
    sweep_scenario_add(scenario, failure);
}

/* Returns a hash of how the batch's runs ended. Reports hold it, so it must not
 * change. */
static struct sweep_digest digest_of(const struct plan_batch *batch)
{
    struct sim_hash hash = {0};
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        const struct outcome *outcome = &batch->outcomes[i];
        sim_hash_word(&hash, outcome->seed);
        if (outcome->failure != NULL) {
            const char *what = outcome->failure->id.what;
            sim_hash_bytes(&hash, (const uint8_t *)what, strlen(what));
        }
        sim_hash_bytes(&hash, (const uint8_t *)outcome->hash,
                       strlen(outcome->hash));
    }
    return (struct sweep_digest){batch->number, sim_hash_value(&hash)};
}

static void take_batch(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    struct sweeper *sweeper = (struct sweeper *)self;
    struct sweep *sweep = sweeper->sweep;
    struct sweep_scenario *scenario = &sweep->report.scenarios[batch->item];
    struct seeds all =
        batch_seeds(batch->number, sweep_batch_size(&sweep->report));
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        scenario->lacks |=
            batch->outcomes[i].lacks | batch->outcomes[i].lacks_optional;
        implementation_join_guesses(&sweep->report.guesses,
                                    &batch->outcomes[i].guesses);
        const struct failed_run *failure =
            new_failure_of(sweep, batch->item, &batch->outcomes[i]);
        if (failure != NULL) {
            take_failure(sweeper, batch->item, failure, driver);
        }
    }
    fflush(sweep->options.out);
    if (batch->n_outcomes > 0) {
        ranges_add(&scenario->seeds_run,
                   (struct seeds){batch->seeds.first,
                                  batch->seeds.first + batch->n_outcomes - 1});
    }
    remark_counts_join(&scenario->remarks, &batch->remarks, 0);
    if (batch->n_outcomes == all.last - all.first + 1) {
        sweep_scenario_add_digest(scenario, digest_of(batch));
    }
    if (sweeper->cannot_save) {
        driver_give_up(driver, NULL, NULL);
    } else if (sweep->options.stop_after > 0 &&
               sweep_report_failed(&sweep->report) >=
                   sweep->options.stop_after) {
        driver_stop(driver);
    }
}

void sweep_run(struct sweep *sweep)
{
    const struct sweep_options *options = &sweep->options;
    sweep->end = sweep__replay_corpus(sweep);
    if (sweep->end != DRIVER_DONE) {
        return;
    }
    struct plan_item *items = sim_calloc(options->n_scenarios, sizeof *items);
    for (uint32_t i = 0; i < options->n_scenarios; i++) {
        items[i] = (struct plan_item){.request = options->request,
                                      .type = options->type,
                                      .path = options->scenarios[i]};
        items[i].request.seeds.range = options->seeds;
        if (sweep->report.has_baseline) {
            items[i].request.identify = items[i].request.keep_going = true;
            items[i].request.failures = NULL; /* Known ones are not saved. */
        }
    }
    struct sweeper sweeper = {.plan = options->plan, .sweep = sweep};
    /* A directory that is not there is made with the first failure. */
    folder_stems(options->request.failures, "", &sweeper.before);
    sweeper.plan.items = items;
    sweeper.plan.n_items = options->n_scenarios;
    sweeper.plan.take = take_batch;
    if (!sweep->report.has_baseline) {
        sweeper.plan.note_death = save_death;
        sweeper.plan.wants_last_steps = true;
    }
    sweeper.plan.progress = options->request.quiet ? PLAN_QUIET : PLAN_LINES;
    sweep->end = plan_run(&sweeper.plan);
    sweep__look_for_changes(sweep);
    sweep_report_finalize(&sweep->report);
    duplicates_clear(&sweeper.duplicates);
    strvec_free(&sweeper.before);
    free(items);
}

struct sweep_tracer {
    struct tracer base;
    const struct sweep_options *options;
};

static struct plan_item item_of(const struct tracer *self,
                                const struct finding_example *example)
{
    const struct sweep_options *options =
        ((const struct sweep_tracer *)self)->options;
    return (struct plan_item){
        options->request, options->type,
        .path = sim_strdup(options->scenarios[example->topic])};
}

bool sweep_judge(struct sweep *sweep)
{
    const struct sweep_options *options = &sweep->options;
    struct findings *findings = &sweep->report.findings;
    if (!sweep->report.has_baseline) {
        return true;
    }

    const struct sweep_tracer tracer = {{&options->plan, options->request.node,
                                         options->type, .item_of = item_of},
                                        options};
    uint64_t time_us = options->plan.time_us;
    tracer_identify(&tracer.base, findings,
                    time_us > 0 ? wall_clock_us() + time_us / TRACING_DIVISOR
                                : UINT64_MAX);
    bool good = sweep_apply_baseline(options->baseline, &sweep->report,
                                     sweep->end != DRIVER_DONE);
    return tracer_save_failing(&tracer.base, findings,
                               options->request.failures) &&
           good;
}

const char *sweep_first_saved(const struct sweep *sweep,
                              bool (*fits)(const struct failed_run *failure))
{
    for (uint32_t i = 0; i < sweep->report.n_scenarios; i++) {
        const struct sweep_scenario *scenario = &sweep->report.scenarios[i];
        for (size_t k = 0; k < scenario->n_failures; k++) {
            const struct failed_run *failure = &scenario->failures[k];
            if (failure->saved_path != NULL && fits(failure)) {
                return failure->saved_path;
            }
        }
    }
    return NULL;
}
