#include "tools/command/triage/failure/replay.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/run/double_check.h"
#include "sim/scenario/scenario.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/host/guard/sanitizer.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/failure/failures.h"
#include "tools/command/triage/failure/isolation.h"
#include "tools/command/triage/failure/machine.h"
#include "tools/command/triage/failure/saved_message.h"
#include "tools/command/triage/failure/timeouts.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/process/task_pool.h"

/* These runs take a Raft in Python a minute or two. */
#define USUAL_SEARCH_RUNS 100u

/* Tracing a run is slow, so a search ends after so many of another cause. */
#define MAX_RUNS_ELSEWHERE 32u

static enum replay_end end_of(const struct artifact *artifact,
                              const struct sim_node_type *type,
                              const struct runner_outcome *outcome,
                              const struct replay *replay)
{
    const struct failure *failure = &replay->failure;
    if (outcome->interrupted) {
        return REPLAY_INTERRUPTED;
    }
    if (failure->type == FAILURE_NONE) {
        bool is_outdated =
            replay->raftsim_changed || saved_message_is_remark(artifact, type);
        return is_outdated ? REPLAY_OUTDATED : REPLAY_PASSED;
    }
    if (saved_message_is_failure(artifact, type, &outcome->result, failure)) {
        return REPLAY_SAME;
    }
    return replay_end_of(failure, &artifact->failure);
}

/* Returns whether the run could not have had the failure, whatever it did. */
static bool is_check_off(const struct failure *failure,
                         const struct sim_node_type *type,
                         const struct sim_run_result *result)
{
    if (sanitizer_is_missing_for(failure->site)) {
        return true;
    }
    if (strcmp(failure->what, sim_property_name(SIM_CLIENT_PROGRAMS)) == 0 ||
        sim_check_named(failure->check) == SIM_CHECK_PRINTED_HISTORY) {
        return !sim_traits_of(type).has_testers;
    }
    enum sim_property property;
    if (sim_property_named(failure->what, &property)) {
        return sim_property_hidden(property, type) != NULL;
    }
    return failure->rule[0] != '\0' &&
           !root_cause_is_checked(failure->rule, type, result);
}

/* Returns why a run that has passed is no evidence of a fix, although its node
 * can have the check, or NULL. */
static const char *lack_of_evidence(const struct artifact *artifact,
                                    const struct sim_node_type *type,
                                    const struct sim_run_result *result,
                                    const struct replay *replay)
{
    if (artifact_lacks_exemption(artifact, type)) {
        return "UNDECIDED: the node now has an exemption from the check";
    }
    /* Only an edit of the file can mend what its own scenario expects. */
    bool is_of_scenario = artifact->failure.type == FAILURE_EXPECTATION &&
                          artifact->failure.rule[0] == '\0';
    if (replay->same_hash && !replay->is_after_hash && !is_of_scenario) {
        return "UNDECIDED: the run is the same, so only its check has changed";
    }
    if (replay->same_hash && replay->is_after_hash &&
        !artifact->is_of_this_release) {
        return "UNDECIDED: another release may have had another check";
    }
    /* A step that now keeps its rule may leave the property nothing to see. */
    bool has_rule = replay->root_cause.step > 0;
    for (uint32_t i = 0; !has_rule && i < SIM_PROPERTY_COUNT; i++) {
        enum sim_property property = (enum sim_property)i;
        if (strcmp(artifact->failure.what, sim_property_name(property)) == 0 &&
            result->evaluated[property] == 0 && replay->has_recording &&
            replay_diverged_at(replay) == 0) {
            return "UNDECIDED: the check was never evaluated";
        }
    }
    return NULL;
}

void replay_set_differs(const struct artifact *artifact,
                        const struct sim_run_result *result,
                        struct replay *replay)
{
    failure_of(&replay->failure, result, true);
    replay->end = replay_end_of(&replay->failure, &artifact->failure);
}

/* A run that is this many times as busy as the saved one is a flood. */
#define FLOOD_FACTOR 50u

