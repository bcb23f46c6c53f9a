/* Writes and reads a run's samples, its measured waiting times, as JSON.
 *
 * The waits of one kind are a single string, because cJSON is slow on long
 * lists: microseconds with spaces between them, ">" before a wait that had not
 * ended (is censored), and "*N" after one that came N times. */
#ifndef TOOLS_SAMPLES_JSON_H
#define TOOLS_SAMPLES_JSON_H

#include <cjson/cJSON.h>

#include "sim/base/json_write.h"
#include "sim/run/samples.h"

/* Writes the samples as an object with the key `name`. */
void samples_json_put(struct sim_json_writer *json, const char *name,
                      const struct sim_samples *samples);

/* Reads into samples that are all zero, which the caller clears. Returns false
 * if `object` is not what samples_json_put() writes. */
bool samples_json_read(const cJSON *object, struct sim_samples *samples);

#endif
