#include "tools/command/failure/guilty_place.h"

#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/random/recording.h"
#include "tools/command/runner/runner.h"

/* The callers tell apart two defects that share a setter or a sender. */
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

    struct sim_text functions =
        sim_text_in(place.functions, sizeof place.functions);
    for (size_t i = 0; i < guilty->n_frames && i < MAX_FRAMES; i++) {
        sim_text_add(&functions, "%s%s", i > 0 ? ", from " : "",
                     guilty->frames[i].function);
    }
    const char *slash = strrchr(guilty->frames->file, '/');
    struct sim_text line = sim_text_in(place.line, sizeof place.line);
    sim_text_add(&line, "%s%s",
                 slash != NULL ? slash + 1 : guilty->frames->file,
                 diagnosis_line_suffix(guilty->frames).text);
    sim_utf8_clean(place.functions);
    sim_utf8_clean(place.line);
    return place;
}

struct guilty_place guilty_place_find(const struct sim_scenario *scenario,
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
        return (struct guilty_place){0};
    }

    struct diagnosis diagnosis = diagnosis_make(scenario, &quiet, &blamed);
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
    return place->functions[0] != '\0';
}

bool guilty_place_differs(const struct guilty_place *a,
                          const struct guilty_place *b)
{
    return guilty_place_is_known(a) && guilty_place_is_known(b) &&
           strcmp(a->functions, b->functions) != 0;
}

void guilty_place_put(struct sim_json_writer *json, const char *key,
                      const struct guilty_place *place)
{
    if (guilty_place_is_known(place)) {
        sim_json_open_object(json, key);
        sim_json_put_text(json, "functions", place->functions);
        sim_json_put_text(json, "line", place->line);
        sim_json_close_object(json);
    }
}
