/* Reads typed values from the JSON that a node's process prints. A wrong type,
 * or a missing required member, is recorded as a problem in `json`. */
#ifndef TOOLS_PROGRAM_FIELDS_H
#define TOOLS_PROGRAM_FIELDS_H

#include "sim/base/json.h"
#include "sim/node.h"
#include "tools/command/cli/help.h"

/* Returns a member, or NULL if it is missing or null. */
const struct sim_json_value *fields_get(const struct sim_json *json,
                                        const struct sim_json_value *object,
                                        const char *name);

/* Returns a member, even a null. If missing, notes a problem and gives NULL. */
const struct sim_json_value *fields_require(struct sim_json *json,
                                            const struct sim_json_value *object,
                                            const char *name);

/* Returns the first item of the list `name`; NULL if it is missing or empty. */
const struct sim_json_value *fields_first(struct sim_json *json,
                                          const struct sim_json_value *object,
                                          const char *name);

/* Loops over the items of the list `name`, which may be missing. */
#define FIELDS_FOR_EACH(item, json, object, name)                              \
    for (const struct sim_json_value *(item) =                                 \
             fields_first(json, object, name);                                 \
         (item) != NULL; (item) = sim_json_next(json, item))

/* Returns a required member that is an integer of at least 0, or else 0. */
uint64_t fields_number(struct sim_json *json,
                       const struct sim_json_value *object, const char *name);

/* Does the same, but returns `fallback` if the member is missing. */
uint64_t fields_number_or(struct sim_json *json,
                          const struct sim_json_value *object, const char *name,
                          uint64_t fallback);

/* Returns a required member that is a boolean, or else false. */
bool fields_boolean(struct sim_json *json, const struct sim_json_value *object,
                    const char *name);

/* As fields_boolean(), but a missing member is false, and not a problem. */
bool fields_is_true(struct sim_json *json, const struct sim_json_value *object,
                    const char *name);

/* Returns a non-empty string, or NULL. `value` may be NULL. Any other value is
 * noted as not `what` ("a guess"), with `advice` ("write it as a string"). */
const char *fields_string(struct sim_json *json,
                          const struct sim_json_value *value, const char *what,
                          const char *advice);

/* Returns a member of the top-level object if it is a string, or NULL. */
const char *fields_top_text(const struct sim_json *json, const char *name);

/* Returns the index of a name among `n` choices, or else `n`. */
size_t fields_find_choice(const char *word, const char *const *choices,
                          size_t n);

/* Does the same for a JSON string. If unknown, notes a problem and gives 0. */
size_t fields_choice(struct sim_json *json, const struct sim_json_value *value,
                     const char *const *choices, size_t n);

/* Reads "ok", "unknown" or "refused", as fields_choice() does. */
enum sim_outcome fields_outcome(struct sim_json *json,
                                const struct sim_json_value *value);

/* Notes a problem for each member that `keys` (NULL-ended) does not name. */
void fields_check_keys(struct sim_json *json,
                       const struct sim_json_value *object,
                       const struct help_line *keys);

#endif
