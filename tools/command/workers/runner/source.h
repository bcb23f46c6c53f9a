/* The text of a scenario as the user has written it, and as it is run, so that
 * a report can point into the file. */
#ifndef TOOLS_RUNNER_SOURCE_H
#define TOOLS_RUNNER_SOURCE_H

#include <cjson/cJSON.h>
#include <stddef.h>

#include "tools/command/cli/input.h"
#include "tools/command/workers/runner/request.h"

/* All zero stands for a scenario whose file is not known. */
struct scenario_source {
    struct input_text written; /* Owned. */
    struct input_text edited;  /* Owned; it has the effect of the options. */
};

/* Takes the `size` bytes of the file at `path`, and applies the request to
 * them. If that fails, `edited.bytes` is NULL, and the reason has been printed.
 */
struct scenario_source scenario_source_of(const struct run_request *request,
                                          const char *path, char *bytes,
                                          size_t size);

/* Returns the line of the file, from 1, that has the value at this JSON
 * pointer. It is 0 if there is none, or if an option has changed that value. */
size_t scenario_source_line(const struct scenario_source *source,
                            const char *pointer);

/* Returns a copy of the value that was run, for cJSON_Delete(); or NULL. */
cJSON *scenario_source_value(const struct scenario_source *source,
                             const char *pointer);

void scenario_source_clear(struct scenario_source *source);

#endif
