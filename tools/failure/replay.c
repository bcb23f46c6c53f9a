#include "tools/failure/replay.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/run/recording_json.h"
#include "tools/cli/terminal.h"
#include "tools/failure/machine.h"

static enum replay_end end_of(const struct artifact *artifact,
                              const struct runner_outcome *outcome,
                              const struct replay *replay)
{
    const struct failure *failure = &replay->failure;
    if (outcome->interrupted) {
        return REPLAY_INTERRUPTED;
    }
    if (failure->type == FAILURE_NONE) {
        return replay->raftsim_changed ? REPLAY_OUTDATED : REPLAY_FIXED;
    }
    return failure_equal(failure, &artifact->failure) ? REPLAY_SAME
                                                      : REPLAY_OTHER;
}

void replay_differs(const struct artifact *artifact,
                    const struct sim_result *result, struct replay *replay)
{
    failure_of(&replay->failure, result, true);
    replay->end = failure_equal(&replay->failure, &artifact->failure)
                      ? REPLAY_SAME
                      : REPLAY_OTHER;
}

void replay_run(struct artifact *artifact, struct runner_options *options,
                struct runner_outcome *outcome, struct replay *replay)
{
    struct sim_options *simulation = &options->simulation;
    bool twice = artifact->failure.type == FAILURE_NOT_REPEATABLE;
    struct sim_recording *followed = twice ? NULL : artifact->recording;
    *replay = (struct replay){.follows = followed != NULL, .twice = twice};
    simulation->seed = artifact->seed;
    simulation->max_steps = artifact->max_steps;
    simulation->max_time_us = artifact->max_time_us;
    simulation->recording = followed;
    if (followed != NULL) {
        sim_recording_follow(followed);
    }
    if (twice) {
        replay->differs = runner_run_twice(artifact->scenario, options, NULL,
                                           outcome, &replay->difference);
    } else {
        runner_run(artifact->scenario, options, NULL, outcome);
    }
    failure_of(&replay->failure, &outcome->result, replay->differs);
    replay->same_hash = outcome->result.hash == artifact->hash;
    replay->raftsim_changed =
        machine_has_changed(simulation->node_type, artifact->node,
                            artifact->machine_version) &&
        (!replay->same_hash || replay->failure.type == FAILURE_NONE);
    replay->end = end_of(artifact, outcome, replay);
    if (followed != NULL) {
        replay->parting = followed->parting;
    }
}

/* Runs the scenario with the search's seed, and saves the same failure. */
static void try_seed(const struct artifact *artifact,
                     const struct runner_options *options,
                     const char *directory, struct replay_search *search)
{
    struct runner_options quiet = {.simulation = options->simulation,
                                   .node = options->node,
                                   .is_brief = true};
    struct artifact other = *artifact;
    struct runner_outcome outcome;
    struct replay replay;
    other.seed = search->seed;
    other.recording = NULL;
    other.scenario = input_parse(artifact->file, artifact->expanded.bytes,
                                 artifact->expanded.size, &other.seed);
    replay_run(&other, &quiet, &outcome, &replay);
    if (replay.end == REPLAY_SAME) {
        search->found = true;
        search->type = replay.failure.type;
        artifact_keep(directory, artifact->file, &artifact->expanded, &quiet,
                      &outcome, replay.differs, &search->saved);
    }
    replay_clear(&replay);
    sim_scenario_free(other.scenario);
}

