/* Describes the other spellings of sim/scenario/spellings.h, for the JSON
 * Schema and for help. The schema has them as patterns, so that editors accept
 * them, but complete only the standard ones. */
#ifndef TOOLS_SCHEMA_SPELLINGS_H
#define TOOLS_SCHEMA_SPELLINGS_H

#include <cjson/cJSON.h>

#include "sim/scenario/keys.h"
#include "tools/command/cli/help.h"

/* Returns a pattern of an object's other keys, to be freed; NULL if none. */
char *spellings_key_pattern(const struct sim_key_type *type);

/* Returns the schema of a key's other values, to be deleted, and sets a `name`
 * for its definition. Returns NULL if there are none. */
cJSON *spellings_value_schema(const struct sim_key *key, const char **name);

/* Prints the table of all other spellings; as Markdown if `format` is NULL. */
void spellings_print(const struct help_format *format, FILE *out);

#endif
