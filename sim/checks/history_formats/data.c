#define _POSIX_C_SOURCE 200809L

#include "sim/checks/history_formats/data.h"

#include <assert.h>
#include <ctype.h>
#include <stdint.h>
#include <string.h>
#include <strings.h>

#include "sim/base/numbers.h"
#include "sim/base/utf8.h"

/* --- what stands between values ------------------------------------------- */

bool data_is_space(char character)
{
    return character == ' ' || character == '\t' || character == '\n' ||
           character == '\r' || character == ',' || character == '\f';
}

static bool ends_word(char character)
{
    return data_is_space(character) || character == '(' || character == ')' ||
           character == '[' || character == ']' || character == '{' ||
           character == '}' || character == '"' || character == ';';
}

const char *data_line_end(const char *at, const char *end)
{
    while (at < end && *at != '\n' && *at != '\r') {
        at++;
    }
    return at;
}

static void skip_space(struct data_reader *reader)
{
    while (reader->at < reader->end &&
           (data_is_space(*reader->at) || *reader->at == ';')) {
        if (*reader->at == ';') {
            reader->at = data_line_end(reader->at, reader->end);
        } else {
            reader->at++;
        }
    }
}

static bool refuse(struct data_reader *reader, const char *at,
                   const char *problem)
{
    reader->at = at;
    reader->problem = problem;
    return false;
}

/* --- where a value ends --------------------------------------------------- */

/* Returns the quote that ends the string which begins at `at`, or NULL. */
static const char *string_end(const char *at, const char *end)
{
    for (at++; at < end && *at != '"'; at++) {
        at += *at == '\\' && at + 1 < end;
    }
    return at < end ? at : NULL;
}

static bool closes(char closing, char opening)
{
    return (opening == '(' && closing == ')') ||
           (opening == '[' && closing == ']') ||
           (opening == '{' && closing == '}');
}

/* Moves past the bracket that closes the one at `reader->at`. Returns false at
 * a problem. */
static bool skip_brackets(struct data_reader *reader)
{
    const char *opened_at[DATA_MAX_DEPTH];
    size_t depth = 0;
    const char *at = reader->at;
    do {
        if (at == reader->end) {
            assert(depth > 0);
            return refuse(reader, opened_at[depth - 1],
                          "this bracket is never closed");
        }
        if (*at == '"') {
            const char *end = string_end(at, reader->end);
            if (end == NULL) {
                return refuse(reader, at, "this string is never closed");
            }
            at = end;
        } else if (*at == ';') {
            at = data_line_end(at, reader->end - 1);
        } else if (*at == '\\' && at + 1 < reader->end) {
            at++; /* EDN writes a character so. */
        } else if (*at == '(' || *at == '[' || *at == '{') {
            if (depth == DATA_MAX_DEPTH) {
                return refuse(reader, at, "too many brackets in each other");
            }
            opened_at[depth++] = at;
        } else if (*at == ')' || *at == ']' || *at == '}') {
            if (!closes(*at, *opened_at[--depth])) {
                return refuse(reader, at,
                              "this bracket closes one of another kind");
            }
        }
        at++;
    } while (depth > 0);
    reader->at = at;
    return true;
}

/* --- values --------------------------------------------------------------- */

static const char *word_end(const char *at, const char *end)
{
    while (at < end && !ends_word(*at)) {
        at++;
    }
    return at;
}

static bool next_word(struct data_reader *reader, struct data_value *value)
{
    const char *at = reader->at;
    bool is_character = *at == '\\' && at + 1 < reader->end;
    value->kind = *at == ':' ? DATA_KEYWORD : DATA_WORD;
    value->begin = *at == ':' ? at + 1 : at;
    value->end = word_end(is_character ? at + 2 : value->begin, reader->end);
    size_t size = (size_t)(value->end - value->begin);
    if (size == 0) {
        return refuse(reader, at, "a value is missing here");
    }
    reader->at = value->end;
    if (value->kind == DATA_WORD &&
        ((size == 3 && memcmp(at, "nil", size) == 0) ||
         (size == 4 && memcmp(at, "null", size) == 0))) {
        value->kind = DATA_NOTHING;
    }
    return true;
}

static bool next_brackets(struct data_reader *reader, struct data_value *value)
{
    value->kind = *reader->at == '{' ? DATA_MAP : DATA_LIST;
    value->begin = reader->at + 1;
    if (!skip_brackets(reader)) {
        return false;
    }
    value->end = reader->at - 1;
    return true;
}

/* Moves past tags, to the value that they belong to, and past the mark of a
 * value to leave out, which is counted. `##Inf` and `#{` begin values. */
