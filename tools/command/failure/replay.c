#include "tools/command/failure/replay.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/run/recording_json.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/failure/isolation.h"
#include "tools/command/failure/machine.h"

/* These runs take a Raft in Python a minute or two. */
#define USUAL_SEARCH_RUNS 100u

/* Skips numbers such as "144", "-1" and "0xc0f8". */
static const char *skip_numbers(const char *text)
{
    while (isdigit((unsigned char)text[*text == '-'])) {
        text += *text == '-';
        text += strspn(text, strncmp(text, "0x", 2) == 0 ? "0123456789abcdefx"
                                                         : "0123456789");
    }
    return text;
}

/* Returns whether two crashes have the same message and function, `a` up to an
 * `end`. Their checks may differ: those name the line, which edits move. */
static bool is_same_crash(const char *a, const char *b, char end)
{
    for (;; a++, b++) {
        a = skip_numbers(a);
        b = skip_numbers(b);
        if (*a != *b || *a == '\0') {
            return *a == end && *b == '\0';
        }
    }
}

static enum replay_end end_of(const struct artifact *artifact,
                              const struct runner_outcome *outcome,
                              const struct replay *replay)
{
    const struct failure *failure = &replay->failure;
    if (outcome->interrupted) {
        return REPLAY_INTERRUPTED;
    }
    if (failure->type == FAILURE_NONE) {
        return replay->raftsim_changed ? REPLAY_OUTDATED : REPLAY_PASSED;
    }
    if (failure->is_crash && artifact->failure.is_crash &&
        is_same_crash(failure_message(&outcome->result), artifact->text,
                      '\0')) {
        return REPLAY_SAME;
    }
    return replay_end_of(failure, &artifact->failure);
}

/* Returns whether the node's timeouts are still those of the saved rate. With
 * others, the scenario's faults may miss a defect that is still there. */
static bool keeps_timeouts(const struct rate *rate,
                           const struct sim_node_type *type)
{
    uint64_t now_us = sim_traits_of(type).timeouts_us;
    return now_us <= rate->timeouts_us + rate->timeouts_us / 4 &&
           rate->timeouts_us <= now_us + now_us / 4;
}

void replay_differs(const struct artifact *artifact,
                    const struct sim_result *result, struct replay *replay)
{
    failure_of(&replay->failure, result, true);
    replay->end = replay_end_of(&replay->failure, &artifact->failure);
}

void replay_run(struct artifact *artifact, struct runner_options *options,
                struct runner_outcome *outcome, struct replay *replay)
{
    struct sim_options *simulation = &options->simulation;
    bool twice = artifact->failure.type == FAILURE_NOT_REPEATABLE;
    struct sim_recording *followed = twice ? NULL : artifact->recording;
    *replay = (struct replay){.has_recording = followed != NULL,
                              .twice = twice,
                              .root_cause = artifact->root_cause};
    options->rule =
        artifact->root_cause.rule[0] != '\0' ? artifact->root_cause.rule : NULL;
    artifact_prepare_replay(artifact, simulation);
    program_report_hangs();
    simulation->recording = followed;
    if (twice) {
        replay->differs = runner_run_twice(artifact->scenario, options, NULL,
                                           outcome, &replay->difference);
    } else {
        runner_run(artifact->scenario, options, NULL, outcome);
    }
    options->rule = NULL;
    if (!root_cause_is_checked(&replay->root_cause, &outcome->result)) {
        replay->root_cause = (struct root_cause){0};
    }
    if (replay->root_cause.step == artifact->root_cause.step &&
        keeps_timeouts(&artifact->rate, simulation->node_type)) {
        replay->rate = artifact->rate;
    }
    replay->violation_step = outcome->breach_step;
    failure_of(&replay->failure, &outcome->result, replay->differs);
    replay->same_hash = outcome->result.hash == artifact->hash;
    replay->raftsim_changed =
        machine_has_changed(simulation->node_type, artifact->node,
                            artifact->machine_version, artifact->scenario) &&
        (!replay->same_hash || replay->failure.type == FAILURE_NONE);
    replay->binary_changed =
        artifact_has_other_binary(artifact, simulation->node_type);
    replay->end = end_of(artifact, outcome, replay);
    /* The saved crash may still happen, and only give a remark now. */
    const struct strvec *guesses = program_guesses(simulation->node_type);
    const char *crash = strstr(artifact->text, "crashed: ");
    for (size_t i = 0; crash != NULL && i < guesses->count; i++) {
        if (replay->end == REPLAY_PASSED &&
            is_same_crash(guesses->items[i], strchr(crash, ' ') + 1, ' ')) {
            replay->end = REPLAY_OUTDATED;
        }
    }
    if (followed != NULL) {
        replay->divergence = followed->parting;
    }
}

