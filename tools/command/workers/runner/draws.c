#include "tools/command/workers/runner/draws.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/options.h"

bool draws_read(const char *text, struct sim_draws *draws)
{
    for (size_t i = 0; i < SIM_DRAWS; i++) {
        char number[32];
        size_t size = strcspn(text, ",");
        if (size >= sizeof number ||
            (text[size] == ',') != (i + 1 < SIM_DRAWS)) {
            return false;
        }
        memcpy(number, text, size);
        number[size] = '\0';
        if (!options_number(number, &draws->seeds[i])) {
            return false;
        }
        text += size + 1;
    }
    return true;
}

const char *draws_print(const struct sim_draws *draws, char *text)
{
    size_t size = 0;
    for (size_t i = 0; i < SIM_DRAWS; i++) {
        size += (size_t)snprintf(text + size, DRAWS_SIZE - size, "%s%" PRIu64,
                                 i > 0 ? "," : "", draws->seeds[i]);
    }
    return text;
}

struct input_text draws_make(const struct input_text *text, uint64_t seed,
                             const char *draws)
{
    struct sim_draws read;
    struct input_text made = {.size = text->size};
    if (draws[0] != '\0' && draws_read(draws, &read)) {
        made.bytes =
            sim_scenario_expand_drawn(text->bytes, text->size, seed, &read);
        made.size = strlen(made.bytes);
        return made;
    }
    char *copy = sim_calloc(text->size + 1, 1);
    memcpy(copy, text->bytes, text->size);
    made.bytes = copy;
    return made;
}

struct sim_scenario *draws_scenario(const char *path,
                                    const struct input_text *text,
                                    const uint64_t *seed, const char *draws)
{
    struct sim_scenario *scenario =
        input_parse(path, text->bytes, text->size, seed);
    if (scenario == NULL || draws[0] == '\0') {
        return scenario;
    }
    uint64_t own = seed != NULL ? *seed : scenario->seed;
    struct input_text made = draws_make(text, own, draws);
    sim_scenario_free(scenario);
    scenario = input_parse(path, made.bytes, made.size, &own);
    free((char *)made.bytes);
    return scenario;
}
