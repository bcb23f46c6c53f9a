/* The values of a scenario as a command line writes them: JSON in which
 * quotation marks may be left out, and in which A..B is a range or a uniform
 * distribution, whichever the key takes:
 *
 *   150ms    150ms..300ms    [1,2]    {exponential:2ms}    "a, b"
 */
#ifndef TOOLS_VALUES_H
#define TOOLS_VALUES_H

#include <cjson/cJSON.h>

#include "sim/base/text.h"
#include "sim/scenario/keys.h"
#include "tools/cli/arguments.h"

/* The value of `key` that the text stands for, to be deleted; whether the key
 * takes it is for the scenario's reader to say. NULL, with a clause added to
 * `problem`, if it is no value at all. */
cJSON *values_read(const struct sim_key *key, const char *text,
                   struct sim_text *problem);

/* The other way round; to be freed. */
char *values_write(const struct sim_key *key, const cJSON *value);

/* The values of "A,B,C"; a comma within brackets or quotation marks parts none.
 * To be freed. */
struct arguments values_split(const char *text);

/* What a text that was refused may have been meant as, the likeliest first:
 * "150ms" for "150" or "150msec", "true" for "yes". To be freed. */
struct arguments values_guess(const char *text);

#endif
