/* Reads typed values from the JSON that a program prints. A member that is
 * required and missing, or has another type, is noted as a problem of `json`.
 */
#ifndef TOOLS_PROGRAM_FIELDS_H
#define TOOLS_PROGRAM_FIELDS_H

#include "sim/base/json.h"
#include "sim/node.h"
#include "tools/command/cli/help.h"

/* Returns a member, or NULL if it is missing or null. */
const struct sim_json_value *fields_get(const struct sim_json *json,
                                        const struct sim_json_value *object,
                                        const char *name);

const struct sim_json_value *fields_require(struct sim_json *json,
                                            const struct sim_json_value *object,
                                            const char *name);

/* Returns the first item of a member that is a list, or NULL. */
const struct sim_json_value *fields_first(struct sim_json *json,
                                          const struct sim_json_value *object,
                                          const char *name);

/* Loops over those items. */
#define FIELDS_FOR_EACH(item, json, object, name)                              \
    for (const struct sim_json_value *(item) =                                 \
             fields_first(json, object, name);                                 \
         (item) != NULL; (item) = sim_json_next(json, item))

/* Returns a member that is a whole number from 0 on, or 0 if it is not. */
uint64_t fields_number(struct sim_json *json,
                       const struct sim_json_value *object, const char *name);

/* Does the same, but returns `fallback` if the member is missing. */
uint64_t fields_number_or(struct sim_json *json,
                          const struct sim_json_value *object, const char *name,
                          uint64_t fallback);

/* Returns the number of a node, or 0, also for NULL. A number above `n_nodes`
 * is left to the simulator. */
uint32_t fields_node(struct sim_json *json, const struct sim_json_value *value,
                     uint32_t n_nodes);

bool fields_boolean(struct sim_json *json, const struct sim_json_value *object,
                    const char *name);

/* Does the same, but returns false if the member is missing. */
bool fields_is_true(struct sim_json *json, const struct sim_json_value *object,
                    const char *name);

/* Returns a string that is not empty, or NULL. `value` may be NULL. */
const char *fields_string(struct sim_json *json,
                          const struct sim_json_value *value, const char *what,
                          const char *advice);

/* Returns a member of the whole line that is a string, or NULL. */
const char *fields_top_text(const struct sim_json *json, const char *name);

/* Returns the index of a name among `n` choices, or else `n`. */
size_t fields_find_choice(const char *word, const char *const *choices,
                          size_t n);

/* Does the same for a value, but notes a problem and returns 0 for any other.
 */
size_t fields_choice(struct sim_json *json, const struct sim_json_value *value,
                     const char *const *choices, size_t n);

enum sim_outcome fields_outcome(struct sim_json *json,
                                const struct sim_json_value *value);

/* Notes a problem for each member that is not among the keys. */
void fields_check_keys(struct sim_json *json,
                       const struct sim_json_value *object,
                       const struct help_line *keys);

#endif
