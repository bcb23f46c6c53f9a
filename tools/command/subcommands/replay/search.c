#include "tools/command/subcommands/replay/search.h"

#include <libgen.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/scenario/scenario.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/scratch.h"
#include "tools/command/cli/self.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/report.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/guilty_place.h"
#include "tools/command/triage/failure/identity.h"
#include "tools/command/triage/failure/isolation.h"
#include "tools/command/triage/failure/rate.h"
#include "tools/command/triage/failure/replay.h"
#include "tools/command/triage/failure/replay_state.h"
#include "tools/command/triage/failure/timeouts.h"
#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/jobs/outcome.h"
#include "tools/command/workers/jobs/plan.h"
#include "tools/command/workers/process/pool.h"
#include "tools/command/workers/runner/runner.h"

/* These runs take a Raft in Python a minute or two. */
static constexpr uint64_t USUAL_SEARCH_RUNS = 100;

/* Tracing a run is slow, so a search ends after so many of another cause. */
static constexpr uint64_t MAX_RUNS_ELSEWHERE = 32;

/* The most seeds for one worker. It stops at the first run that fails. */
static constexpr uint32_t MAX_BATCH_SIZE = 25;

/* --- one run -------------------------------------------------------------- */

struct attempt {
    struct artifact artifact; /* This shallow copy has a scenario of its own. */
    struct runner_options options;
    struct runner_outcome outcome;
    struct replay replay;
};

/* Returns false, after printing why, if the seed makes the scenario invalid.
 * The caller calls end_attempt() in both cases. */
static bool make_attempt(struct attempt *attempt,
                         const struct search_task *task, uint64_t seed)
{
    *attempt =
        (struct attempt){.artifact = *task->artifact,
                         .options = {.simulation = task->options->simulation,
                                     .node = task->options->node,
                                     .is_brief = true,
                                     .is_quiet = true}};
    struct artifact *other = &attempt->artifact;
    other->seed = seed;
    other->recording = nullptr;
    other->scenario = input_parse(other->file, other->expanded.bytes,
                                  other->expanded.size, &other->seed);
    if (other->scenario == nullptr) {
        return false;
    }
    replay_run(other, &attempt->options, nullptr, &attempt->outcome,
               &attempt->replay);
    /* A mend can only change the saved run, and this is another one. */
    attempt->replay.may_be_mended = false;
    return true;
}

static void end_attempt(struct attempt *attempt)
{
    replay_clear(&attempt->replay);
    sim_scenario_free(attempt->artifact.scenario);
}

enum exit_code search_in_worker(const struct search_task *task)
{
    const struct seeds seeds = task->request->seeds.range;
    enum exit_code highest = EXIT_AS_EXPECTED;
    for (uint64_t seed = seeds.first; !runner_is_interrupted(); seed++) {
        struct attempt attempt;
        bool is_made =
            make_attempt(&attempt, task, seed) &&
            !program_report_refusal(task->options->simulation.node_type);
        if (is_made) {
            report_print_json(
                &(struct report){.path = attempt.artifact.file,
                                 .scenario = attempt.artifact.scenario,
                                 .options = &attempt.options,
                                 .outcome = &attempt.outcome,
                                 .differs = attempt.replay.differs,
                                 .repro_command = "",
                                 .replay = &attempt.replay},
                output_reports());
            fflush(output_reports());
            enum exit_code code =
                failure_exit_code(attempt.replay.failure.type);
            highest = code > highest ? code : highest;
        }
        end_attempt(&attempt);
        if (!is_made || seed == seeds.last) {
            return is_made ? highest : EXIT_BAD_INPUT;
        }
    }
    return EXIT_INTERRUPTED;
}

/* --- what a run shows ----------------------------------------------------- */

struct searcher {
    struct plan plan;
    const struct search_task *task;
    const char *folder; /* Where a find is saved. */
    struct progress_bar *bar;
    struct replay *replay;
};

/* A run that passes without a fault that the failure needs shows nothing. */
static void count_end(struct replay *replay, enum replay_end end,
                      struct sim_struck struck)
{
    const struct rate *rate = &replay->rate;
    uint64_t missed =
        (rate->steps & ~struck.steps) | (rate->nemeses & ~struck.nemeses);
    replay->search.n_passed += end == REPLAY_PASSED && missed == 0;
    replay->search.n_other_failures += end == REPLAY_OTHER;
}

/* Saves an attempt that has failed the same check, unless another place in the
 * source is guilty. That counts as another failure, and so rules out FIXED. */
static void take_failure(const struct attempt *attempt, const char *directory,
                         struct replay *replay)
{
    const struct artifact *artifact = &attempt->artifact;
    struct replay_search *search = &replay->search;
    struct guilty_place place =
        replay_place_of_run(artifact, &attempt->options, &attempt->outcome);
    if (identity_is_elsewhere(&place.cause, &artifact->place.cause)) {
        search->n_other_failures++;
        search->n_elsewhere++;
        if (!guilty_place_is_known(&replay->other_place)) {
            replay->other_place = place;
        }
        return;
    }