static bool skip_tags(struct data_reader *reader, size_t *left_out,
                      struct data_value *value)
{
    const char *mark = NULL;
    for (skip_space(reader);
         reader->end - reader->at > 1 && *reader->at == '#' &&
         reader->at[1] != '#' && reader->at[1] != '{' && reader->at[1] != '\'';
         skip_space(reader)) {
        mark = reader->at;
        if (mark[1] == '_') {
            reader->at += 2;
            ++*left_out;
        } else if (data_is_space(mark[1])) {
            return refuse(reader, mark, "a tag is missing after this #");
        } else {
            reader->at = word_end(mark + 1, reader->end);
            value->tag = mark;
            value->tag_size = (unsigned)(reader->at - mark);
        }
    }
    if (reader->at == reader->end && mark != NULL) {
        return refuse(reader, mark, "a value is missing here");
    }
    return reader->problem == NULL && reader->at < reader->end;
}

static bool next_value(struct data_reader *reader, struct data_value *value)
{
    switch (*reader->at) {
    case '"':
        value->kind = DATA_STRING;
        value->begin = reader->at + 1;
        value->end = string_end(reader->at, reader->end);
        if (value->end == NULL) {
            return refuse(reader, reader->at, "this string is never closed");
        }
        reader->at = value->end + 1;
        return true;
    case '(':
    case '[':
    case '{':
        return next_brackets(reader, value);
    case ')':
    case ']':
    case '}':
        return refuse(reader, reader->at, "this bracket was never opened");
    default:
        if (*reader->at != '#' || reader->end - reader->at < 2 ||
            reader->at[1] != '{') {
            return next_word(reader, value);
        }
        reader->at++;
        bool is_closed = next_brackets(reader, value);
        value->kind = DATA_SET;
        return is_closed;
    }
}

bool data_next(struct data_reader *reader, struct data_value *value)
{
    size_t left_out = 0;
    do {
        *value = (struct data_value){0};
        if (!skip_tags(reader, &left_out, value) ||
            !next_value(reader, value)) {
            return false;
        }
    } while (left_out-- > 0);
    return true;
}

bool data_next_pair(struct data_reader *reader, struct data_value *key,
                    struct data_value *value)
{
    if (!data_next(reader, key)) {
        return false;
    }
    skip_space(reader);
    const char *after = reader->at;
    if (key->kind == DATA_STRING && after < reader->end && *after == ':') {
        reader->at++;
    }
    if (!data_next(reader, value)) {
        return reader->problem == NULL
                   ? refuse(reader, after, "a value is missing here")
                   : false;
    }
    return true;
}

struct data_reader data_inside(const struct data_value *value)
{
    return (struct data_reader){.at = value->begin, .end = value->end};
}

bool data_items(const struct data_value *value, struct data_value *items,
                size_t count)
{
    if (value->kind != DATA_LIST) {
        return false;
    }
    struct data_reader reader = data_inside(value);
    struct data_value more;
    for (size_t i = 0; i < count; i++) {
        if (!data_next(&reader, &items[i])) {
            return false;
        }
    }
    return !data_next(&reader, &more) && reader.problem == NULL;
}

bool data_is(const struct data_value *value, const char *word)
{
    size_t size = strlen(word);
    return (value->kind == DATA_WORD || value->kind == DATA_KEYWORD ||
            value->kind == DATA_STRING) &&
           (size_t)(value->end - value->begin) == size &&
           strncasecmp(value->begin, word, size) == 0;
}

/* --- strings -------------------------------------------------------------- */

/* Returns the four digits after `\u`, or UINT32_MAX if they are not there. */
static uint32_t read_code(const char *at, const char *end)
{
    uint32_t code = 0;
    if (end - at < 4) {
        return UINT32_MAX;
    }
    for (int i = 0; i < 4; i++) {
        int digit = sim_hex_digit(tolower((unsigned char)at[i]));
        if (digit < 0) {
            return UINT32_MAX;
        }
        code = code * 16 + (uint32_t)digit;
    }
    return code;
}

/* Decodes the character after `\u`, which may be a surrogate pair. Returns
 * false if it is malformed. */
static bool unescape_code(const char **at, const char *end, char *to,
                          size_t *size)
{
    uint32_t code = read_code(*at, end);
    if (code == UINT32_MAX) {
        return false;
    }
    *at += 4;
    if (code >= 0xd800 && code < 0xdc00 && end - *at >= 6 && (*at)[0] == '\\' &&
        (*at)[1] == 'u') {
        uint32_t low = read_code(*at + 2, end);
        if (low >= 0xdc00 && low < 0xe000) {
            code = 0x10000 + ((code - 0xd800) << 10) + (low - 0xdc00);
            *at += 6;
        }
    }
    *size += sim_utf8_put(to + *size, code);
    return true;
}

size_t data_unescape(const struct data_value *value, char *to)
{
    static const char escapes[] = "\"\\/bfnrt";
    static const char characters[] = "\"\\/\b\f\n\r\t";
    size_t size = 0;
    for (const char *at = value->begin; at < value->end;) {
        if (*at != '\\') {
            to[size++] = *at++;
            continue;
        }
        const char *found = at[1] != '\0' ? strchr(escapes, at[1]) : NULL;
        if (found != NULL) {
            to[size++] = characters[found - escapes];
            at += 2;
        } else {
            at += 2;
            if (at[-1] != 'u' || !unescape_code(&at, value->end, to, &size)) {
                return SIZE_MAX;
            }
        }
    }
    return size;
}
