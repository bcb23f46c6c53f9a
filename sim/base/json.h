/* A strict reader of JSON that knows where everything stands.
 *
 * The text is scanned by the letter of RFC 8259, which lists every value with
 * its place in the text. Readers in common use let pass what is no JSON
 * (01, 1., raw control characters, bad UTF-8), cut strings at \u0000 and keep
 * no positions.
 *
 * Problems are collected, not returned one by one: a file's faults are all
 * reported at once, in the order in which they stand in it. Duplicate keys are
 * for the reader of an object to find; look-ups give the first.
 *
 * What it does not: texts over SIM_JSON_MAX_BYTES, values nested deeper than
 * SIM_JSON_MAX_DEPTH, and strings with a NUL in them are refused.
 */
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

/* Up to here a number is the same integer for every reader of JSON: 2^53 - 1 */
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

/* A value and its place. Values are listed in the order of the text, so what a
 * list or object contains follows it directly. */
struct sim_json_value {
    enum sim_json_kind kind;
    const char *name;   /* its key; NULL if it has none */
    const char *string; /* its content; NULL if it is no string */
    bool is_integer;    /* a number as sim_json_integer() gives it */
    int64_t integer;    /* that number; 1: true */
    size_t key;         /* where its key begins; `begin` if it has none */
    size_t begin, end;  /* in the text; `end` is one past it */
    uint32_t parent;   /* number of the value that contains it; 0 for the top */
    uint32_t place;    /* among the values of its parent, from 0 */
    uint32_t n_values; /* that it contains directly */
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
    bool is_foreign;
};

/* Whether two keys are the same. Most differ in their first letter: no call is
 * made for those. */
static inline bool sim_json_same_key(const char *a, const char *b)
{
    return a[0] == b[0] && strcmp(a, b) == 0;
}

/* Reads `text` (`size` bytes), which must outlive `json`. False if it is not
 * JSON, with the problem noted. Close it in both cases. */
bool sim_json_open(struct sim_json *json, const char *text, size_t size);

/* The same for what a program printed, of any size. Its strings may hold a NUL
 * or half of a surrogate pair, which are read as U+FFFD. */
bool sim_json_open_foreign(struct sim_json *json, const char *text,
                           size_t size);

/* Notes a problem of `value`: a sentence without a newline, as for printf(). */
void sim_json_refuse(struct sim_json *json, const struct sim_json_value *value,
                     const char *format, ...);

/* The same, placed at the value's key. */
void sim_json_refuse_key(struct sim_json *json,
                         const struct sim_json_value *value, const char *format,
                         ...);

/* Notes `<what was found> is not <what>; <hint>`. */
void sim_json_unfit(struct sim_json *json, const struct sim_json_value *value,
                    const char *what, const char *hint);

/* The whole text's value. */
const struct sim_json_value *sim_json_top(const struct sim_json *json);

/* The values in a list or object in their order; NULL after the last. */
const struct sim_json_value *sim_json_first(const struct sim_json *json,
                                            const struct sim_json_value *value);
const struct sim_json_value *sim_json_next(const struct sim_json *json,
                                           const struct sim_json_value *value);

/* A loop over those values, which declares `each`. */
#define SIM_JSON_FOR_EACH(each, json, value)                                   \
    for (const struct sim_json_value *(each) = sim_json_first(json, value);    \
         (each) != NULL; (each) = sim_json_next(json, each))

/* The first value of key `name`; NULL if there is none or `object` is none. */
const struct sim_json_value *
sim_json_member(const struct sim_json *json,
                const struct sim_json_value *object, const char *name);

/* Its key; "" if it has none. Owned by `json`. */
const char *sim_json_key(const struct sim_json_value *value);

/* The content of a string; NULL of any other value. Owned by `json`. */
const char *sim_json_string(const struct sim_json_value *value);

bool sim_json_true(const struct sim_json_value *value);

/* True if it is a number without a fraction of at most SIM_JSON_MAX_INTEGER
 * either way; then in `*integer`. */
bool sim_json_integer(const struct sim_json_value *value, int64_t *integer);

/* What stands there, for a message: as written, cut if long, or "a list". */
struct sim_phrase sim_json_found(const struct sim_json *json,
                                 const struct sim_json_value *value);

/* The value's JSON pointer (RFC 6901, with its escapes). The caller frees it.
 */
char *sim_json_pointer(const struct sim_json *json,
                       const struct sim_json_value *value);

/* The word that `word` was probably meant to be, or NULL. */
const char *sim_json_nearest(const char *word, const char *const *words,
                             size_t n_words);

/* Frees everything. `problems`, unless NULL, gets them in the text's order. */
void sim_json_close(struct sim_json *json,
                    struct sim_scenario_problems *problems);

/* --- inside the module ---------------------------------------------------- */

/* Where the text begins: behind the byte order mark that editors on Windows put
 * there. (json_scan.c) */
size_t json__begin(const struct sim_json *json);

/* Checks the syntax and lists the values, without their words. False at the
 * first fault, with the problem noted. (json_scan.c) */
bool json__scan(struct sim_json *json);

/* What people, editors and word processors write and JSON does not have, if it
 * is that which stands at `*offset`: what it is and what to write, in a
 * sentence without its end. `*offset` is then where it begins. Else NULL.
 * (json_mistakes.c) */
const char *json__slip(const struct sim_json *json, size_t *offset);

/* Notes a problem at a place of the text; `pointer` is handed over. */
void json__note(struct sim_json *json, size_t offset, char *pointer,
                const char *format, ...);

#endif