    replay->is_untraced = guilty_place_is_known(&artifact->place) &&
                          !guilty_place_is_known(&place);
    search->found = true;
    search->type = attempt->replay.failure.type;
    search->saved_path = artifact_save(
        directory, artifact->file, &artifact->expanded, &attempt->options,
        &attempt->outcome, attempt->replay.differs);
    if (search->saved_path != nullptr) {
        artifact_add_place(search->saved_path, &place);
    }
}

/* Makes the search's latest run again, in this process. */
static void look_closer(const struct searcher *self)
{
    struct replay_search *search = &self->replay->search;
    struct attempt attempt;
    if (make_attempt(&attempt, self->task, search->seed)) {
        const struct replay *run = &attempt.replay;
        search->is_too_slow = attempt.outcome.is_too_slow;
        search->n_rule_broken += run->violation_step > 0;
        search->n_only_suspect += run->is_only_suspect;
        if (run->end == REPLAY_SAME) {
            take_failure(&attempt, self->folder, self->replay);
        } else if (run->end != REPLAY_PASSED || run->violation_step == 0 ||
                   run->is_only_suspect) {
            count_end(self->replay, run->end, attempt.outcome.result.struck);
        }
    }
    end_attempt(&attempt);
}

static void take_death(const struct searcher *self,
                       const struct failed_run *death)
{
    const struct artifact *artifact = self->task->artifact;
    struct replay_search *search = &self->replay->search;
    if (replay_end_of(&death->id, &artifact->failure) != REPLAY_SAME) {
        search->n_other_failures++;
        return;
    }
    search->found = true;
    search->type = FAILURE_DIED;
    search->saved_path = artifact_save_unrecorded(
        self->folder, artifact->file, &artifact->expanded, search->seed,
        self->task->options, &death->id, death->id.problem, "",
        &death->diagnosis);
}

static void take_outcome(const struct searcher *self,
                         const struct outcome *outcome)
{
    const struct replay_facts *facts = &outcome->replay;
    bool has_died = outcome_type(outcome) == FAILURE_DIED;
    /* A worker dies without a node's help if it refuses a program. */
    bool is_of_node =
        !outcome->hides_failure &&
        !program_is_type(self->task->options->simulation.node_type);
    if (has_died && is_of_node) {
        take_death(self, outcome->failure);
    } else if (has_died || facts->end == REPLAY_SAME || facts->breaks_rule) {
        look_closer(self);
    } else {
        self->replay->search.is_too_slow = facts->is_too_slow;
        count_end(self->replay, facts->end, outcome->struck);
    }
}

/* --- all runs ------------------------------------------------------------- */

/* Returns how long a search without a limit is, as far as is known now. It is
 * as long as the rate needs to rule out chance, even if the replay already
 * suggests a fix, because a shorter one would often miss a defect that has only
 * moved. It makes up for runs that do not count, with at most as many again. */
static uint64_t usual_runs(const struct replay *replay)
{
    const struct replay_search *search = &replay->search;
    uint64_t needed = rate_runs_needed(&replay->rate);
    uint64_t lost = search->runs - search->n_passed;
    bool uses_rate = replay->end == REPLAY_PASSED &&
                     !replay_breaks_rule(replay) &&
                     search->n_other_failures == 0 && needed > 0 &&
                     (lost <= needed || needed + lost < USUAL_SEARCH_RUNS);
    return uses_rate ? needed + lost : USUAL_SEARCH_RUNS;
}

/* Returns whether the node's timeouts are still those of the saved rate. With
 * others, the scenario's faults may miss a defect that is still there. */
static bool keeps_timeouts(const struct rate *rate,
                           const struct runner_options *options)
{
    uint64_t now_us = rate->timeouts_us > 0
                          ? timeouts_find_sum_us(options)
                          : timeouts_sum_us(options->simulation.node_type, 0);
    return now_us <= rate->timeouts_us + rate->timeouts_us / 4 &&
           rate->timeouts_us <= now_us + now_us / 4;
}

/* Returns how many more runs the search wants, as far as is known now. */
static uint64_t runs_left(const struct searcher *self)
{
    const struct replay_search *search = &self->replay->search;
    const struct option_number *limit = &self->task->request->search;
    if (search->found || search->is_too_slow ||
        search->n_elsewhere == MAX_RUNS_ELSEWHERE || runner_is_interrupted() ||
        program_is_refused(self->task->options->simulation.node_type)) {
        return 0;
    }
    uint64_t runs = limit->given ? limit->value : usual_runs(self->replay);
    return runs - sim_min(runs, search->runs);
}

/* An adapter shares its process with the earlier runs of its batch, which may
 * have left something in it. */
static bool may_blame_earlier_runs(const struct searcher *self,
                                   const struct outcome *outcome)
{
    return outcome->failure != nullptr && outcome->replay.end != REPLAY_SAME &&
           !outcome->replay.is_too_slow &&
           !program_is_type(self->task->options->simulation.node_type);
}

