#include "tools/failure/subject.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "tools/cli/command.h"
#include "tools/cli/help.h"
#include "tools/cli/input.h"
#include "tools/cli/options.h"
#include "tools/cli/shipped.h"
#include "tools/load/node.h"
#include "tools/report/report.h"

bool subject_take(struct subject *subject, int key, const char *value)
{
    switch (key) {
    case 's':
        subject->has_seed = true;
        return options_take_number("seed", value, &subject->seed);
    case HELP_EXPLAIN_NODE:
        subject->runner.node = value;
        return true;
    case HELP_EXPLAIN_DRAWS:
        return draws_take(value, subject->draws);
    case HELP_EXPLAIN_RULES:
        input_expect_rules();
        return true;
    case HELP_EXPLAIN_WITHOUT:
        without_free(&subject->without);
        return without_parse(value, &subject->without);
    default:
        return false;
    }
}

/* A failure that was kept is run from its decisions. */
static bool read_failure(struct subject *subject,
                         const struct artifact_text *text)
{
    struct artifact *artifact = &subject->artifact;
    struct sim_options *simulation = &subject->runner.simulation;
    if (subject->has_seed || subject->without.text != NULL ||
        subject->draws[0] != '\0' || input_expects_rules()) {
        fprintf(stderr,
                "raftsim: %s already holds the seed, what was left out and "
                "what was expected; do not give --seed, --draws, --without or "
                "--rules\n",
                input_name(subject->path));
        return false;
    }
    if (!artifact_parse(subject->path, text, artifact)) {
        return false;
    }
    subject->scenario = artifact->scenario;
    simulation->seed = artifact->seed;
    simulation->max_steps = artifact->max_steps;
    simulation->max_time_us = artifact->max_time_us;
    simulation->recording = artifact->recording;
    if (artifact->recording != NULL) {
        sim_recording_follow(artifact->recording);
    }
    return true;
}

static bool read_scenario(struct subject *subject,
                          const struct artifact_text *text)
{
    const uint64_t *seed = subject->has_seed ? &subject->seed : NULL;
    subject->scenario =
        draws_scenario(subject->path, text, seed, subject->draws);
    if (subject->scenario == NULL) {
        return false;
    }
    subject->runner.simulation.seed =
        subject->has_seed ? subject->seed : subject->scenario->seed;
    return without_apply(&subject->without, subject->scenario, subject->path);
}

enum exit_code subject_read(struct subject *subject, const char *command)
{
    struct artifact_text text;
    subject->path = subject->found = shipped_find(subject->path);
    char *bytes = artifact_input(subject->path, &text.size);
    if (bytes == NULL) {
        if (errno == ENOENT) {
            shipped_suggest(subject->path);
        }
        return EXIT_BAD_INPUT;
    }
    text.bytes = bytes;
    bool good = artifact_is_one(&text) ? read_failure(subject, &text)
                                       : read_scenario(subject, &text);
    free(bytes);
    if (!good) {
        return EXIT_BAD_INPUT;
    }
    const char *node = subject->artifact.scenario != NULL
                           ? subject->artifact.node
                           : NODE_BUILTIN;
    return node_set_from(&subject->runner, node, subject->path,
                         subject->program, command);
}

char *subject_repeat(const struct subject *subject)
{
    if (subject->artifact.scenario != NULL) {
        return report_command(subject->program, "replay", subject->path);
    }
    char *command = report_repeat(
        subject->program, subject->path, &subject->runner.simulation,
        subject->without.text, false, subject->runner.node);
    return draws_add(command, subject->draws);
}

void subject_clear(struct subject *subject)
{
    if (subject->artifact.scenario == NULL) {
        sim_scenario_free(subject->scenario);
    }
    artifact_clear(&subject->artifact);
    without_free(&subject->without);
    free(subject->found);
}