static uint64_t diverged_at(const struct sim_parting *divergence)
{
    return divergence->parted && divergence->has_recorded ? divergence->step
                                                          : 0;
}

static enum replay_state state_of(const struct replay *replay, bool uses_rate)
{
    uint64_t needed = uses_rate ? rate_runs_needed(&replay->rate) : 0;
    const struct replay_search *search = &replay->search;
    return replay_decide(&(struct replay_facts){
        .end = replay->end,
        .has_recording = replay->has_recording,
        .diverged_at = diverged_at(&replay->divergence),
        .found_again = search->found,
        .guilty_step = replay->root_cause.step,
        .breaks_rule =
            replay->violation_step > 0 || search->rule_violations > 0,
        .is_search_clean = search->runs > 0 && search->others == 0,
        .is_rate_gone =
            needed > 0 && search->passed >= needed && search->others == 0,
    });
}

enum replay_state replay_state(const struct replay *replay)
{
    return state_of(replay, true);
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
};

/* Returns an enum replay_end, which a child process hands back as its code. A
 * run that breaks the rule counts as the same, so that the parent makes it. One
 * that passes without a fault that the failure needs shows nothing. */
static enum exit_code make_attempt(struct isolated_work *self)
{
    struct attempt *attempt = (struct attempt *)self;
    replay_run(&attempt->artifact, &attempt->options, &attempt->outcome,
               &attempt->replay);
    const struct replay *replay = &attempt->replay;
    struct sim_struck struck = attempt->outcome.result.struck;
    uint64_t missed = (replay->rate.steps & ~struck.steps) |
                      (replay->rate.nemeses & ~struck.nemeses);
    bool misses_step = replay->end == REPLAY_PASSED && missed != 0;
    return (enum exit_code)(replay->violation_step > 0 ? REPLAY_SAME
                            : misses_step              ? REPLAY_INTERRUPTED
                                                       : replay->end);
}

/* Makes the attempt in a child process. Returns false if that has settled it,
 * and true if it fails the same check without ending its process. */
static bool survives_and_fails(struct attempt *attempt, const char *directory,
                               struct replay_search *search)
{
    const struct artifact *artifact = &attempt->artifact;
    char description[DEATH_TEXT_SIZE];
    struct death death;
    enum exit_code end;
    if (isolation_run(&attempt->base, &end, &death)) {
        search->others += (enum replay_end)end == REPLAY_OTHER ? 1 : 0;
        search->passed += (enum replay_end)end == REPLAY_PASSED ? 1 : 0;
        return (enum replay_end)end == REPLAY_SAME;
    }
    if (!failure_equal(&death.failure, &artifact->failure)) {
        search->others++;
        return false;
    }
    search->found = true;
    search->type = FAILURE_DIED;
    search->saved = artifact_save_unrecorded(
        directory, artifact->file, &artifact->expanded, search->seed,
        &attempt->options, &death.failure, death_describe(&death, description),
        "");
    return false;
}

