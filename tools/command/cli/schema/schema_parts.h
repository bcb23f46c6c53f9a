/* Hand-written parts of the JSON Schema of scenarios: the syntax of single
 * values, and constraints across keys. The caller deletes returned trees. */
#ifndef TOOLS_SCHEMA_PARTS_H
#define TOOLS_SCHEMA_PARTS_H

#include <cjson/cJSON.h>

#include "sim/scenario/keys.h"

/* Returns the schema of a basic kind of value, such as a duration or a size. */
cJSON *schema_of_form(enum sim_form form);

/* Returns the schema of {"one_of": [...]}, a random choice. The caller adds the
 * schema of the values in the list. */
cJSON *schema_of_choice(void);

/* Returns a schema for how the keys or items of `type` may combine, or NULL. */
cJSON *schema_of_cross_key_rules(const struct sim_key_type *type);

/* Returns whether the schema omits the key `name` of `type` because the parser
 * rejects it there. That is only "beyond" in an item of "nemeses". */
bool schema_leaves_out(const struct sim_key_type *type, const char *name);

/* Returns the schema of the string "A..B", whose ends are values of `item`. */
cJSON *schema_of_range_text(const struct sim_key *item);

#endif