void replay_search(const struct artifact *artifact,
                   const struct runner_options *options, uint64_t max_runs,
                   const char *directory, struct replay *replay)
{
    struct replay_search *search = &replay->search;
    struct progress_bar bar;
    if (!replay->raftsim_changed || replay->end == REPLAY_SAME) {
        return;
    }
    progress_bar_start(&bar);
    while (search->runs < max_runs && !search->found &&
           !runner_is_interrupted()) {
        if (progress_bar_due(&bar)) {
            progress_bar_draw(&bar, search->runs, max_runs,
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

enum exit_code replay_exit_code(const struct replay *replay,
                                enum exit_code code)
{
    enum exit_code least = replay->end == REPLAY_INTERRUPTED ? EXIT_INTERRUPTED
                           : replay->search.found
                               ? failure_exit_code(replay->search.type)
                           : replay->end == REPLAY_OUTDATED ? EXIT_UNEXPECTED
                                                            : EXIT_AS_EXPECTED;
    return code > least ? code : least;
}

bool replay_has_failure(enum replay_end end)
{
    return end == REPLAY_SAME || end == REPLAY_OTHER;
}

void replay_clear(struct replay *replay)
{
    free(replay->search.saved);
    sim_difference_clear(&replay->difference);
}

const char *replay_word(enum replay_end end)
{
    static const char *const words[] = {
        [REPLAY_SAME] = "same",
        [REPLAY_OTHER] = "other",
        [REPLAY_FIXED] = "fixed",
        [REPLAY_OUTDATED] = "outdated",
        [REPLAY_INTERRUPTED] = "interrupted",
    };
    return words[end];
}

enum replay_end replay_end_named(const char *word)
{
    int end = REPLAY_SAME;
    while (end < REPLAY_INTERRUPTED &&
           strcmp(word, replay_word((enum replay_end)end)) != 0) {
        end++;
    }
    return (enum replay_end)end;
}

static void print_step(const char *label, bool has,
                       const struct sim_recorded_step *step, FILE *out)
{
    char text[SIM_RECORDED_STEP_SIZE];
    fprintf(out, "    %s  %s\n", label,
            has ? sim_recorded_step_print(step, text) : "the end of the run");
}

static void print_parting(const struct replay *replay, FILE *out)
{
    const struct sim_parting *parting = &replay->parting;
    if (replay->twice) {
        fputs("  The failure was a run that was not reproducible, so it was "
              "run twice from its\n  seed and compared step by step.\n",
              out);
    } else if (!replay->follows) {
        fputs("  The file records no decisions, so the run was repeated from "
              "its seed.\n",
              out);
    } else if (parting->parted && !parting->has_recorded) {
        fputs("  The run followed the recording to its end, and went on.\n",
              out);
    } else if (parting->parted) {
        fprintf(out,
                "  The run diverged from the recording at step %" PRIu64
                " (time in us, node, input):\n",
                parting->step);
        print_step("recorded", true, &parting->recorded, out);
        print_step("now     ", parting->has_here, &parting->here, out);
    } else if (replay->same_hash) {
        fputs("  The run is identical to the recorded one, byte for byte.\n",
              out);
    } else {
        fputs("  The nodes got the same input as in the recording in every "
              "step, but behaved\n  differently (the hash differs).\n",
              out);
    }
}

/* Prints that raftsim has changed, and what the search makes of that. */
static void print_change(const struct artifact *artifact,
                         const struct replay *replay, FILE *out)
{
    const struct replay_search *search = &replay->search;
    struct sim_text text = {0};
    sim_text_put(
        &text, "The saved run no longer repeats, because raftsim has changed: "
               "the file is from a version that simulated streams, files and "
               "clocks in another way.");
    if (search->found) {
        sim_text_add(&text,
                     " A search of its scenario found the same failure with "
                     "seed %" PRIu64 ", after %s.",
                     search->seed, sim_count(search->runs, "run").text);
    } else if (search->runs > 0) {
        sim_text_add(&text,
                     " A search of its scenario did not find the same failure "
                     "in %s, with the seeds from %" PRIu64 " on.",
                     sim_count(search->runs, "run").text, artifact->seed + 1);
    }
    if (replay->end == REPLAY_OUTDATED && !search->found) {
        sim_text_put(&text,
                     " So it cannot be told whether the defect is still there. "
                     "Search longer with --search N, or delete the file if "
                     "'raftsim test' passes.");
    }
    terminal_wrap(out, text.bytes, 2, terminal_width(out));
    free(text.bytes);
    if (search->saved != NULL) {
        fprintf(out, "  Saved as %s; you can delete the old file.\n",
                search->saved);
    }
}

void replay_print(const struct artifact *artifact, const struct replay *replay,
                  const char *implementation, FILE *out)
{
    char text[FAILURE_TEXT_SIZE];
    fputc('\n', out);
    switch (replay->end) {
    case REPLAY_SAME:
        terminal_print(out, TERMINAL_BAD, "STILL FAILING in the same way");
        break;
    case REPLAY_OTHER:
        terminal_print(out, TERMINAL_BAD, "FAILS DIFFERENTLY");
        break;
    case REPLAY_FIXED:
        terminal_print(out, TERMINAL_GOOD, "NOT FAILING any more");
        break;
    case REPLAY_OUTDATED:
        if (replay->search.found) {
            terminal_print(out, TERMINAL_BAD,
                           "STILL FAILING with another seed");
        } else {
            terminal_print(out, TERMINAL_CAUTION,
                           "UNDECIDED: raftsim has changed");
        }
        break;
    case REPLAY_INTERRUPTED:
        terminal_print(out, TERMINAL_CAUTION, "INTERRUPTED");
        break;
    }
    fprintf(out, " (%s)\n", implementation);
    if (replay->raftsim_changed) {
        print_change(artifact, replay, out);
    } else {
        print_parting(replay, out);
    }
    if (replay->end != REPLAY_SAME) {
        fputs("  The recorded failure was:\n", out);
        terminal_wrap(out, artifact_words(artifact, text), 4,
                      terminal_width(out));
    }
}