/* Runs the scenario with the search's seed, and saves the same failure. */
static void try_seed(const struct artifact *artifact,
                     const struct runner_options *options,
                     const char *directory, struct replay_search *search)
{
    struct attempt attempt = {.base.run = make_attempt,
                              .artifact = *artifact,
                              .options = {.simulation = options->simulation,
                                          .node = options->node,
                                          .is_brief = true}};
    struct artifact *other = &attempt.artifact;
    other->seed = search->seed;
    other->recording = NULL;
    other->scenario = input_parse(artifact->file, artifact->expanded.bytes,
                                  artifact->expanded.size, &other->seed);
    if (other->scenario != NULL &&
        (!isolation_is_needed_for(artifact, options) ||
         survives_and_fails(&attempt, directory, search))) {
        enum replay_end end = (enum replay_end)make_attempt(&attempt.base);
        search->passed += end == REPLAY_PASSED ? 1 : 0;
        search->others += attempt.replay.end == REPLAY_OTHER ? 1 : 0;
        search->rule_violations += attempt.replay.violation_step > 0 ? 1 : 0;
        if (attempt.replay.end == REPLAY_SAME) {
            search->found = true;
            search->type = attempt.replay.failure.type;
            search->saved = artifact_save(
                directory, artifact->file, &artifact->expanded,
                &attempt.options, &attempt.outcome, attempt.replay.differs);
        }
    }
    replay_clear(&attempt.replay);
    sim_scenario_free(other->scenario);
}

/* Returns how long a search without a limit is, as far as is known now. It
 * makes up for runs that do not count, with at most as many again. */
static uint64_t usual_runs(const struct replay *replay)
{
    const struct replay_search *search = &replay->search;
    enum replay_state state = replay_state(replay);
    uint64_t needed = rate_runs_needed(&replay->rate);
    uint64_t lost = search->runs - search->passed;
    bool goes_on =
        (state == REPLAY_STATE_DIVERGED || state == REPLAY_STATE_UNRECORDED) &&
        needed + lost > USUAL_SEARCH_RUNS && lost <= needed &&
        search->others == 0;
    return goes_on ? needed + lost : USUAL_SEARCH_RUNS;
}

void replay_search(const struct artifact *artifact,
                   const struct runner_options *options,
                   const uint64_t *max_runs, const char *directory,
                   struct replay *replay)
{
    struct replay_search *search = &replay->search;
    struct progress_bar bar;
    bool fails_on_same_way =
        replay->end == REPLAY_OTHER && replay->has_recording &&
        !replay->raftsim_changed && diverged_at(&replay->divergence) == 0;
    /* A search could only find a hang by hanging. */
    if (fails_on_same_way || replay->end == REPLAY_SAME ||
        failure_is_hang(&artifact->failure)) {
        return;
    }
    progress_bar_start(&bar);
    while (!search->found && !runner_is_interrupted()) {
        uint64_t runs = max_runs != NULL ? *max_runs : usual_runs(replay);
        if (search->runs >= runs) {
            break;
        }
        if (progress_bar_due(&bar)) {
            progress_bar_draw(&bar, search->runs, runs,
                              "searching its scenario");
        }
        search->seed = artifact->seed + ++search->runs;
        try_seed(artifact, options, directory, search);
    }
    progress_bar_clear(&bar);
    if (runner_is_interrupted() && !search->found) {
        replay->end = REPLAY_INTERRUPTED;
    }
}

/* --- the result ----------------------------------------------------------- */

enum exit_code replay_exit_code(const struct replay *replay,
                                enum exit_code code)
{
    bool fails_undecided =
        replay->end == REPLAY_OUTDATED ||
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
    free(replay->search.saved);
    sim_difference_clear(&replay->difference);
}

static void print_step(const char *label, bool has,
                       const struct sim_recorded_step *step, FILE *out)
{
    char text[SIM_RECORDED_STEP_SIZE];
    fprintf(out, "    %s  %s\n", label,
            has ? sim_recorded_step_print(step, text) : "the end of the run");
}

static void print_divergence(const struct replay *replay, FILE *out)
{
    const struct sim_parting *divergence = &replay->divergence;
    if (replay->twice) {
        fputs("  The failure was a run that was not reproducible, so it was "
              "run twice from its\n  seed and compared step by step.\n",
              out);
    } else if (!replay->has_recording) {
        fputs("  The file records no decisions, so the run was repeated from "
              "its seed.\n",
              out);
    } else if (divergence->parted && !divergence->has_recorded) {
        fputs("  The run followed the recording to its end, and went on.\n",
              out);
    } else if (divergence->parted) {
        fprintf(out,
                "  The run diverged from the recording at step %" PRIu64
                " (time in us, node, input):\n",
                divergence->step);
        print_step("recorded", true, &divergence->recorded, out);
        print_step("now     ", divergence->has_here, &divergence->here, out);
    } else if (replay->same_hash) {
        fputs("  The run is identical to the recorded one, byte for byte.\n",
              out);
    } else {
        fputs("  The nodes got the same input as in the recording in every "
              "step, but behaved\n  differently (the hash differs).\n",
              out);
    }
}

