/* The samples of a run (sim/run/samples.h) in its line of JSON, and back.
 *
 * The waits of one kind are a string, because a worker sends hundreds for each
 * run, and cJSON would take longer over a list than the run over its steps:
 * microseconds with spaces between them, ">" before those that are censored,
 * and "*N" behind those that came N times. */
#ifndef TOOLS_SAMPLES_JSON_H
#define TOOLS_SAMPLES_JSON_H

#include <cjson/cJSON.h>

#include "sim/base/json_write.h"
#include "sim/run/samples.h"

void samples_json_put(struct sim_json_writer *json, const char *name,
                      const struct sim_samples *samples);

/* Reads into samples that are all zero, which the caller clears. Returns false
 * if `object` is not what samples_json_put() writes. */
bool samples_json_read(const cJSON *object, struct sim_samples *samples);

#endif
