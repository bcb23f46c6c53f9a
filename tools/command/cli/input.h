/* Reads the files that a command line names, and prints what is wrong with
 * them. Every file of JSON goes through here, so all get the same messages. */
#ifndef TOOLS_INPUT_H
#define TOOLS_INPUT_H

#include "sim/scenario/parsed.h"

#include <cjson/cJSON.h>
#include <stdio.h>

/* The text of a file. */
struct input_text {
    const char *bytes;
    size_t size;
};

/* Reads and parses the scenario at `path` ("-" is standard input). Returns NULL
 * after printing why not, as lines "FILE:LINE:COLUMN: /pointer: message".
 * `seed` decides the scenario's random choices; NULL means its own seed. */
struct sim_scenario *input_scenario(const char *path, const uint64_t *seed);

/* Returns a scenario file's `*size` bytes and a zero, to be freed; or NULL and
 * errno, after printing why. A file above INPUT_SCENARIO_MIB is refused. */
char *input_read(const char *path, size_t *size);
/* Does the same for a file that may be a saved failure, which may be larger. */
char *input_read_scenario_or_failure(const char *path, size_t *size);
/* Parses `text`, read from `path`, as input_scenario() does. */
struct sim_scenario *input_parse(const char *path, const char *text,
                                 size_t size, const uint64_t *seed);

/* Returns whether a scenario is within these limits on size and JSON values,
 * and prints them if not. */
#define INPUT_SCENARIO_MIB 16u
#define INPUT_SCENARIO_VALUES 200000u
bool input_check_size(const char *path, const char *text, uint64_t size);

/* Works like input_parse(), but returns errors in `problems` instead of
 * printing them. Free those with sim_scenario_problems_free(). */
struct sim_scenario *
input_parse_quietly(const char *text, size_t size, const uint64_t *seed,
                    struct sim_scenario_problems *problems);

/* Prints the first problems as input_scenario() does, and counts the rest. */
void input_print_problems(const char *path,
                          const struct sim_scenario_problems *problems,
                          FILE *out);

/* Prints, below the problems of a scenario, the examples that fit them. */
void input_print_examples(const struct sim_scenario_problems *problems,
                          FILE *out);

/* Works like input_read() for any file, without a scenario's size limit. */
char *input_read_any(const char *path, size_t *size);

/* Parses the JSON `text` of `path`. Returns NULL after printing its mistake. */
cJSON *input_tree(const char *path, const char *text, size_t size);

/* Returns the name for messages: the path, or "standard input". It has '?' in
 * place of what would steer a terminal or a CI runner. */
const char *input_name(const char *path);

/* Returns whether both paths lead to one regular file. */
bool input_is_same_file(const char *a, const char *b);

#endif
