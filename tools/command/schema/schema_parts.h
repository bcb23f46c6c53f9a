/* The parts of the JSON Schema that rows cannot give: how single values are
 * written, and what the reader checks across keys in code. Trees are the
 * caller's to delete. */
#ifndef TOOLS_SCHEMA_PARTS_H
#define TOOLS_SCHEMA_PARTS_H

#include <cjson/cJSON.h>

#include "sim/scenario/keys.h"

/* Returns the schema of a form that is neither made of others nor described by
 * its row alone. */
cJSON *schema_of_form(enum sim_form form);

/* Returns the schema of a "one_of", without the "items" of its list. */
cJSON *schema_of_choice(void);

/* Returns what else holds for an object or a list of this type, or NULL. */
cJSON *schema_of_cross_key_rules(const struct sim_key_type *type);

/* Returns whether the reader knows this key only in order to refuse it. */
bool schema_leaves_out(const struct sim_key_type *type, const char *name);

/* Returns the schema of the string "A..B", whose ends are values of `item`. */
cJSON *schema_of_range_text(const struct sim_key *item);

#endif
