/* A strict JSON parser (RFC 8259) that records the position of each value.
 * Common parsers accept invalid JSON (01, 1., raw control characters, bad
 * UTF-8), cut strings at NUL and keep no positions.
 *
 * Errors ("problems") are collected, and reported together in the order of the
 * text. The caller has to detect duplicate keys; lookups return the first.
 *
 * It rejects texts over SIM_JSON_MAX_BYTES, values nested deeper than
 * SIM_JSON_MAX_DEPTH, and strings that contain a NUL. */
#ifndef SIM_JSON_H
#define SIM_JSON_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "sim/base/text.h"

/* Every file that raftsim reads has this limit, so that a position in it fits
 * into 32 bits, also with a zero after its end. */
#define SIM_JSON_MAX_BYTES ((size_t)UINT32_MAX - 1)
#define SIM_JSON_TOO_LARGE "the file is too large: the limit is 4 GiB"

/* This limit bounds the recursion. */
#define SIM_JSON_MAX_DEPTH 64u

/* The largest integer that all JSON parsers read exactly: 2^53 - 1. */
#define SIM_JSON_MAX_INTEGER INT64_C(9007199254740991)

struct sim_scenario_problems;

enum sim_json_kind {
    SIM_JSON_NULL,
    SIM_JSON_BOOLEAN,
    SIM_JSON_NUMBER,
    SIM_JSON_STRING,
    SIM_JSON_LIST,
    SIM_JSON_OBJECT,
};

/* A value and its position. Values are numbered in the order of the text, so
 * the contents of a list or object follow it directly. */
struct sim_json_value {
    enum sim_json_kind kind;
    const char *name;   /* its key; NULL if it has none */
    const char *string; /* its content; NULL if it is not a string */
    bool is_integer;    /* sim_json_integer() accepts it */
    int64_t integer;    /* that integer, or 1 for true */
    size_t key;         /* where its key begins; `begin` if it has none */
    size_t begin, end;  /* in the text; `end` is one past it */
    uint32_t parent;   /* number of the value that contains it; 0 for the top */
    uint32_t place;    /* its index in its parent, from 0 */
    uint32_t n_values; /* the number of its direct children */
    uint32_t following; /* number of the first value after it and its content */
};

/* A problem before lines and columns are counted. */
struct sim_json_problem {
    size_t offset;
    size_t number; /* in the order found */
    char *pointer, *message;
};

struct sim_json {
    const char *text;
    size_t size;
    char *words; /* all keys and strings, without their escapes */
    struct sim_json_value *values;
    size_t n_values, capacity;
    struct sim_json_problem *problems;
    size_t n_problems, problems_capacity;
    bool is_foreign; /* sim_json_open_foreign() opened it */
};

/* Compares two keys, without a call if their first letters differ. */
static inline bool sim_json_same_key(const char *a, const char *b)
{
    return a[0] == b[0] && strcmp(a, b) == 0;
}

/* Parses `text`, which must outlive `json`. Returns false, and notes a problem,
 * if it is not JSON. Call sim_json_close() in both cases. */
bool sim_json_open(struct sim_json *json, const char *text, size_t size);

/* Parses a child process's output as sim_json_open() does, but without a size
 * limit. A NUL or half of a surrogate pair in a string is read as U+FFFD. */
bool sim_json_open_foreign(struct sim_json *json, const char *text,
                           size_t size);

/* Notes a problem of `value`: a sentence without a newline, as for printf(). */
void sim_json_refuse(struct sim_json *json, const struct sim_json_value *value,
                     const char *format, ...);

/* Notes a problem as sim_json_refuse() does, but at the value's key. */
void sim_json_refuse_key(struct sim_json *json,
                         const struct sim_json_value *value, const char *format,
                         ...);

/* Notes the problem `<value> is not <what>; <hint>`. */
void sim_json_unfit(struct sim_json *json, const struct sim_json_value *value,
                    const char *what, const char *hint);

/* Returns the top-level value. */
const struct sim_json_value *sim_json_top(const struct sim_json *json);

/* Return the first child of a list or object, and the next sibling of a value.
 * Both return NULL if there is none. */
const struct sim_json_value *sim_json_first(const struct sim_json *json,
                                            const struct sim_json_value *value);
const struct sim_json_value *sim_json_next(const struct sim_json *json,
                                           const struct sim_json_value *value);

/* Returns the first value of key `name`, or NULL, also for a non-object. */
const struct sim_json_value *
sim_json_member(const struct sim_json *json,
                const struct sim_json_value *object, const char *name);

/* Returns the value's key, or "" if it has none. The parser owns it. */
const char *sim_json_key(const struct sim_json_value *value);

/* Returns the content of a string, which the parser owns, or else NULL. */
const char *sim_json_string(const struct sim_json_value *value);

bool sim_json_true(const struct sim_json_value *value);

/* Returns whether the value is an integer whose magnitude is at most
 * SIM_JSON_MAX_INTEGER, and if so stores it in `*integer`. */
bool sim_json_integer(const struct sim_json_value *value, int64_t *integer);

/* Returns the value for a message: as written, cut if long, or "a list". */
struct sim_phrase sim_json_found(const struct sim_json *json,
                                 const struct sim_json_value *value);

/* Returns the value's JSON pointer (RFC 6901). The caller frees it. */
char *sim_json_pointer(const struct sim_json *json,
                       const struct sim_json_value *value);

/* Returns the one of `words` that `word` was probably meant to be, or NULL. */
const char *sim_json_nearest(const char *word, const char *const *words,
                             size_t n_words);

/* Frees the parser. Moves its problems, sorted, to `problems` unless NULL. */
void sim_json_close(struct sim_json *json,
                    struct sim_scenario_problems *problems);

/* --- inside the module ---------------------------------------------------- */

/* Returns the offset of the text after a byte order mark. (json_scan.c) */
size_t json__begin(const struct sim_json *json);

/* Checks the syntax and lists the values, without decoding them. Returns false,
 * and notes a problem, at the first error. (json_scan.c) */
bool json__scan(struct sim_json *json);

/* Returns static advice if the syntax error at `*offset` is a common mistake,
 * and moves `*offset` to its start. Otherwise returns NULL.
 * (json_mistakes.c) */
const char *json__advice(const struct sim_json *json, size_t *offset);

/* Notes a problem at a byte offset, and takes ownership of `pointer`. */
void json__note(struct sim_json *json, size_t offset, char *pointer,
                const char *format, ...);

#endif
