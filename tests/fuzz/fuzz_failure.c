/* libFuzzer target for the files in which raftsim saves a failed run. An input
 * is either refused, or its first events are replayed and the result is
 * printed, without a crash. */
#include <stdlib.h>

#include "sim/builtin/raft_node.h"
#include "sim/engine/random/recording.h"
#include "sim/engine/run/simulation.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/replay.h"

/* The limit on the simulator's events for each input. */
#define EVENTS 500u

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

/* Replays the start of the saved failure with the built-in Raft. */
static void replay(struct artifact *artifact)
{
    struct sim_run_options options = {.seed = artifact->seed,
                                      .node_type = &sim_raft_node_type,
                                      .checks = true,
                                      .max_steps = artifact->max_steps,
                                      .max_time_us = artifact->max_time_us,
                                      .recording = artifact->recording};
    struct replay printed = {.end = REPLAY_OTHER,
                             .has_recording = artifact->recording != NULL};
    if (printed.has_recording) {
        sim_recording_follow(artifact->recording);
    }
    struct sim_simulation *simulation =
        sim_simulation_new_run(artifact->scenario, &options);
    sim_simulation_advance(simulation, EVENTS);
    if (printed.has_recording) {
        printed.divergence = artifact->recording->parting;
    }
    replay_print(artifact, &printed, "a node", stdout);
    sim_simulation_free(simulation);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    struct input_text text = {(const char *)bytes, size};
    struct artifact artifact;
    if (artifact_parse("fuzzed", &text, &artifact)) {
        replay(&artifact);
    }
    artifact_clear(&artifact);
    return 0;
}
