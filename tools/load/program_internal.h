/* Inside program*.c. */
#ifndef TOOLS_PROGRAM_INTERNAL_H
#define TOOLS_PROGRAM_INTERNAL_H

#include "sim/answers.h"
#include "sim/base/json.h"
#include "sim/base/json_write.h"
#include "tools/load/program_child.h"

struct program_node {
    struct sim_node base; /* first */
    uint32_t id;
    struct sim_answers answers;
    struct program_child child;
    struct sim_json_writer line; /* for the program; from create() to the first
                                    input, what it begins with */
    enum sim_role role;
    struct sim_hard_state hard_state; /* as written last */
};

/* --- program_values.c: what is asked for and missing, or is something else, is
 * noted as a problem of `json` -----------------------------------------------
 */

/* A member that is a whole number from 0 on; 0 if it is not. */
uint64_t program__number(struct sim_json *json,
                         const struct sim_json_value *object, const char *name);

/* A member that is one of `n` words; which. */
size_t program__word(struct sim_json *json, const struct sim_json_value *object,
                     const char *name, const char *const *words, size_t n);

/* A member that is a list; NULL if it is not there, or is none. */
const struct sim_json_value *program__list(struct sim_json *json,
                                           const struct sim_json_value *object,
                                           const char *name);

/* What a message is about. */
void program__message(struct sim_json *json, const struct sim_json_value *value,
                      struct sim_message *message);

/* The functions of struct sim_node_type. */
void program__classify(const uint8_t *bytes, size_t size,
                       struct sim_message *message);
void program__describe(const uint8_t *bytes, size_t size, char *text);

/* --- program_answer.c ----------------------------------------------------- */

/* Adds the program's answer to the input to `node->answers`, and takes over
 * what it shows. False if there is something wrong with it, with the reason in
 * `node->child.problem`. */
bool program__take_answer(struct program_node *node,
                          const struct sim_input *input, const char *line);

#endif
