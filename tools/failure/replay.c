#include "tools/failure/replay.h"

#include <inttypes.h>
#include <string.h>

#include "sim/run/recording_json.h"
#include "tools/cli/terminal.h"

static enum replay_end end_of(const struct artifact *artifact,
                              const struct runner_outcome *outcome,
                              const struct failure *failure)
{
    if (outcome->interrupted) {
        return REPLAY_INTERRUPTED;
    }
    if (failure->type == FAILURE_NONE) {
        return REPLAY_FIXED;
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
    *replay = (struct replay){.follows = artifact->recording != NULL && !twice,
                              .twice = twice};
    simulation->seed = artifact->seed;
    simulation->max_steps = artifact->max_steps;
    simulation->max_time_us = artifact->max_time_us;
    simulation->recording = replay->follows ? artifact->recording : NULL;
    if (replay->follows) {
        sim_recording_follow(artifact->recording);
    }
    if (twice) {
        replay->differs = runner_run_twice(artifact->scenario, options, NULL,
                                           outcome, &replay->difference);
    } else {
        runner_run(artifact->scenario, options, NULL, outcome);
    }
    failure_of(&replay->failure, &outcome->result, replay->differs);
    replay->end = end_of(artifact, outcome, &replay->failure);
    replay->same_hash = outcome->result.hash == artifact->hash;
    if (replay->follows) {
        replay->parting = artifact->recording->parting;
    }
}

void replay_clear(struct replay *replay)
{
    sim_difference_clear(&replay->difference);
}

const char *replay_word(enum replay_end end)
{
    static const char *const words[] = {
        [REPLAY_SAME] = "same",
        [REPLAY_OTHER] = "other",
        [REPLAY_FIXED] = "fixed",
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
    case REPLAY_INTERRUPTED:
        terminal_print(out, TERMINAL_CAUTION, "INTERRUPTED");
        break;
    }
    fprintf(out, " (%s)\n", implementation);
    print_parting(replay, out);
    if (replay->end != REPLAY_SAME) {
        fputs("  The recorded failure was:\n", out);
        terminal_wrap(out, artifact_words(artifact, text), 4,
                      terminal_width(out));
    }
}
