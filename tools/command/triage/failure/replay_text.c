/* Prints the result of a replay, and the evidence that it rests on. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/engine/run/recording_json.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/triage/failure/replay.h"

static void print_step(const char *label, bool has_step,
                       const struct sim_recorded_step *step, FILE *out)
{
    char text[SIM_RECORDED_STEP_SIZE];
    fprintf(out, "    %s  %s\n", label,
            has_step ? sim_recorded_step_print(step, text)
                     : "the end of the run");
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
    } else if (replay->same_hash && replay->is_after_hash) {
        fputs("  The run is identical to the recorded one up to the requests "
              "after its end.\n",
              out);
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
                       const struct replay *replay)
{
    const struct replay_search *search = &replay->search;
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
    if (!search->found && search->n_other_failures > 0) {
        sim_text_add(text, " %" PRIu64 " of them failed differently.",
                     search->n_other_failures);
    }
    /* After a fix, these runs were only suspect. */
    if (!search->found && search->n_rule_broken > 0 &&
        replay_state(replay) != REPLAY_STATE_FIXED) {
        sim_text_add(text, " %" PRIu64 " of them broke the rule %s.",
                     search->n_rule_broken, artifact->root_cause.rule);
    }
}

static bool misses_guilty_step(const struct replay *replay)
{
    uint64_t diverged = replay_diverged_at(replay);
    return diverged != 0 && diverged <= replay->root_cause.step;
}