/* After a failure, the seeds that are left get new workers. */
static void take_batch(struct plan *plan, const struct plan_batch *batch,
                       struct driver *driver)
{
    const struct searcher *self = (struct searcher *)plan;
    struct replay_search *search = &self->replay->search;
    size_t n_taken = 0;
    for (; n_taken < batch->n_outcomes && runs_left(self) > 0; n_taken++) {
        const struct outcome *outcome = &batch->outcomes[n_taken];
        if (n_taken > 0 && may_blame_earlier_runs(self, outcome)) {
            break;
        }
        search->runs++;
        search->seed = outcome->seed;
        take_outcome(self, outcome);
    }
    if (runs_left(self) == 0 ||
        n_taken <= batch->seeds.last - batch->seeds.first) {
        driver_stop(driver);
    }
}

static void show_progress(struct plan *plan, struct driver *driver)
{
    (void)driver;
    const struct searcher *self = (struct searcher *)plan;
    uint64_t runs = self->replay->search.runs;
    if (progress_bar_due(self->bar)) {
        progress_bar_draw(
            self->bar, runs, runs + runs_left(self),
            sim_phrase("%s of its scenario tried", sim_count(runs, "seed").text)
                .text);
    }
}

/* A program's runs are slow, so each worker should get its share. Only those of
 * an adapter can affect each other, so its batches must not depend on --jobs.
 */
static uint32_t batch_size_of(const struct searcher *self)
{
    uint64_t share = runs_left(self) / self->task->n_workers;
    return program_is_type(self->task->options->simulation.node_type)
               ? (uint32_t)sim_min(share / 2 + 1, MAX_BATCH_SIZE)
               : MAX_BATCH_SIZE;
}

/* Returns false, after printing why, if the workers cannot make the runs. */
static bool run_seeds(struct searcher *self, const char *path)
{
    const struct search_task *task = self->task;
    const struct sim_node_type *type = task->options->simulation.node_type;
    struct plan_item item = {.request = {.node = task->request->node,
                                         .type = type,
                                         .until_failure = true},
                             .type = type,
                             .path = path,
                             .replays = true,
                             .is_scratch = true,
                             .batch_size = batch_size_of(self)};
    const struct pool_limits limits =
        isolation_limits(&task->artifact->failure);
    char *executable = self_path(task->program);
    self->plan = (struct plan){.items = &item,
                               .n_items = 1,
                               .take = take_batch,
                               .executable = executable,
                               .n_workers = task->n_workers,
                               .on_tick = show_progress,
                               .limits = &limits,
                               .refusal = REFUSAL_NEVER,
                               .progress = PLAN_QUIET};

    /* The search may stop or grow while it runs, and its seeds may wrap around.
     */
    enum driver_end end = DRIVER_DONE;
    while (end != DRIVER_GIVEN_UP && runs_left(self) > 0) {
        uint64_t first = task->artifact->seed + self->replay->search.runs + 1;
        item.request.seeds = (struct option_seeds){
            .given = true,
            .range = {first, sim_saturated_sum(first, runs_left(self) - 1)}};
        end = plan_run(&self->plan);
    }
    self->plan = (struct plan){};
    free(executable);
    return end != DRIVER_GIVEN_UP;
}

static bool can_show_more(const struct artifact *artifact,
                          const struct replay *replay)
{
    bool fails_on_same_way =
        replay->end == REPLAY_OTHER && replay->has_recording &&
        !replay->raftsim_changed && replay_diverged_at(replay) == 0;
    /* A search has no limit on the time of a whole run. */
    return !fails_on_same_way && replay->end != REPLAY_SAME &&
           !replay->is_check_off && !replay->search.is_too_slow &&
           !failure_is_slow_run(&artifact->failure);
}

void search_other_seeds(const struct search_task *task,
                        struct progress_bar *bar, struct replay *replay)
{
    if (!can_show_more(task->artifact, replay)) {
        return;
    }
    if (!keeps_timeouts(&replay->rate, task->options)) {
        replay->rate = (struct rate){};
    }

    bool is_stream = scenario_files_is_stream(task->path);
    char *copy = sim_strdup(task->path);
    struct searcher searcher = {.task = task,
                                .folder = is_stream ? "raftsim-failures"
                                                    : dirname(copy),
                                .bar = bar,
                                .replay = replay};
    struct scratch scratch = {};
    const char *path = is_stream && runs_left(&searcher) > 0
                           ? scratch_write(&scratch, "saved", task->text->bytes)
                           : task->path;
    replay->search.has_error = path == nullptr || !run_seeds(&searcher, path);
    scratch_clear(&scratch);
    free(copy);
    progress_bar_clear(bar);
    if ((runner_is_interrupted() || replay->search.has_error) &&
        !replay->search.found) {
        replay->end = REPLAY_INTERRUPTED;
    }
}
