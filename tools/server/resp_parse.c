/* Parses requests in RESP, the Redis protocol: arrays, or lines of words. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "tools/server/resp.h"

/* Redis's limits on an array's length and a string's size; more is an error. */
#define MAX_STRINGS ((int64_t)INT32_MAX)
#define MAX_STRING_BYTES ((int64_t)512 << 20)

/* The bytes of a request, and the position in them. */
struct cursor {
    struct slice bytes;
    size_t at;
};

static size_t bytes_left(const struct cursor *cursor)
{
    return cursor->bytes.size - cursor->at;
}

/* Takes the line at the cursor, without its end. */
static enum resp_status take_line(struct cursor *cursor, struct slice *line)
{
    const uint8_t *begin = cursor->bytes.bytes + cursor->at;
    size_t left = bytes_left(cursor);
    size_t most = left < RESP_MAX_LINE ? left : RESP_MAX_LINE;
    const uint8_t *end = memchr(begin, '\n', most);
    if (end == NULL) {
        return most == RESP_MAX_LINE ? RESP_BROKEN : RESP_PARTIAL;
    }
    size_t size = (size_t)(end - begin);
    cursor->at += size + 1;
    if (size > 0 && begin[size - 1] == '\r') {
        size--;
    }
    *line = (struct slice){begin, size};
    return RESP_WHOLE;
}

/* --- arrays --------------------------------------------------------------- */

/* Takes a line with '*' and the number of strings, or '$' and the size of one.
 * An array with a negative number is empty. */
static enum resp_status take_count(struct cursor *cursor, char sign,
                                   size_t *count)
{
    struct slice line;
    int64_t number;
    enum resp_status status = take_line(cursor, &line);
    if (status != RESP_WHOLE) {
        return status;
    }
    if (line.size < 2 || line.bytes[0] != (uint8_t)sign ||
        !resp_number((struct slice){line.bytes + 1, line.size - 1}, &number) ||
        (sign == '*' ? number > MAX_STRINGS
                     : number < 0 || number > MAX_STRING_BYTES)) {
        return RESP_BROKEN;
    }
    *count = number < 0 ? 0 : (size_t)number;
    return RESP_WHOLE;
}

static enum resp_status take_string(struct cursor *cursor, struct slice *string)
{
    enum resp_status status = take_count(cursor, '$', &string->size);
    if (status != RESP_WHOLE) {
        return status;
    }
    if (cursor->at + string->size > RESP_MAX_BYTES) {
        return RESP_TOO_LARGE;
    }
    if (bytes_left(cursor) < string->size + 2) {
        return RESP_PARTIAL;
    }
    string->bytes = cursor->bytes.bytes + cursor->at;
    cursor->at += string->size + 2;
    return memcmp(string->bytes + string->size, "\r\n", 2) == 0 ? RESP_WHOLE
                                                                : RESP_BROKEN;
}

static enum resp_status parse_array(struct cursor *cursor,
                                    struct resp_request *request)
{
    size_t count = 0;
    enum resp_status status = take_count(cursor, '*', &count);
    if (count > RESP_MAX_ARGUMENTS) {
        request->rest.n_strings = count;
        return RESP_TOO_LARGE;
    }
    for (size_t i = 0; i < count && status == RESP_WHOLE; i++) {
        status = take_string(cursor, &request->arguments[i]);
        if (status == RESP_TOO_LARGE) {
            request->rest.n_bytes = request->arguments[i].size + 2;
            request->rest.n_strings = count - i - 1;
        }
    }
    request->n_arguments = count;
    return status;
}

/* Passes over a piece of a request that is too large. */
static enum resp_status drop_rest(struct cursor *cursor, struct resp_rest *rest)
{
    if (rest->n_bytes == 0) {
        enum resp_status status = take_count(cursor, '$', &rest->n_bytes);
        if (status != RESP_WHOLE) {
            return status;
        }
        rest->n_bytes += 2;
        rest->n_strings--;
    }
    size_t left = bytes_left(cursor);
    size_t size = rest->n_bytes < left ? rest->n_bytes : left;
    cursor->at += size;
    rest->n_bytes -= size;
    return RESP_WHOLE;
}

/* --- lines of words ------------------------------------------------------- */

