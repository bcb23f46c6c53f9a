#include "tools/command/triage/failure/guilty_place.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/engine/random/recording.h"
#include "tools/command/workers/runner/runner.h"

/* The text of a place has so many functions. */
#define MAX_FRAMES 3u

struct guilty_place guilty_place_of(const struct diagnosis *diagnosis)
{
    const struct diagnosis_location *guilty =
        diagnosis_lasting_location(diagnosis);
    struct guilty_place place = {0};
    /* Without a rule, a statement is only where the harm has shown. */
    if (guilty == NULL || guilty->frames->line == 0 || !diagnosis->led_there ||
        diagnosis->rule == NULL) {
        return place;
    }

    place.cause = identity_of_breach(diagnosis);
    const char *slash = strrchr(guilty->frames->file, '/');
    struct sim_text line = sim_text_in(place.line, sizeof place.line);
    sim_text_add(&line, "%s%s",
                 slash != NULL ? slash + 1 : guilty->frames->file,
                 diagnosis_line_suffix(guilty->frames).text);
    sim_utf8_clean(place.line);
    return place;
}

struct diagnosis guilty_place_diagnose(const struct sim_scenario *scenario,
                                       const struct runner_options *options,
                                       const struct runner_outcome *outcome)
{
    struct runner_options quiet = {.simulation = options->simulation,
                                   .node = options->node,
                                   .is_brief = true,
                                   .is_quiet = true};
    struct runner_outcome blamed = *outcome;
    quiet.simulation.explain = true;
    if (quiet.simulation.recording != NULL) {
        sim_recording_follow(quiet.simulation.recording);
    }
    if (outcome->result.steps > RUNNER_MAX_RECORDED_STEPS ||
        !runner_find_blame(scenario, &quiet, &blamed)) {
        return (struct diagnosis){.node = SIM_NONE};
    }
    return diagnosis_make(scenario, &quiet, &blamed);
}

struct guilty_place guilty_place_find(const struct sim_scenario *scenario,
                                      const struct runner_options *options,
                                      const struct runner_outcome *outcome)
{
    struct diagnosis diagnosis =
        guilty_place_diagnose(scenario, options, outcome);
    const char *rule = outcome->result.rule;
    if (rule != NULL && !outcome->result.violated) {
        /* The breach is itself the failure. */
        diagnosis.led_there =
            diagnosis.rule != NULL && strcmp(diagnosis.rule, rule) == 0;
    }
    struct guilty_place place = guilty_place_of(&diagnosis);
    diagnosis_clear(&diagnosis);
    return place;
}

bool guilty_place_is_known(const struct guilty_place *place)
{
    return identity_has(&place->cause, IDENTITY_FUNCTION);
}

char *guilty_place_functions(const struct guilty_place *place)
{
    struct sim_text text = {0};
    sim_text_put(&text, place->cause.parts[IDENTITY_FUNCTION]);
    const char *callers = place->cause.parts[IDENTITY_CALLERS];
    for (size_t i = 1; i < MAX_FRAMES && callers[0] != '\0'; i++) {
        const char *end = strstr(callers, IDENTITY_CALLED_BY);
        size_t size = end != NULL ? (size_t)(end - callers) : strlen(callers);
        sim_text_add(&text, ", from %.*s", (int)size, callers);
        callers = end != NULL ? end + strlen(IDENTITY_CALLED_BY) : "";
    }
    return text.bytes;
}

void guilty_place_put(struct sim_json_writer *json, const char *key,
                      const struct guilty_place *place)
{
    if (guilty_place_is_known(place)) {
        sim_json_open_object(json, key);
        char *functions = guilty_place_functions(place);
        sim_json_put_text(json, "functions", functions);
        free(functions);
        sim_json_put_text(json, "line", place->line);
        sim_json_close_object(json);
    }
}
