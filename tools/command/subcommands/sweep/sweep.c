/* Runs a sweep: saves, prints and reports the failures of each batch. */
#include "tools/command/subcommands/sweep/sweep.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/implementation.h"
#include "tools/command/triage/causes/file_probe.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/tracer.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/duplicates.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/jobs/outcome.h"
#include "tools/command/workers/runner/batches.h"
#include "tools/command/workers/runner/request.h"

/* A pause ends the runs that are under way, so the next one comes only after
 * this many times as many. */
#define PAUSE_FACTOR 4u

struct sweeper {
    struct plan plan;
    struct sweep *sweep;
    struct duplicates duplicates;
    struct strvec before; /* Files in the failure folder at the start. */
    bool cannot_save;
    uint64_t next_pause; /* Runs after which open findings may be settled. */
};

/* Returns the scenario as the failed run had it. Free its `bytes`. */
static struct input_text text_of(const struct sweeper *sweeper, size_t item,
                                 const struct failed_run *failure)
{
    struct run_request request = sweeper->sweep->options.request;
    request.continuation = failure->continuation;
    return run_request_instantiate(
        &request, sweeper->plan.items[item].path,
        &sweeper->sweep->report.scenarios[item].source.edited, failure->seed,
        failure->draws);
}

static void save(struct sweeper *sweeper, size_t item,
                 const struct failed_run *failure)
{
    const struct run_request *request = &sweeper->sweep->options.request;
    struct input_text text = text_of(sweeper, item, failure);
    if (!sweeper->cannot_save) {
        char *saved =
            failed_run_save(failure, request, sweeper->plan.items[item].path,
                            &text, failure->id.problem);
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
    char *path = failure->saved_path != NULL
                     ? sim_strdup(failure->saved_path)
                     : artifact_path(sweeper->sweep->options.request.failures,
                                     sweeper->plan.items[item].path, &text,
                                     failure->seed, &failure->id, 0);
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
    failed_run_aim(failure, &single);
    return run_request_command(&single, options->program, "run", path);
}

/* Makes the decision on the runs so far, and returns whether it has the
 * failures that --stop-after asks for. */
static bool has_enough(struct sweep *sweep)
{
    struct sweep_report *report = &sweep->report;
    const struct criteria criteria =
        reference_criteria(sweep->options.reference);
    struct topic_list topics = sweep_topic_list(report);
    report->decision = decision_make(&report->findings, &topics, &criteria);
    free(topics.items);
    return report->decision.failed_runs >= sweep->options.stop_after ||
           sweep_report_failed(report) >= sweep->options.stop_after;
}

/* Counts a failure in the findings, and returns whether it is known to be new.
 */
static bool add_finding(struct sweep *sweep, size_t item,
                        const struct failed_run *failure)
{
    const char *path = sweep->report.scenarios[item].path;
    struct finding finding = finding_of_run(failure, path, (uint32_t)item,
                                            sweep->report.n_scenarios);
    failed_run_set(&finding.example.run.repro_command,
                   repeat_of(&sweep->options, path, failure));
    reference_judge(sweep->options.reference, &sweep->report.findings, &finding,
                    false);
    findings_add(&sweep->report.findings, finding);
    return finding.fails;
}

/* Adds the run's failures to the findings. Returns the first that is new, or
 * NULL. A secondary one needs a run of its own, and is listed later. */
static const struct failed_run *new_failure_of(struct sweep *sweep, size_t item,
                                               const struct outcome *outcome)
{
    if (!sweep_has_reference(&sweep->report)) {
        return outcome->failure;
    }
    const struct failed_run *first = NULL;
    const struct failed_run *run;
    size_t at = 0;
    while ((run = reference_next_failure(sweep->options.reference, outcome,
                                         first, &at)) != NULL) {
        if (add_finding(sweep, item, run) && first == NULL) {
            first = run;
        }
    }
    return first != NULL && first->is_secondary ? NULL : first;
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
        fputs(failure.stack, options->out);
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
        program_join_guesses(&sweep->report.guesses,
                             &batch->outcomes[i].guesses);
        reference_note_run(sweep->options.reference, &sweep->report.findings,
                           &self->items[batch->item], &batch->outcomes[i]);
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
    } else if (sweep->options.stop_after > 0 && has_enough(sweep)) {
        driver_stop(driver);
    } else if (sweep->report.decision.has_open &&
               !sweep->options.reference->is_shard &&
               sweep_report_runs(&sweep->report) >= sweeper->next_pause &&
               batch->item + 1 == self->n_items &&
               batch->seeds.last < sweep->options.seeds.last) {
        plan_pause(self, driver);
    }
}

struct sweep_tracer {
    struct tracer base;
    const struct sweep_options *options;
    const struct sweep_report *report;
};

static struct plan_item item_of(const struct tracer *self,
                                const struct finding_example *example)
{
    const struct sweep_options *options =
        ((const struct sweep_tracer *)self)->options;
    struct plan_item item = {options->request, options->type, .path = NULL};
    if (example->file != NULL) { /* It has all the options in it. */
        item = tracer_item_of_file(self, example->file);
    }
    item.path =
        sim_strdup(example->file != NULL ? example->file
                                         : options->scenarios[example->topic]);
    return item;
}

/* Those are the seeds of all shards. A sweep that may end early takes three
 * times the runs that it has made, as a test does. Nobody knows how far the
 * other shards have got, so each counts as this one. */
