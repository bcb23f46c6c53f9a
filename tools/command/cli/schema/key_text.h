/* Makes the texts about a scenario key that the schema and the manual share,
 * from its definition in sim/scenario/keys.h. */
#ifndef TOOLS_KEY_TEXT_H
#define TOOLS_KEY_TEXT_H

#include <cjson/cJSON.h>

#include "sim/base/text.h"
#include "sim/scenario/keys.h"

/* Returns the manual's name for a kind of value, such as "duration". */
const char *key_form_name(enum sim_form form);

/* Returns the default as a scenario would write it, for cJSON_Delete(), or NULL
 * if it has none. `owner` is the type of the object that has the key. */
cJSON *key_default(const struct sim_key *key, const struct sim_key_type *owner);

/* Returns the size as JSON, to be deleted: "64KiB" or a plain number. */
cJSON *key_size(uint64_t bytes);

/* Appends `markdown` to `text` as plain text: a link becomes its words, and a
 * name in backticks gets quotation marks. */
void key_put_plain(struct sim_text *text, const char *markdown);

#endif