static struct runner_patience patience_for(const struct artifact *artifact,
                                           const struct sim_node_type *type)
{
    uint64_t time_ms = artifact->time_us / 1000;
    uint64_t steps_per_ms = time_ms > 0 ? artifact->steps / time_ms : 0;
    return (struct runner_patience){node_run_timeout_us(type), artifact->steps,
                                    FLOOD_FACTOR * (steps_per_ms + 1)};
}

/* The saved failure is not gone if another one now stands for its run. */
static void prefer_saved_failure(const struct artifact *artifact,
                                 const struct runner_outcome *outcome,
                                 struct replay *replay)
{
    struct failures all = {.count = 0};
    failures_add_run(&all, outcome, replay->differs, NULL);
    for (size_t i = 0; i < all.count; i++) {
        if (replay_end_of(&all.items[i], &artifact->failure) == REPLAY_SAME) {
            replay->failure = all.items[i];
        }
    }
}

void replay_run(struct artifact *artifact, struct runner_options *options,
                struct progress_bar *bar, struct runner_outcome *outcome,
                struct replay *replay)
{
    struct sim_run_options *simulation = &options->simulation;
    bool twice = artifact->failure.type == FAILURE_NOT_REPEATABLE;
    struct sim_recording *followed = twice ? NULL : artifact->recording;
    *replay = (struct replay){.has_recording = followed != NULL,
                              .twice = twice,
                              .root_cause = artifact->root_cause};
    options->rule =
        artifact->root_cause.rule[0] != '\0' ? artifact->root_cause.rule : NULL;
    /* Other rules say nothing about this failure, if its own rule is known. */
    if (artifact->failure.type != FAILURE_EXPECTATION &&
        options->rule != NULL) {
        artifact->scenario->expect.keeps_rules = false;
    }
    artifact_prepare_replay(artifact, simulation);
    simulation->recording = followed;
    /* A trace may have to wait for its reader. */
    if (options->trace == NULL && !options->verbose) {
        options->patience = patience_for(artifact, simulation->node_type);
    }
    if (twice) {
        replay->differs = runner_run_twice(artifact->scenario, options, bar,
                                           outcome, &replay->difference);
    } else {
        runner_run(artifact->scenario, options, bar, outcome);
    }
    replay->search.is_too_slow = outcome->is_too_slow;
    options->rule = NULL;
    options->patience = (struct runner_patience){0};
    if (!root_cause_is_checked(replay->root_cause.rule, simulation->node_type,
                               &outcome->result)) {
        replay->root_cause = (struct root_cause){0};
    }
    if (replay->root_cause.step == artifact->root_cause.step) {
        replay->rate = artifact->rate;
    }
    replay->violation_step = outcome->violation_step;
    replay->is_only_suspect = outcome->is_only_suspect;
    failure_of(&replay->failure, &outcome->result, replay->differs);
    prefer_saved_failure(artifact, outcome, replay);
    replay->is_check_off = is_check_off(
        &artifact->failure, simulation->node_type, &outcome->result);
    replay->same_hash = outcome->result.hash == artifact->hash;
    replay->is_after_hash = artifact->root_cause.step > artifact->steps;
    replay->raftsim_changed =
        artifact_has_other_machine(artifact, simulation->node_type) &&
        (!replay->same_hash || replay->failure.type == FAILURE_NONE);
    replay->may_be_mended =
        machine_may_be_mended(artifact->machine_version, simulation->node_type);
    replay->binary_changed =
        artifact_has_other_binary(artifact, simulation->node_type);
    replay->end = end_of(artifact, simulation->node_type, outcome, replay);
    if (followed != NULL) {
        replay->divergence = followed->parting;
    }
    if (replay->end == REPLAY_PASSED && !replay->is_check_off && !twice) {
        replay->why_check_is_off = lack_of_evidence(
            artifact, simulation->node_type, &outcome->result, replay);
        replay->is_check_off = replay->why_check_is_off != NULL;
    }
}

