/* Reads values in EDN (the notation of Clojure) or JSON, without copying.
 *
 * JSON is EDN except for two things: `null` is `nil`, and a colon separates a
 * key from its value. So one reader serves both. It finds where a value ends
 * and what kind it is, and copies nothing: what is inside a list or a map is
 * read on demand. That is what makes files of a million operations cheap.
 * Comments, commas and what follows `#_` are passed over.
 */
#ifndef SIM_HISTORY_FORMATS_DATA_H
#define SIM_HISTORY_FORMATS_DATA_H

#include <stdbool.h>
#include <stddef.h>

/* Values nested deeper are refused. */
#define DATA_MAX_DEPTH 32u

enum data_kind {
    DATA_NOTHING, /* nil, null */
    DATA_STRING,
    DATA_WORD,    /* a number, true, a character, any symbol */
    DATA_KEYWORD, /* without its colon */
    DATA_LIST,    /* in round or square brackets */
    DATA_SET,
    DATA_MAP,
};

/* All zero: a value that is not there. */
struct data_value {
    const char *begin, *end; /* what stands between quotes or brackets, or the
                                whole word */
    const char *tag;         /* "#uuid" before it, `tag_size` bytes; or NULL */
    unsigned tag_size;
    enum data_kind kind;
};

/* For "%.*s": the value as it stands there, up to a length. */
#define DATA_SHOWN(value)                                                      \
    (int)((value).end - (value).begin < 40 ? (value).end - (value).begin       \
                                           : 40),                              \
        (value).begin

/* A position in a text. */
struct data_reader {
    const char *at, *end;
    const char *problem; /* what is wrong at `at`; NULL: nothing so far */
};

/* Returns whether it can stand between values: white space, or a comma. */
bool data_is_space(char character);

/* Reads the next value. False at the end, or at a problem. */
bool data_next(struct data_reader *reader, struct data_value *value);

/* Does the same for a key and its value. */
bool data_next_pair(struct data_reader *reader, struct data_value *key,
                    struct data_value *value);

/* Reads what is inside a list or a map. */
struct data_reader data_inside(const struct data_value *value);

/* Reads a list of exactly `count` values. Returns false if it is not one. */
bool data_items(const struct data_value *value, struct data_value *items,
                size_t count);

/* Returns the end of the line that `at` is in: its line feed or carriage
 * return, or the text's end. */
const char *data_line_end(const char *at, const char *end);

/* Returns whether it is this word, keyword or string, ignoring case. */
bool data_is(const struct data_value *value, const char *word);

/* Copies a string's content to `to`, without its escapes: no more bytes than it
 * has in the text. Returns how many; SIZE_MAX if an escape is wrong. */
size_t data_unescape(const struct data_value *value, char *to);

#endif