static struct plan_items wider_search(const struct tracer *self,
                                      uint64_t least_runs)
{
    const struct sweep_tracer *tracer = (const struct sweep_tracer *)self;
    const struct sweep_options *options = tracer->options;
    struct seeds seeds = options->seeds;
    if (options->plan.time_us > 0 || options->stop_after > 0) {
        uint64_t runs =
            sweep_report_runs(tracer->report) * tracer->report->shards.count;
        uint64_t more = sim_max(3 * runs, least_runs) / options->n_scenarios;
        seeds.last = seeds.first + sim_min(more, seeds.last - seeds.first);
    }

    struct plan_items list = {.items = NULL};
    for (uint32_t i = 0; i < options->n_scenarios; i++) {
        struct plan_item item = {options->request, options->type,
                                 .path = sim_strdup(options->scenarios[i])};
        item.request.seeds.range = seeds;
        SIM_PUSH(list.items, list.count, list.capacity, item);
    }
    return list;
}

static struct sweep_tracer tracer_of(struct sweep *sweep)
{
    const struct sweep_options *options = &sweep->options;
    return (struct sweep_tracer){
        {&options->plan, &options->request, options->type, &sweep->scratch,
         .item_of = item_of, .wider_search = wider_search},
        options,
        &sweep->report};
}

static enum driver_end finish_reference(struct sweep *sweep)
{
    const struct sweep_tracer tracer = tracer_of(sweep);
    struct topic_list topics = sweep_topic_list(&sweep->report);
    enum driver_end end =
        reference_finish(sweep->options.reference, &tracer.base,
                         &sweep->report.findings, &topics);
    free(topics.items);
    return end;
}

/* With --stop-after, a sweep pauses to look for its failures in the other
 * build, because only a new one counts. A shard does not, because another shard
 * may show a failure to be old. */
static enum driver_end compare_in_pause(struct plan *self, bool has_runs)
{
    (void)has_runs;
    struct sweeper *sweeper = (struct sweeper *)self;
    struct sweep *sweep = sweeper->sweep;
    if (!self->is_paused) {
        return DRIVER_DONE;
    }
    sweeper->next_pause = PAUSE_FACTOR * sweep_report_runs(&sweep->report);
    enum driver_end end = finish_reference(sweep);
    return end == DRIVER_DONE && has_enough(sweep) ? DRIVER_STOPPED : end;
}

static void run_plan(struct sweeper *sweeper)
{
    struct sweep *sweep = sweeper->sweep;
    sweep->end = plan_run(&sweeper->plan);
    if ((sweep->end == DRIVER_DONE || sweep->end == DRIVER_STOPPED) &&
        !sweeper->plan.is_paused) {
        enum driver_end end = finish_reference(sweep);
        sweep->end = end != DRIVER_DONE ? end : sweep->end;
    }
}

void sweep_run(struct sweep *sweep)
{
    const struct sweep_options *options = &sweep->options;
    const struct sweep_tracer tracer = tracer_of(sweep);
    if (options->names_build) {
        sweep->report.build = file_probe_name_builds(
            &tracer.base, options->reference->examiner.against,
            &sweep->report.findings.other);
    }
    sweep->end = reference_begin(options->reference, &tracer.base,
                                 &sweep->report.findings)
                     ? sweep__replay_corpus(sweep)
                     : DRIVER_GIVEN_UP;
    if (sweep->end != DRIVER_DONE) {
        return;
    }
    struct plan_item *items = sim_calloc(options->n_scenarios, sizeof *items);
    for (uint32_t i = 0; i < options->n_scenarios; i++) {
        items[i] = (struct plan_item){.request = options->request,
                                      .type = options->type,
                                      .path = options->scenarios[i]};
        items[i].request.seeds.range = options->seeds;
        reference_prepare(options->reference, &items[i]);
    }
    struct sweeper sweeper = {.plan = options->plan, .sweep = sweep};
    /* A directory that is not there is made with the first failure. */
    folder_stems(options->request.failures, "", &sweeper.before);
    sweeper.plan.items = items;
    sweeper.plan.n_items = options->n_scenarios;
    sweeper.plan.take = take_batch;
    sweeper.plan.between_runs = compare_in_pause;
    if (!sweep_has_reference(&sweep->report)) {
        sweeper.plan.note_death = save_death;
        sweeper.plan.wants_last_steps = true;
    }
    sweeper.plan.progress = options->request.quiet ? PLAN_QUIET : PLAN_LINES;
    run_plan(&sweeper);
    sweep__look_for_changes(sweep);
    sweep_report_finalize(&sweep->report);
    duplicates_clear(&sweeper.duplicates);
    strvec_free(&sweeper.before);
    free(items);
}

bool sweep_judge(struct sweep *sweep)
{
    const struct run_request *request = &sweep->options.request;
    const struct sweep_tracer tracer = tracer_of(sweep);
    struct baseline *baseline = &sweep->options.reference->baseline;
    bool is_cut_short = sweep->end != DRIVER_DONE;
    bool good = sweep_apply_baseline(baseline, &sweep->report, is_cut_short);
    sweep->report.error_code =
        driver_exit_code(good ? sweep->end : DRIVER_GIVEN_UP);
    if (!sweep->has_clusters) {
        /* Single nodes are all that the sweep is meant to test. */
        sweep->report.findings.single_node_runs = 0;
    }
    sweep->report.has_no_whole_run = sweep_lacks_whole_run(&sweep->report);
    if (!is_cut_short && sweep->options.plan.time_us == 0 &&
        sweep->options.plan.shards <= 1) {
        sweep->report.runs_asked =
            ranges_size(&sweep->report.seeds) * sweep->report.n_scenarios;
    }
    sweep_decide(&sweep->report, baseline,
                 request->strict && sweep->end != DRIVER_INTERRUPTED,
                 is_cut_short || !good);
    good = tracer_save_failing(&tracer.base, &sweep->report.findings,
                               request->failures) &&
           good;
    sweep_list_late_failures(&sweep->report);
    return good;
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
