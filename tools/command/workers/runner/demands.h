/* What the user has asked of a run: the keys that a scenario's file states, and
 * those of --set. A command does not pass unless these were evaluated.
 *
 * Defaults and what raftsim adds are no demands. Neither are the keys of a file
 * that raftsim has written: a shipped or a shrunk scenario. */
#ifndef TOOLS_RUNNER_DEMANDS_H
#define TOOLS_RUNNER_DEMANDS_H

#include <cjson/cJSON.h>
#include <stdbool.h>

#include "sim/node.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/strvec.h"

/* All zero demands nothing. */
struct demands {
    cJSON *asked; /* The scenario with the user's settings. */
    cJSON *given; /* The scenario without them, if raftsim has written it. */
    /* The settings alone, if they are a scenario. They may repeat what is
     * given, and a composed scenario takes them only once it is drawn. */
    cJSON *set;
};

/* Returns the demands of the file at `path`, which has the text `written`. */
struct demands demands_of(const char *path, const struct input_text *written,
                          const struct strvec *settings);

/* Returns whether the user may have stated anything. */
bool demands_exist(const struct demands *demands);

/* Returns whether the user has stated the value at this JSON pointer. */
bool demands_have(const struct demands *demands, const char *pointer);

/* Returns the JSON pointers of the settings whose features the node lacks. The
 * caller frees them. */
struct strvec demands_lacking_settings(const struct strvec *settings,
                                       const struct sim_node_type *type);

void demands_clear(struct demands *demands);

#endif
