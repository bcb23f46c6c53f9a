#include "tools/server/resp.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

/* A line ends after so many bytes, or is broken. */
#define MAX_LINE ((size_t)64 << 10)

/* Where a request is read, and how far that came. */
struct cursor {
    struct slice bytes;
    size_t at;
};

/* The line at the cursor, without its end. */
static enum resp_status take_line(struct cursor *cursor, struct slice *line)
{
    const uint8_t *begin = cursor->bytes.bytes + cursor->at;
    size_t left = cursor->bytes.size - cursor->at;
    const uint8_t *end = left == 0 ? NULL : memchr(begin, '\n', left);
    if (end == NULL) {
        return left > MAX_LINE ? RESP_BROKEN : RESP_PARTIAL;
    }
    size_t size = (size_t)(end - begin);
    cursor->at += size + 1;
    if (size > 0 && begin[size - 1] == '\r') {
        size--;
    }
    *line = (struct slice){begin, size};
    return size > MAX_LINE ? RESP_BROKEN : RESP_WHOLE;
}

/* A line with a sign and a number of 0 to `most`. */
static enum resp_status take_count(struct cursor *cursor, char sign,
                                   size_t most, size_t *count)
{
    struct slice line;
    int64_t number;
    enum resp_status status = take_line(cursor, &line);
    if (status != RESP_WHOLE) {
        return status;
    }
    if (line.size < 2 || line.bytes[0] != (uint8_t)sign ||
        !resp_number((struct slice){line.bytes + 1, line.size - 1}, &number) ||
        number < 0 || (uint64_t)number > most) {
        return RESP_BROKEN;
    }
    *count = (size_t)number;
    return RESP_WHOLE;
}

static enum resp_status take_string(struct cursor *cursor, struct slice *string)
{
    size_t size;
    enum resp_status status = take_count(cursor, '$', RESP_MAX_BYTES, &size);
    if (status != RESP_WHOLE) {
        return status;
    }
    if (cursor->at + size > RESP_MAX_BYTES) {
        return RESP_BROKEN;
    }
    if (cursor->bytes.size - cursor->at < size + 2) {
        return RESP_PARTIAL;
    }
    *string = (struct slice){cursor->bytes.bytes + cursor->at, size};
    cursor->at += size + 2;
    return memcmp(string->bytes + size, "\r\n", 2) == 0 ? RESP_WHOLE
                                                        : RESP_BROKEN;
}

static enum resp_status parse_array(struct cursor *cursor,
                                    struct resp_request *request)
{
    size_t count = 0;
    enum resp_status status =
        take_count(cursor, '*', RESP_MAX_ARGUMENTS, &count);
    for (size_t i = 0; i < count && status == RESP_WHOLE; i++) {
        status = take_string(cursor, &request->arguments[i]);
        request->n_arguments = i + 1;
    }
    return status;
}

static enum resp_status parse_words(struct cursor *cursor,
                                    struct resp_request *request)
{
    struct slice line;
    enum resp_status status = take_line(cursor, &line);
    if (status != RESP_WHOLE) {
        return status;
    }
    size_t begin = 0;
    for (size_t i = 0; i <= line.size; i++) {
        if (i < line.size && line.bytes[i] != ' ') {
            continue;
        }
        if (i > begin) {
            if (request->n_arguments == RESP_MAX_ARGUMENTS) {
                return RESP_BROKEN;
            }
            request->arguments[request->n_arguments] =
                (struct slice){line.bytes + begin, i - begin};
            request->n_arguments++;
        }
        begin = i + 1;
    }
    return RESP_WHOLE;
}

enum resp_status resp_parse(struct slice bytes, struct resp_request *request,
                            const char **problem)
{
    struct cursor cursor = {.bytes = bytes};
    request->n_arguments = 0;
    if (bytes.size == 0) {
        return RESP_PARTIAL;
    }
    enum resp_status status = bytes.bytes[0] == '*'
                                  ? parse_array(&cursor, request)
                                  : parse_words(&cursor, request);
    request->size = cursor.at;
    if (status == RESP_BROKEN) {
        *problem = "ERR Protocol error: not a request, or one of more than "
                   "1024 arguments or 1 MiB";
    }
    return status;
}

bool resp_is(struct slice argument, const char *word)
{
    return argument.size == strlen(word) &&
           strncasecmp((const char *)argument.bytes, word, argument.size) == 0;
}

bool resp_number(struct slice argument, int64_t *number)
{
    bool negative = argument.size > 0 && argument.bytes[0] == '-';
    size_t first = negative ? 1 : 0;
    size_t digits = argument.size - first;
    uint64_t most = (uint64_t)INT64_MAX + (negative ? 1 : 0);
    uint64_t value = 0;
    if (digits == 0 || digits > 19 ||
        (argument.bytes[first] == '0' && argument.size > 1)) {
        return false;
    }
    for (size_t i = first; i < argument.size; i++) {
        uint8_t digit = argument.bytes[i];
        if (digit < '0' || digit > '9') {
            return false;
        }
        value = value * 10 + (uint64_t)(digit - '0'); /* below 10^19 */
    }
    if (value > most) {
        return false;
    }
    *number = negative ? (int64_t)(0 - value) : (int64_t)value;
    return true;
}

bool resp_unsigned(struct slice argument, uint64_t *number)
{
    *number = 0;
    for (size_t i = 0; i < argument.size; i++) {
        uint8_t digit = argument.bytes[i];
        if (digit < '0' || digit > '9' ||
            __builtin_mul_overflow(*number, 10, number) ||
            __builtin_add_overflow(*number, digit - '0', number)) {
            return false;
        }
    }
    return argument.size > 0;
}

void resp_line(struct buffer *out, const char *text)
{
    buffer_add_8(out, '+');
    buffer_add(out, text, strlen(text));
    buffer_add(out, "\r\n", 2);
}

void resp_error(struct buffer *out, const char *format, ...)
{
    char text[512];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    for (char *at = text; *at != '\0'; at++) {
        if (*at == '\r' || *at == '\n') {
            *at = ' ';
        }
    }
    buffer_print(out, "-%s\r\n", text);
}

void resp_integer(struct buffer *out, int64_t number)
{
    buffer_print(out, ":%" PRId64 "\r\n", number);
}

void resp_string(struct buffer *out, struct slice string)
{
    buffer_print(out, "$%zu\r\n", string.size);
    buffer_add(out, string.bytes, string.size);
    buffer_add(out, "\r\n", 2);
}

void resp_null(struct buffer *out)
{
    buffer_add(out, "$-1\r\n", 5);
}
