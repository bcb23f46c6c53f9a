/* Reads typed values from the JSON that a program prints. A member that is
 * required and missing, or has another type, is noted as a problem of `json`.
 */
#ifndef TOOLS_PROGRAM_FIELDS_H
#define TOOLS_PROGRAM_FIELDS_H

#include "sim/base/json.h"
#include "tools/command/cli/help.h"

/* Returns a member, or NULL if it is missing or null. */
const struct sim_json_value *
program__member(const struct sim_json *json,
                const struct sim_json_value *object, const char *name);

const struct sim_json_value *
program__required(struct sim_json *json, const struct sim_json_value *object,
                  const char *name);

/* Returns the first item of a member that is a list, or NULL. */
const struct sim_json_value *program__first(struct sim_json *json,
                                            const struct sim_json_value *object,
                                            const char *name);

/* Loops over those items. */
#define PROGRAM_FOR_EACH(item, json, object, name)                             \
    for (const struct sim_json_value *(item) =                                 \
             program__first(json, object, name);                               \
         (item) != NULL; (item) = sim_json_next(json, item))

/* Returns a member that is a whole number from 0 on, or 0 if it is not. */
uint64_t program__number(struct sim_json *json,
                         const struct sim_json_value *object, const char *name);

/* Does the same, but returns `usual` if the member is missing. */
uint64_t program__number_or(struct sim_json *json,
                            const struct sim_json_value *object,
                            const char *name, uint64_t usual);

/* Returns the number of a node, or 0, also for NULL. A number above `n_nodes`
 * is left to the simulator. */
uint32_t program__node(struct sim_json *json,
                       const struct sim_json_value *value, uint32_t n_nodes);

bool program__boolean(struct sim_json *json,
                      const struct sim_json_value *object, const char *name);

/* Does the same, but returns false if the member is missing. */
bool program__is_true(struct sim_json *json,
                      const struct sim_json_value *object, const char *name);

/* Returns a member of the whole line that is a string, or NULL. */
const char *program__text(const struct sim_json *json, const char *name);

/* Returns the index of a name among `n` choices, or else `n`. */
size_t program__find_choice(const char *word, const char *const *words,
                            size_t n);

/* Does the same for a value, but notes a problem and returns 0 for any other.
 */
size_t program__choice(struct sim_json *json,
                       const struct sim_json_value *value,
                       const char *const *words, size_t n);

/* Notes a problem for each member that is not among the keys. */
void program__refuse_unknown(struct sim_json *json,
                             const struct sim_json_value *object,
                             const struct help_line *keys);

#endif