/* Traces a run that has failed the saved check, if there is a saved place. */
static struct guilty_place place_of_run(const struct artifact *artifact,
                                        const struct runner_options *options,
                                        const struct runner_outcome *outcome)
{
    return guilty_place_is_known(&artifact->place)
               ? guilty_place_find(artifact->scenario, options, outcome)
               : (struct guilty_place){0};
}

void replay_compare_place(const struct artifact *artifact,
                          const struct runner_options *options,
                          const struct runner_outcome *outcome,
                          struct replay *replay)
{
    if (replay->end != REPLAY_SAME || !replay->divergence.parted) {
        return;
    }
    struct guilty_place place = place_of_run(artifact, options, outcome);
    if (identity_is_elsewhere(&place.cause, &artifact->place.cause)) {
        replay->end = REPLAY_OTHER;
        replay->other_place = place;
    }
}

uint64_t replay_diverged_at(const struct replay *replay)
{
    const struct sim_parting *divergence = &replay->divergence;
    return divergence->parted && divergence->has_recorded ? divergence->step
                                                          : 0;
}

/* Returns whether the rule's own check has failed in any run. */
static bool breaks_rule(const struct replay *replay)
{
    return (replay->violation_step > 0 && !replay->is_only_suspect) ||
           replay->search.n_rule_broken > replay->search.n_only_suspect ||
           replay->is_broken_in_test;
}

static enum replay_state state_of(const struct replay *replay, bool uses_rate)
{
    uint64_t needed = uses_rate ? rate_runs_needed(&replay->rate) : 0;
    const struct replay_search *search = &replay->search;
    return replay_decide(&(struct replay_facts){
        .end = replay->end,
        .has_recording = replay->has_recording,
        .diverged_at = replay_diverged_at(replay),
        .found_again = search->found,
        .guilty_step = replay->root_cause.step,
        .breaks_rule = breaks_rule(replay),
        .is_suspect = replay->is_only_suspect || search->n_only_suspect > 0,
        .is_check_off = replay->is_check_off,
        .may_be_mended = replay->may_be_mended,
        .is_guilty_again = replay->violation_step > 0,
        .was_searched = search->runs > 0,
        .found_other = search->n_other_failures > 0,
        .is_rate_gone = needed > 0 && search->n_passed >= needed,
    });
}

enum replay_state replay_state(const struct replay *replay)
{
    return state_of(replay, true);
}

bool replay_needs_rate(const struct artifact *artifact,
                       const struct replay *replay)
{
    return failure_is_stall(&artifact->failure) && replay->root_cause.step == 0;
}

bool replay_rests_on_rate(const struct replay *replay)
{
    return state_of(replay, true) != state_of(replay, false);
}

const struct replay_labels replay_labels[REPLAY_STATES] = {
    [REPLAY_STATE_STILL_FAILING] = {"still_failing", "still failing"},
    [REPLAY_STATE_FAILS_OTHERWISE] = {"fails_otherwise", "failing differently"},
    [REPLAY_STATE_FIXED] = {"fixed", "fixed"},
    [REPLAY_STATE_DIVERGED] = {"undecided", "undecided"},
    [REPLAY_STATE_UNRECORDED] = {"undecided", "undecided"},
    [REPLAY_STATE_BREAKS_RULE] = {"undecided", "undecided"},
    [REPLAY_STATE_OTHER_SEEDS_FAIL] = {"undecided", "undecided"},
    [REPLAY_STATE_CHECK_OFF] = {"undecided", "undecided"},
    [REPLAY_STATE_OUTDATED] = {"undecided", "undecided"},
    [REPLAY_STATE_INTERRUPTED] = {"interrupted", "interrupted"},
};

/* --- the search ----------------------------------------------------------- */

/* An attempt is one run of a search. */
struct attempt {
    struct isolated_work base;
    struct artifact artifact; /* This shallow copy has a scenario of its own. */
    struct runner_options options;
    struct runner_outcome outcome;
    struct replay replay;
    enum replay_end *shared_end; /* Where a child process leaves its result. */
};