static void add_search(struct sim_text *text, const struct artifact *artifact,
                       const struct replay_search *search)
{
    if (search->found) {
        sim_text_add(text,
                     " A search of its scenario found the same failure with "
                     "seed %" PRIu64 ", after %s.",
                     search->seed, sim_count(search->runs, "run").text);
    } else if (search->runs > 0) {
        sim_text_add(text,
                     " A search of its scenario did not find the same failure "
                     "in %s, with the seeds from %" PRIu64 " on.",
                     sim_count(search->runs, "run").text, artifact->seed + 1);
    }
    if (!search->found && search->others > 0) {
        sim_text_add(text, " %" PRIu64 " of them failed differently.",
                     search->others);
    }
    if (!search->found && search->rule_violations > 0) {
        sim_text_add(text, " %" PRIu64 " of them broke the rule %s.",
                     search->rule_violations, artifact->root_cause.rule);
    }
}

static bool misses_guilty_step(const struct replay *replay)
{
    uint64_t diverged = diverged_at(&replay->divergence);
    return diverged != 0 && diverged <= replay->root_cause.step;
}

/* Adds what became of the rule in a run without failure, and of the step that
 * first broke it. */
static void add_root_cause(struct sim_text *text, const struct replay *replay)
{
    const struct root_cause *root_cause = &replay->root_cause;
    if (root_cause->step == 0 || replay->end != REPLAY_PASSED ||
        replay_rests_on_rate(replay)) {
        return;
    }
    if (root_cause->shown_in > root_cause->step) {
        sim_text_add(text,
                     " The guilty step was %" PRIu64
                     ", but the code already went wrong in step %" PRIu64
                     ", so a fix changes the run from there on.",
                     root_cause->shown_in, root_cause->step);
    }
    if (replay->violation_step > 0) {
        sim_text_add(text,
                     " The run does not fail, but step %" PRIu64
                     " breaks the rule %s, as step %" PRIu64 " did before.",
                     replay->violation_step, root_cause->rule,
                     root_cause->step);
    } else if (misses_guilty_step(replay)) {
        sim_text_add(text,
                     " The run does not fail, and keeps the rule %s, but it "
                     "did not reach step %" PRIu64
                     ", which first broke it. A true fix may have that effect "
                     "too.",
                     root_cause->rule, root_cause->step);
    } else {
        sim_text_add(text,
                     " The replay reached step %" PRIu64
                     ", which first broke the rule %s. That step now keeps the "
                     "rule, and so does the rest of the run.",
                     root_cause->step, root_cause->rule);
    }
}

/* Adds what the saved rate shows. Returns whether a longer search can use it.
 */
static bool add_rate(struct sim_text *text, const struct artifact *artifact,
                     const struct replay *replay)
{
    const struct rate *rate = &artifact->rate;
    uint64_t needed = rate_runs_needed(&replay->rate);
    if (rate->runs == 0) {
        return false;
    }
    sim_text_add(
        text, " When it was saved, the defect showed with %" PRIu64 " of %s, ",
        rate->failed, sim_count(rate->runs, "other seed").text);
    if (needed > 0) {
        sim_text_add(text, "so %s rule out chance, and %" PRIu64 " passed.",
                     sim_count(needed, "passing run").text,
                     replay->search.passed);
    } else if (replay->rate.runs > 0) {
        sim_text_put(text, "which is too few to rule out chance.");
    } else {
        sim_text_put(text,
                     "but with other timeouts or rules, so that is ignored.");
    }
    return needed > replay->search.passed && replay->search.others == 0;
}

