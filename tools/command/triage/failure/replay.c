#include "tools/command/triage/failure/replay.h"

#include <stdlib.h>
#include <string.h>

#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/run/double_check.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/host/guard/sanitizer.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/program.h"
#include "tools/command/triage/failure/failures.h"
#include "tools/command/triage/failure/machine.h"
#include "tools/command/triage/failure/saved_message.h"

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

struct guilty_place replay_place_of_run(const struct artifact *artifact,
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
    struct guilty_place place = replay_place_of_run(artifact, options, outcome);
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

bool replay_breaks_rule(const struct replay *replay)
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
        .breaks_rule = replay_breaks_rule(replay),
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
