/* Reads values in EDN (the notation of Clojure) or JSON, without copying.
 *
 * JSON is EDN except for two things: `null` is `nil`, and a colon separates a
 * key from its value. So one reader serves both. It finds a value's end and
 * kind; the inside of a list or a map is read on demand. Comments, commas and
 * the value after `#_` are skipped. */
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
    DATA_SET,     /* #{1 2} */
    DATA_MAP,
};

/* A value, as pointers into the text. All zero means that it is absent. */
struct data_value {
    const char *begin, *end; /* its text, without quotes or brackets */
    const char *tag;         /* its EDN tag, such as #uuid, or NULL */
    unsigned tag_size;       /* the length of `tag` in bytes */
    enum data_kind kind;
};

/* The two arguments of "%.*s" that print at most 40 bytes of a value. */
#define DATA_SHOWN(value)                                                      \
    (int)((value).end - (value).begin < 40 ? (value).end - (value).begin       \
                                           : 40),                              \
        (value).begin

/* A position in a text. */
struct data_reader {
    const char *at, *end; /* the next byte to read, and the text's end */
    const char *problem;  /* what is wrong at `at`; NULL: nothing so far */
};

/* Returns whether the character separates values: white space, or a comma. */
bool data_is_space(char character);

/* Reads the next value. False at the end, or at a problem. */
bool data_next(struct data_reader *reader, struct data_value *value);

/* Reads a map's next key and value. Returns false as data_next() does. */
bool data_next_pair(struct data_reader *reader, struct data_value *key,
                    struct data_value *value);

/* Returns a reader for the items of a list, a set or a map. */
struct data_reader data_inside(const struct data_value *value);

/* Reads a list of exactly `count` values into `items`; false if it is not. */
bool data_items(const struct data_value *value, struct data_value *items,
                size_t count);

/* Returns the first line feed or carriage return from `at` on, or `end`. */
const char *data_line_end(const char *at, const char *end);

/* Returns whether a word, keyword or string equals `word`, ignoring case. */
bool data_is(const struct data_value *value, const char *word);

/* Decodes a string into `to`, which needs room for its size in the text.
 * Returns the decoded size, or SIZE_MAX if an escape is invalid. */
size_t data_unescape(const struct data_value *value, char *to);

#endif