/* A run that passes without a fault that the failure needs shows nothing. */
static enum replay_end end_of_attempt(const struct attempt *attempt)
{
    const struct replay *replay = &attempt->replay;
    struct sim_struck struck = attempt->outcome.result.struck;
    uint64_t missed = (replay->rate.steps & ~struck.steps) |
                      (replay->rate.nemeses & ~struck.nemeses);
    return replay->end == REPLAY_PASSED && missed != 0 ? REPLAY_INTERRUPTED
                                                       : replay->end;
}

/* A run that breaks the rule counts as the same, so that the parent makes it.
 */
static enum replay_end make_attempt(struct attempt *attempt)
{
    replay_run(&attempt->artifact, &attempt->options, NULL, &attempt->outcome,
               &attempt->replay);
    if (attempt->outcome.is_too_slow && attempt->replay.violation_step == 0) {
        return REPLAY_TOO_SLOW;
    }
    return attempt->replay.violation_step > 0 ? REPLAY_SAME
                                              : end_of_attempt(attempt);
}

static void count_end(struct replay_search *search, enum replay_end end)
{
    search->is_too_slow = end == REPLAY_TOO_SLOW;
    search->n_passed += end == REPLAY_PASSED;
    search->n_other_failures += end == REPLAY_OTHER || end == REPLAY_TOO_SLOW;
}

static enum exit_code attempt_in_child(struct isolated_work *self)
{
    struct attempt *attempt = (struct attempt *)self;
    *attempt->shared_end = make_attempt(attempt);
    return EXIT_AS_EXPECTED;
}

/* Makes the attempt in a child process. Returns false if that has settled it,
 * and true if it fails the same check without ending its process. */
static bool survives_and_fails(struct attempt *attempt, const char *directory,
                               struct replay_search *search)
{
    const struct artifact *artifact = &attempt->artifact;
    char description[DEATH_TEXT_SIZE];
    struct death death;
    enum exit_code code;
    attempt->shared_end = child_share(sizeof *attempt->shared_end);
    bool has_returned = isolation_run(&attempt->base, &code, &death);
    enum replay_end end = *attempt->shared_end;
    child_unshare(attempt->shared_end, sizeof end);
    if (has_returned && !death.is_memory_limit) {
        count_end(search, end);
        return end == REPLAY_SAME;
    }

    if (death.is_memory_limit ||
        !failure_equal_after_edit(&death.failure, &artifact->failure)) {
        death_clear(&death);
        search->n_other_failures++;
        return false;
    }
    search->found = true;
    search->type = FAILURE_DIED;
    search->saved_path = artifact_save_unrecorded(
        directory, artifact->file, &artifact->expanded, search->seed,
        &attempt->options, &death.failure, death_describe(&death, description),
        "", &death.diagnosis);
    death_clear(&death);
    return false;
}

/* Its scenario is NULL after an error. end_attempt() frees it. */
static struct attempt attempt_of(const struct artifact *artifact,
                                 const struct runner_options *options,
                                 uint64_t seed)
{
    struct attempt attempt = {
        .base = {attempt_in_child, &artifact->failure, true},
        .artifact = *artifact,
        .options = {.simulation = options->simulation,
                    .node = options->node,
                    .is_brief = true,
                    .is_quiet = true}};
    struct artifact *other = &attempt.artifact;
    other->seed = seed;
    other->recording = NULL;
    other->scenario = input_parse(artifact->file, artifact->expanded.bytes,
                                  artifact->expanded.size, &other->seed);
    return attempt;
}

static void end_attempt(struct attempt *attempt)
{
    replay_clear(&attempt->replay);
    sim_scenario_free(attempt->artifact.scenario);
}

/* Saves an attempt that has failed the same check, unless another place in the
 * source is guilty. That counts as another failure, and so rules out FIXED. */
static void take_failure(const struct attempt *attempt, const char *directory,
                         struct replay *replay)
{
    const struct artifact *artifact = &attempt->artifact;
    struct replay_search *search = &replay->search;
    struct guilty_place place =
        place_of_run(artifact, &attempt->options, &attempt->outcome);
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
    if (search->saved_path != NULL) {
        artifact_add_place(search->saved_path, &place);
    }
}