/* Prints what the answer rests on, and what to do if there is none. */
static void print_evidence(const struct artifact *artifact,
                           const struct replay *replay, FILE *out)
{
    const struct replay_search *search = &replay->search;
    struct sim_text text = {0};
    if (replay->raftsim_changed) {
        sim_text_put(&text,
                     " The saved run no longer repeats, because raftsim has "
                     "changed: the file is from a version that simulated "
                     "streams, files and clocks in another way.");
    } else if (replay->end == REPLAY_OUTDATED) {
        sim_text_put(&text, " The error still happens, but is only a remark.");
    }
    add_root_cause(&text, replay);
    add_search(&text, artifact, search);
    if (replay_rests_on_rate(replay)) {
        add_rate(&text, artifact, replay);
    } else if (replay_state(replay) == REPLAY_STATE_BREAKS_RULE) {
        sim_text_put(&text, " So the defect may only have moved. 'raftsim "
                            "test' shows where the rule is broken.");
    } else if (replay_is_undecided(replay_state(replay))) {
        bool can_use_rate =
            !replay->raftsim_changed && add_rate(&text, artifact, replay);
        /* A longer search could not call it fixed either. */
        bool is_final =
            !can_use_rate && misses_guilty_step(replay) && search->runs > 0;
        sim_text_add(&text,
                     " So it cannot be told whether the defect is still there. "
                     "%s the file if 'raftsim test' passes.",
                     failure_is_hang(&artifact->failure) || is_final
                         ? "Delete"
                         : "Search longer with --search N, or delete");
    }
    if (text.size > 0) {
        terminal_wrap(out, text.bytes + 1, 2, terminal_width(out));
    }
    free(text.bytes);
    if (search->saved != NULL) {
        fprintf(out, "  Saved as %s; you can delete the old file.\n",
                search->saved);
    }
}

static const char *how_fixed(const struct replay *replay)
{
    if (replay_rests_on_rate(replay)) {
        return "FIXED: its scenario no longer fails";
    }
    if (replay->root_cause.rule[0] != '\0') {
        return "FIXED: the run now keeps the rule";
    }
    return replay->divergence.parted
               ? "FIXED: the run went past the failing step"
               : "FIXED: the same steps no longer fail";
}

static void print_state(const struct replay *replay, FILE *out)
{
    switch (replay_state(replay)) {
    case REPLAY_STATE_STILL_FAILING:
        terminal_print(out, TERMINAL_BAD,
                       replay->search.found ? "STILL FAILING with another seed"
                                            : "STILL FAILING in the same way");
        break;
    case REPLAY_STATE_FAILS_OTHERWISE:
        terminal_print(out, TERMINAL_BAD, "FAILS DIFFERENTLY");
        break;
    case REPLAY_STATE_FIXED:
        terminal_print(out, TERMINAL_GOOD, how_fixed(replay));
        break;
    case REPLAY_STATE_DIVERGED:
        terminal_print(out, TERMINAL_CAUTION,
                       "UNDECIDED: the run took another way");
        break;
    case REPLAY_STATE_UNRECORDED:
        terminal_print(out, TERMINAL_CAUTION,
                       "UNDECIDED: the run may have taken another way");
        break;
    case REPLAY_STATE_BREAKS_RULE:
        terminal_print(out, TERMINAL_CAUTION,
                       "UNDECIDED: the rule is still broken");
        break;
    case REPLAY_STATE_OUTDATED:
        terminal_print(out, TERMINAL_CAUTION, "UNDECIDED: raftsim has changed");
        break;
    case REPLAY_STATE_INTERRUPTED:
    case REPLAY_STATES:
        terminal_print(out, TERMINAL_CAUTION, "INTERRUPTED");
        break;
    }
}

void replay_print(const struct artifact *artifact, const struct replay *replay,
                  const char *implementation, FILE *out)
{
    char text[FAILURE_TEXT_SIZE];
    print_state(replay, out);
    fprintf(out, " (%s)\n", implementation);
    /* After the guilty step, a fixed run is bound to take another way. */
    bool rests_on_rule = replay->root_cause.step != 0 &&
                         state_of(replay, false) == REPLAY_STATE_FIXED;
    if (!replay->raftsim_changed && !rests_on_rule) {
        print_divergence(replay, out);
    }
    print_evidence(artifact, replay, out);
    if (replay->end != REPLAY_SAME) {
        fputs("  The recorded failure was:\n", out);
        terminal_wrap(out, artifact_description(artifact, text), 4,
                      terminal_width(out));
    }
}
