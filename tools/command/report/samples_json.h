/* Writes and reads a run's samples, its measured waiting times, as JSON.
 *
 * The waits of one kind (enum sim_sampled) are a single string of microseconds,
 * because cJSON is slow on long lists. "250 900*3 >5000" is a wait of 250,
 * three of 900, and one that had not ended after 5000 (is censored). */
#ifndef TOOLS_SAMPLES_JSON_H
#define TOOLS_SAMPLES_JSON_H

#include <cjson/cJSON.h>

#include "sim/base/json_write.h"
#include "sim/engine/run/samples.h"

/* Writes the samples as an object with the key `name`. */
void samples_json_put(struct sim_json_writer *json, const char *name,
                      const struct sim_samples *samples);

/* Reads into samples that are all zero, which the caller clears. Returns false
 * if `object` is not what samples_json_put() writes. */
bool samples_json_read(const cJSON *object, struct sim_samples *samples);

#endif