/* Runs the scenario with the search's seed, and saves the same failure. */
static void try_seed(const struct artifact *artifact,
                     const struct runner_options *options,
                     const char *directory, struct replay *replay)
{
    struct replay_search *search = &replay->search;
    struct attempt attempt = attempt_of(artifact, options, search->seed);
    if (attempt.artifact.scenario != NULL &&
        (!isolation_is_needed_for(artifact, options) ||
         survives_and_fails(&attempt, directory, search))) {
        enum replay_end end = make_attempt(&attempt);
        if (attempt.replay.is_only_suspect) {
            end = end_of_attempt(&attempt);
            search->n_only_suspect++;
        }
        search->is_too_slow = attempt.outcome.is_too_slow;
        search->n_passed += end == REPLAY_PASSED ? 1 : 0;
        search->n_other_failures += attempt.replay.end == REPLAY_OTHER ? 1 : 0;
        search->n_rule_broken += attempt.replay.violation_step > 0 ? 1 : 0;
        if (attempt.replay.end == REPLAY_SAME) {
            take_failure(&attempt, directory, replay);
        }
    }
    end_attempt(&attempt);
}

/* A worker's attempt. If it shows the failure, the search makes it again. */
struct early_attempt {
    struct worker_task base;
    const struct artifact *artifact;
    const struct runner_options *options;
    uint64_t seed;
    enum replay_end end; /* REPLAY_SAME unless the worker has settled it. */
};

static void attempt_in_worker(struct worker_task *task, const char *text,
                              FILE *reply)
{
    struct early_attempt *self = (struct early_attempt *)task;
    struct attempt attempt =
        attempt_of(self->artifact, self->options, self->seed);
    (void)text;
    (void)reply;
    if (attempt.artifact.scenario != NULL) {
        enum replay_end end = make_attempt(&attempt);
        bool is_cut = attempt.outcome.interrupted ||
                      program_is_refused(self->options->simulation.node_type);
        self->end = is_cut ? REPLAY_SAME : end;
    }
    end_attempt(&attempt);
}

/* The workers of a search, which are up to `n_tasks` seeds ahead of it. */
struct lookahead {
    struct task_pool *pool;      /* NULL if the search has no workers. */
    struct early_attempt *tasks; /* Run N is at N % `n_tasks`. */
    uint64_t n_tasks, n_added;
};

/* Only the runs of programs take long enough to be worth workers. */
static struct lookahead lookahead_for(const struct runner_options *options,
                                      uint32_t n_workers)
{
    struct lookahead ahead = {.n_tasks = 2 * (uint64_t)n_workers};
    if (n_workers > 1 && program_is_type(options->simulation.node_type)) {
        ahead.tasks = sim_calloc(ahead.n_tasks, sizeof *ahead.tasks);
        ahead.pool = task_pool_new(
            &(struct task_pool_options){.workers = n_workers,
                                        .keeps_workers = true,
                                        .task_size = sizeof *ahead.tasks});
    }
    return ahead;
}

/* Keeps the workers busy up to the run `n_runs`. Returns whether one of them
 * has settled the search's latest run, which is then counted. */
static bool settle_by_worker(struct lookahead *ahead,
                             const struct artifact *artifact,
                             const struct runner_options *options,
                             uint64_t n_runs, struct replay_search *search)
{
    while (ahead->n_added < n_runs &&
           ahead->n_added + 1 < search->runs + ahead->n_tasks) {
        struct early_attempt *task =
            &ahead->tasks[++ahead->n_added % ahead->n_tasks];
        *task = (struct early_attempt){.base = {.run = attempt_in_worker,
                                                .size = sizeof *task,
                                                .text = ""},
                                       .artifact = artifact,
                                       .options = options,
                                       .seed = artifact->seed + ahead->n_added,
                                       .end = REPLAY_SAME};
        task_pool_add(ahead->pool, &task->base);
    }

    struct early_attempt *task = &ahead->tasks[search->runs % ahead->n_tasks];
    while (!task_pool_wait(ahead->pool, &task->base)) {
        if (runner_is_interrupted()) {
            return true;
        }
    }
    free(task->base.reply);
    task->base.reply = NULL;
    count_end(search, task->end);
    return task->end != REPLAY_SAME;
}