/* Adds what became of the rule, and of the step that first broke it. */
static void add_root_cause(struct sim_text *text, const struct replay *replay)
{
    const struct root_cause *root_cause = &replay->root_cause;
    bool fails_later = replay->end == REPLAY_OTHER && replay->has_recording &&
                       !replay->raftsim_changed &&
                       replay->violation_step == 0 &&
                       !misses_guilty_step(replay);
    if (root_cause->step == 0 ||
        (replay->end != REPLAY_PASSED && !fails_later) ||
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

/* Adds what the saved rate shows. Returns whether a longer search can help. */
static bool add_rate(struct sim_text *text, const struct artifact *artifact,
                     const struct replay *replay)
{
    const struct rate *rate = &artifact->rate;
    uint64_t needed = rate_runs_needed(&replay->rate);
    if (rate->runs == 0) {
        if (replay_needs_rate(artifact, replay)) {
            sim_text_put(text,
                         " Only the rate of this stall could show a fix, but "
                         "the file has none. 'raftsim test' measures one when "
                         "it saves a stall.");
        }
        return false;
    }
    sim_text_add(
        text, " When it was saved, the defect showed with %" PRIu64 " of %s, ",
        rate->failed, sim_count(rate->runs, "other seed").text);
    if (needed > 0) {
        sim_text_add(text, "so %s rule out chance, and %" PRIu64 " passed.",
                     sim_count(needed, "passing run").text,
                     replay->search.n_passed);
    } else if (replay->rate.runs > 0) {
        sim_text_put(text, "which is too few to rule out chance.");
    } else {
        sim_text_put(text,
                     "but with other timeouts or rules, so that is ignored.");
    }
    return needed > replay->search.n_passed &&
           replay->search.n_other_failures == 0;
}

/* Returns whether the saved check still fails, but only at other places. */
static bool fails_elsewhere(const struct replay *replay)
{
    return guilty_place_is_known(&replay->other_place) && !replay->search.found;
}

static void print_place(const char *label, const struct guilty_place *place,
                        FILE *out)
{
    char *functions = guilty_place_functions(place);
    fprintf(out, "    %-5s  %s, in %s\n", label, place->line, functions);
    free(functions);
}

static void add_change_of_raftsim(struct sim_text *text,
                                  const struct replay *replay)
{
    if (replay->raftsim_changed && replay->same_hash) {
        sim_text_put(text,
                     " The run is the same, so only its check has changed.");
    } else if (replay->raftsim_changed) {
        sim_text_put(text,
                     " The run differs from the saved one, and raftsim has "
                     "changed: the file is from a release that simulated "
                     "another machine.");
    } else if (replay_blames_mend(replay)) {
        sim_text_put(text, " The file is from an earlier release, so a mend "
                           "of raftsim may have changed the run.");
    } else if (replay->end == REPLAY_OUTDATED) {
        sim_text_put(text, " The error still happens, but is only a remark.");
    }
}

/* Prints the evidence for the replay's state, and advice if it is undecided. */
static void print_evidence(const struct artifact *artifact,
                           const struct replay *replay, FILE *out)
{
    const struct replay_search *search = &replay->search;
    struct sim_text text = {0};
    add_change_of_raftsim(&text, replay);
    add_root_cause(&text, replay);
    add_search(&text, artifact, replay);
    if (fails_elsewhere(replay)) {
        sim_text_put(
            &text,
            " The same check still fails, but other code is guilty. That is "
            "another cause, unless the code was only renamed or moved:");
    } else if (replay->is_untraced) {
        sim_text_put(&text, " Its guilty line was not found, so it may have "
                            "another cause than this one:");
    } else if (replay->is_broken_in_test) {
        sim_text_put(&text, " But other scenarios still break that rule. "
                            "'raftsim test' shows where.");
    } else if (replay_rests_on_rate(replay)) {
        add_rate(&text, artifact, replay);
    } else if (replay_state(replay) == REPLAY_STATE_BREAKS_RULE ||
               (replay_blames_mend(replay) && replay->violation_step > 0)) {
        sim_text_put(&text, " So the defect may only have moved. 'raftsim "
                            "test' shows where the rule is broken.");
    } else if (replay_state(replay) == REPLAY_STATE_OTHER_SEEDS_FAIL) {
        sim_text_put(
            &text,
            " That may be another defect, or this one in another form. Mend "
            "what 'raftsim test' finds, and replay the file again.");
    } else if (replay_is_undecided(replay_state(replay)) &&
               !replay->is_check_off) {
        bool can_use_rate =
            !replay->raftsim_changed && add_rate(&text, artifact, replay);
        /* A longer search could not call it fixed either. */
        bool is_final =
            !can_use_rate && search->runs > 0 &&
            (misses_guilty_step(replay) || replay_needs_rate(artifact, replay));
        sim_text_add(&text,
                     " So it cannot be told whether the defect is still there. "
                     "%s the file if 'raftsim test' passes.",
                     failure_is_slow_run(&artifact->failure) || is_final
                         ? "Delete"
                         : "Search longer with --search N, or delete");
    }
    if (text.size > 0) {
        terminal_wrap(out, text.bytes + 1, 2, terminal_width(out));
    }
    free(text.bytes);
    if (fails_elsewhere(replay) || replay->is_untraced) {
        print_place("saved", &artifact->place, out);
    }
    if (fails_elsewhere(replay)) {
        print_place("now", &replay->other_place, out);
    }
    if (search->saved_path != NULL) {
        fprintf(out, "  Saved as %s%s.\n", search->saved_path,
                replay->is_untraced ? "" : "; you can delete the old file");
    }
}

static const char *headline_of(const struct replay *replay)
{
    if (fails_elsewhere(replay) && replay->end == REPLAY_PASSED) {
        return "UNDECIDED: the check fails only at another place";
    }
    switch (replay_state(replay)) {
    case REPLAY_STATE_STILL_FAILING:
        return replay->search.found ? "STILL FAILING with another seed"
                                    : "STILL FAILING in the same way";
    case REPLAY_STATE_FAILS_OTHERWISE:
        return "FAILS DIFFERENTLY";
    case REPLAY_STATE_FIXED:
        return replay_rests_on_rate(replay)
                   ? "FIXED: its scenario no longer fails"
               : replay->root_cause.rule[0] != '\0'
                   ? "FIXED: the run now keeps the rule"
               : replay->divergence.parted
                   ? "FIXED: the run went past the failing step"
                   : "FIXED: the same steps no longer fail";
    case REPLAY_STATE_DIVERGED:
        return "UNDECIDED: the run took another way";
    case REPLAY_STATE_UNRECORDED:
        return "UNDECIDED: the run may have taken another way";
    case REPLAY_STATE_BREAKS_RULE:
        return "UNDECIDED: the rule is still broken";
    case REPLAY_STATE_OTHER_SEEDS_FAIL:
        return "UNDECIDED: other seeds fail differently";
    case REPLAY_STATE_CHECK_OFF:
        return replay->why_check_is_off != NULL
                   ? replay->why_check_is_off
                   : "UNDECIDED: the check is off for this node";
    case REPLAY_STATE_OUTDATED:
        return "UNDECIDED: raftsim has changed";
    case REPLAY_STATE_INTERRUPTED:
    case REPLAY_STATES:
        break;
    }
    return "INTERRUPTED";
}

void replay_print(const struct artifact *artifact, const struct replay *replay,
                  const char *implementation, FILE *out)
{
    char text[FAILURE_TEXT_SIZE];
    enum replay_state state = replay_state(replay);
    terminal_print(out,
                   state == REPLAY_STATE_FIXED  ? TERMINAL_GOOD
                   : state < REPLAY_STATE_FIXED ? TERMINAL_BAD
                                                : TERMINAL_CAUTION,
                   headline_of(replay));
    fprintf(out, " (%s)\n", implementation);
    /* After the guilty step, a fixed run is bound to take another way. */
    bool rests_on_rule = replay->root_cause.step != 0 &&
                         state == REPLAY_STATE_FIXED &&
                         !replay_rests_on_rate(replay);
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