/* Returns the byte for an escape. The cursor is after its backslash. */
static uint8_t take_escape(struct cursor *line)
{
    const uint8_t *at = line->bytes.bytes + line->at;
    if (at[0] == 'x' && bytes_left(line) >= 3 && isxdigit(at[1]) != 0 &&
        isxdigit(at[2]) != 0) {
        const char digits[] = {(char)at[1], (char)at[2], '\0'};
        line->at += 3;
        return (uint8_t)strtoul(digits, NULL, 16);
    }
    static const char letters[] = "nrtba";
    static const uint8_t meanings[] = "\n\r\t\b\a";
    const char *letter = memchr(letters, at[0], sizeof letters - 1);
    line->at++;
    return letter == NULL ? at[0] : meanings[letter - letters];
}

/* Copies the rest of a quoted word. Returns false unless a quote ends it. */
static bool take_quoted(struct cursor *line, uint8_t quote, uint8_t **to)
{
    const uint8_t *bytes = line->bytes.bytes;
    while (bytes_left(line) > 0) {
        uint8_t byte = bytes[line->at++];
        if (byte == quote) {
            return bytes_left(line) == 0 || isspace(bytes[line->at]) != 0;
        }
        if (byte == '\\' && bytes_left(line) > 0 &&
            (quote == '"' || bytes[line->at] == quote)) {
            byte = take_escape(line);
        }
        *(*to)++ = byte;
    }
    return false;
}

/* Copies a word, which is never longer than it was in the line. */
static bool take_word(struct cursor *line, uint8_t **to)
{
    while (bytes_left(line) > 0) {
        uint8_t byte = line->bytes.bytes[line->at++];
        if (byte == ' ' || byte == '\t' || byte == '\r') {
            break;
        }
        if (byte == '"' || byte == '\'') {
            return take_quoted(line, byte, to);
        }
        *(*to)++ = byte;
    }
    return true;
}

static bool begins_with(struct slice word, const char *beginning)
{
    size_t size = strlen(beginning);
    return word.size >= size &&
           resp_is((struct slice){word.bytes, size}, beginning);
}

/* Returns whether it is the first line of an HTTP request, with any method. */
static bool is_request_line(struct slice line)
{
    const size_t size = sizeof " HTTP/1.1" - 1;
    const uint8_t *space = memchr(line.bytes, ' ', line.size);
    return space != NULL && line.size > size &&
           memcmp(line.bytes + line.size - size, " HTTP/", 6) == 0 &&
           space[1] == '/';
}

static enum resp_status parse_words(struct cursor *cursor,
                                    struct resp_request *request)
{
    struct cursor line = {0};
    uint8_t *to = request->words;
    enum resp_status status = take_line(cursor, &line.bytes);
    if (status != RESP_WHOLE) {
        return status;
    }
    if (is_request_line(line.bytes)) {
        return RESP_HTTP;
    }
    while (bytes_left(&line) > 0) {
        const uint8_t *word = to;
        if (isspace(line.bytes.bytes[line.at]) != 0) {
            line.at++;
        } else if (!take_word(&line, &to)) {
            request->problem =
                "ERR Protocol error: unbalanced quotes in request";
            return RESP_BROKEN;
        } else if (request->n_arguments == RESP_MAX_ARGUMENTS) {
            status = RESP_TOO_LARGE;
        } else {
            request->arguments[request->n_arguments++] =
                (struct slice){word, (size_t)(to - word)};
        }
    }
    return status;
}

/* --- both ----------------------------------------------------------------- */

enum resp_status resp_parse(struct slice bytes, struct resp_rest rest,
                            struct resp_request *request)
{
    struct cursor cursor = {.bytes = bytes};
    request->n_arguments = 0;
    request->rest = rest;
    request->problem = "ERR Protocol error: not a request, or a line of more "
                       "than 64 KiB";
    if (bytes.size == 0) {
        return RESP_PARTIAL;
    }
    enum resp_status status = rest.n_bytes > 0 || rest.n_strings > 0
                                  ? drop_rest(&cursor, &request->rest)
                              : bytes.bytes[0] == '*'
                                  ? parse_array(&cursor, request)
                                  : parse_words(&cursor, request);
    request->size = cursor.at;
    if (status == RESP_TOO_LARGE) {
        request->problem =
            "ERR the request has more than 1024 arguments or 1 MiB";
    } else if (status == RESP_WHOLE && request->n_arguments > 0 &&
               (resp_is(request->arguments[0], "POST") ||
                begins_with(request->arguments[0], "Host:"))) {
        return RESP_HTTP;
    }
    return status;
}
