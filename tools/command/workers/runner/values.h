/* Reads and writes scenario values in the syntax of --set: JSON in which
 * quotation marks are optional, and A..B is a range or a uniform distribution:
 *
 *   150ms    150ms..300ms    [1,2]    {exponential:2ms}    "a, b" */
#ifndef TOOLS_VALUES_H
#define TOOLS_VALUES_H

#include <cjson/cJSON.h>

#include "sim/base/text.h"
#include "sim/scenario/keys.h"
#include "tools/command/cli/strvec.h"

/* Returns the value of `key` that the text stands for, for cJSON_Delete(). The
 * parser decides whether the key takes it. Returns NULL, with a clause added to
 * `problem`, if it is not a value at all. */
cJSON *values_read(const struct sim_key *key, const char *text,
                   struct sim_text *problem);

/* Returns the value as text that values_read() accepts, to be freed. */
char *values_write(const struct sim_key *key, const cJSON *value);

/* Returns a range of durations, such as ["150ms","300ms"], to be deleted. */
cJSON *values_range(uint64_t low_us, uint64_t high_us);

/* Returns the values of "A,B,C", to be freed. A comma within brackets or
 * quotation marks does not separate values. */
struct strvec values_split(const char *text);

/* Returns what a refused text may have meant, the likeliest first: "150ms" for
 * "150" or "150msec", "true" for "yes". The caller frees the list. */
struct strvec values_guess(const char *text);

#endif