static void lookahead_clear(struct lookahead *ahead)
{
    task_pool_free(ahead->pool);
    for (size_t i = 0; ahead->tasks != NULL && i < ahead->n_tasks; i++) {
        free(ahead->tasks[i].base.reply);
    }
    free(ahead->tasks);
}

/* Returns how long a search without a limit is, as far as is known now. It is
 * as long as the rate needs to rule out chance, even if the replay already
 * suggests a fix, because a shorter one would often miss a defect that has only
 * moved. It makes up for runs that do not count, with at most as many again. */
static uint64_t usual_runs(const struct replay *replay)
{
    const struct replay_search *search = &replay->search;
    uint64_t needed = rate_runs_needed(&replay->rate);
    uint64_t lost = search->runs - search->n_passed;
    bool uses_rate = replay->end == REPLAY_PASSED && !breaks_rule(replay) &&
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

void replay_search(const struct artifact *artifact,
                   const struct runner_options *options,
                   const uint64_t *max_runs, uint32_t n_workers,
                   const char *directory, struct progress_bar *bar,
                   struct replay *replay)
{
    struct replay_search *search = &replay->search;
    bool fails_on_same_way =
        replay->end == REPLAY_OTHER && replay->has_recording &&
        !replay->raftsim_changed && replay_diverged_at(replay) == 0;
    /* A search has no limit on the time of a whole run. */
    if (fails_on_same_way || replay->end == REPLAY_SAME ||
        replay->is_check_off || search->is_too_slow ||
        failure_is_slow_run(&artifact->failure)) {
        return;
    }
    if (!keeps_timeouts(&replay->rate, options)) {
        replay->rate = (struct rate){0};
    }

    struct lookahead ahead = lookahead_for(options, n_workers);
    while (!search->found && !search->is_too_slow && !runner_is_interrupted() &&
           !program_is_refused(options->simulation.node_type)) {
        uint64_t runs = max_runs != NULL ? *max_runs : usual_runs(replay);
        if (search->runs >= runs || search->n_elsewhere == MAX_RUNS_ELSEWHERE) {
            break;
        }
        if (progress_bar_due(bar)) {
            progress_bar_draw(bar, search->runs, runs,
                              sim_phrase("%s of its scenario tried",
                                         sim_count(search->runs, "seed").text)
                                  .text);
        }
        search->seed = artifact->seed + ++search->runs;
        if (ahead.pool == NULL ||
            !settle_by_worker(&ahead, artifact, options, runs, search)) {
            try_seed(artifact, options, directory, replay);
        }
    }
    lookahead_clear(&ahead);
    progress_bar_clear(bar);
    if (runner_is_interrupted() && !search->found) {
        replay->end = REPLAY_INTERRUPTED;
    }
}

/* --- the result ----------------------------------------------------------- */

bool replay_blames_mend(const struct replay *replay)
{
    return replay->end == REPLAY_PASSED &&
           replay_state(replay) == REPLAY_STATE_OUTDATED;
}

enum exit_code replay_exit_code(const struct replay *replay,
                                enum exit_code code)
{
    bool fails_undecided =
        replay->end == REPLAY_OUTDATED || replay_blames_mend(replay) ||
        replay->search.n_elsewhere > 0 ||
        (replay->is_strict && replay_is_undecided(replay_state(replay)));
    enum exit_code least = fails_undecided ? EXIT_UNEXPECTED : EXIT_AS_EXPECTED;
    if (replay->end == REPLAY_INTERRUPTED) {
        least = EXIT_INTERRUPTED;
    } else if (replay->search.found) {
        least = failure_exit_code(replay->search.type);
    }
    return code > least ? code : least;
}

void replay_clear(struct replay *replay)
{
    free(replay->search.saved_path);
    sim_difference_clear(&replay->difference);
}
