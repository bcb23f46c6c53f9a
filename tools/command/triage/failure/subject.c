#include "tools/command/triage/failure/subject.h"

#include <stdlib.h>

#include "sim/scenario/parsed.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/workers/runner/draws.h"
#include "tools/command/workers/runner/without.h"

/* Reads a saved failure, which is run from its recorded decisions. */
static bool read_failure(struct subject *subject, const struct input_text *text)
{
    struct artifact *artifact = &subject->artifact;
    if (!run_request_fits_failure(&subject->request, subject->path) ||
        !artifact_parse(subject->path, text, artifact)) {
        return false;
    }
    subject->scenario = artifact->scenario;
    artifact_prepare_replay(artifact, &subject->runner.simulation);
    return true;
}

static bool read_scenario(struct subject *subject,
                          const struct input_text *text)
{
    const struct run_request *request = &subject->request;
    const uint64_t *seed = request->seed.given ? &request->seed.value : NULL;
    subject->scenario =
        draws_scenario(subject->path, text, seed, request->draws);
    if (subject->scenario == NULL) {
        return false;
    }
    subject->runner.simulation.seed =
        seed != NULL ? *seed : subject->scenario->seed;
    return without_apply(request->without, subject->scenario, subject->path);
}

enum exit_code subject_read(struct subject *subject,
                            const struct command_line *line)
{
    struct sim_run_options *simulation = &subject->runner.simulation;
    struct input_text text;
    *simulation = run_request_simulation(&subject->request);
    simulation->explain = true;
    subject->program = line->program;
    subject->path = shipped_find(line->operands[0]);
    char *bytes = input_read_scenario_or_failure(subject->path, &text.size);
    if (bytes == NULL) {
        return EXIT_BAD_INPUT;
    }
    text.bytes = bytes;
    bool is_failure = artifact_recognize(&text);
    enum exit_code code = EXIT_AS_EXPECTED;
    if (!is_failure) { /* A portable scenario depends on its node. */
        code = run_request_load(&subject->request, NULL, subject->path, line,
                                &simulation->node_type);
        subject->source = scenario_source_of(&subject->request, subject->path,
                                             bytes, text.size);
        text = subject->source.edited;
    }
    bool good = is_failure
                    ? read_failure(subject, &text)
                    : text.bytes != NULL && read_scenario(subject, &text);
    if (good && !is_failure && code == EXIT_AS_EXPECTED) {
        subject->unmet_needs = other_rafts_unmet(&text, simulation->node_type);
    }
    if (is_failure) {
        free(bytes);
    }
    if (!good) {
        return EXIT_BAD_INPUT;
    }
    if (is_failure) {
        code =
            artifact_load_node(&subject->artifact, subject->path,
                               &subject->request, line, &simulation->node_type);
    }
    subject->runner.node = subject->request.node;
    return code;
}

char *subject_repeat(const struct subject *subject)
{
    if (subject->artifact.scenario != NULL) {
        bool is_saved = subject->request.node == subject->artifact.node;
        return quoting_with_node(subject->program, "replay", subject->path,
                                 is_saved ? NULL : subject->request.node);
    }
    struct run_request single = run_request_single(
        &subject->request, subject->runner.simulation.seed, false);
    return run_request_command(&single, subject->program, "run", subject->path);
}

void subject_clear(struct subject *subject)
{
    if (subject->artifact.scenario == NULL) {
        sim_scenario_free(subject->scenario);
    }
    artifact_clear(&subject->artifact);
    scenario_source_clear(&subject->source);
    free(subject->path);
}
