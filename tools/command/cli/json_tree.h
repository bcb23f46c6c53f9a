/* Adds to cJSON what the commands need: it reads members of a known type, and
 * prints text in which no number is rounded. */
#ifndef TOOLS_JSON_TREE_H
#define TOOLS_JSON_TREE_H

#include <cjson/cJSON.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

/* Loops over the items of a list or the members of an object, or over nothing
 * if it is NULL. */
#define JSON_FOR_EACH(item, list)                                              \
    for (cJSON * (item) = cJSON_GetArrayItem(list, 0); (item) != NULL;         \
         (item) = (item)->next)

/* Parses `size` bytes, which a zero byte follows. Returns NULL unless they are
 * exactly one value. */
cJSON *json_parse(const char *text, size_t size);

/* Returns the member, or NULL if it or the object is missing. */
cJSON *json_member(const cJSON *object, const char *name);

/* Returns the value at a JSON pointer that has no escapes, or NULL. */
cJSON *json_at_pointer(cJSON *tree, const char *pointer);

/* Returns the member's text, or NULL if it is not a string. */
const char *json_text(const cJSON *object, const char *name);

/* Does the same, but returns "" in place of NULL. */
const char *json_text_or_empty(const cJSON *object, const char *name);

/* Moves all members or items of `from` to the end of `to`, and deletes `from`,
 * which may be NULL. */
void json_move_all(cJSON *to, cJSON *from);

/* Returns whether the list has this string. */
bool json_list_has(const cJSON *list, const char *text);

/* Reads a number from 0 to 2^53, above which digits are lost. Returns false for
 * anything else. */
[[nodiscard]] bool json_number(const cJSON *item, uint64_t *number);

/* Does the same, but leaves `*number` and returns true if `item` is NULL. */
[[nodiscard]] bool json_optional_number(const cJSON *item, uint64_t *number);

/* Returns the number, or 0 for anything else. It is for what raftsim's own
 * processes send, and for figures on which no verdict depends. */
uint64_t json_number_or_0(const cJSON *item);

/* These read a JSON string: a seed such as "42", or a hash of 16 hexadecimal
 * digits. They return false for anything else. */
[[nodiscard]] bool json_seed(const cJSON *item, uint64_t *seed);
[[nodiscard]] bool json_hash(const cJSON *item, uint64_t *hash);

/* Returns the text without spaces, to be freed. Each number keeps its value,
 * whereas cJSON's own printer rounds whole numbers of 16 digits. */
char *json_print(const cJSON *tree);

struct strvec;
struct sim_json_writer;

/* Writes the member `name`, a list of strings. */
void json_put_strings(struct sim_json_writer *json, const char *name,
                      const struct strvec *words);

/* Writes the member `name`, unless `text` is NULL or empty. */
void json_put_if_any(struct sim_json_writer *json, const char *name,
                     const char *text);

/* These write the member `name`, unless it is false or 0. */
void json_put_if_true(struct sim_json_writer *json, const char *name,
                      bool value);
void json_put_if_nonzero(struct sim_json_writer *json, const char *name,
                         uint64_t number);

/* Closes the outermost object, and returns the JSON as a line, to be freed. */
char *json_finish(struct sim_json_writer *json);

/* Closes the outermost object, prints its line, and clears the writer. */
void json_print_line(struct sim_json_writer *json, FILE *out);

/* Replaces control characters in the tree's strings, for safe printing. */
void json_make_plain(cJSON *item);

#endif
