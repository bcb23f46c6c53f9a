#include "tools/server/resp.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdckdint.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

bool resp_is(struct slice argument, const char *word)
{
    return argument.size == strlen(word) &&
           strncasecmp((const char *)argument.bytes, word, argument.size) == 0;
}

bool resp_number(struct slice argument, int64_t *number)
{
    bool negative = argument.size > 0 && argument.bytes[0] == '-';
    size_t first = negative ? 1 : 0;
    uint64_t value;
    if (argument.size == first ||
        (argument.bytes[first] == '0' && argument.size > 1)) {
        return false;
    }
    struct slice digits = {argument.bytes + first, argument.size - first};
    if (!resp_unsigned(digits, &value) || value > (uint64_t)INT64_MAX + first) {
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
        if (digit < '0' || digit > '9' || ckd_mul(number, *number, 10) ||
            ckd_add(number, *number, digit - '0')) {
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
    /* Grows the buffer once: a separate line end could double a full one. */
    uint8_t *to = buffer_grow(out, string.size + 2);
    if (string.size > 0) {
        memcpy(to, string.bytes, string.size);
    }
    to[string.size] = '\r';
    to[string.size + 1] = '\n';
}

void resp_null(struct buffer *out, enum resp_protocol protocol)
{
    const char *null = protocol == RESP_3 ? "_\r\n" : "$-1\r\n";
    buffer_add(out, null, strlen(null));
}

void resp_text(struct buffer *out, struct slice text,
               enum resp_protocol protocol)
{
    if (protocol == RESP_2) {
        resp_string(out, text);
        return;
    }
    buffer_print(out, "=%zu\r\ntxt:", text.size + 4);
    buffer_add(out, text.bytes, text.size);
    buffer_add(out, "\r\n", 2);
}

void resp_array(struct buffer *out, size_t n)
{
    buffer_print(out, "*%zu\r\n", n);
}

void resp_map(struct buffer *out, size_t n_pairs, enum resp_protocol protocol)
{
    if (protocol == RESP_2) {
        resp_array(out, 2 * n_pairs);
    } else {
        buffer_print(out, "%%%zu\r\n", n_pairs);
    }
}

/* Returns the size of the first line, with the string that it announces. */
static size_t element_size(struct slice reply)
{
    const uint8_t *end = memchr(reply.bytes, '\n', reply.size);
    size_t size = end == NULL ? reply.size : (size_t)(end - reply.bytes) + 1;
    uint64_t string;
    if ((reply.bytes[0] == '$' || reply.bytes[0] == '=') && size > 3 &&
        resp_unsigned((struct slice){reply.bytes + 1, size - 3}, &string)) {
        size += string < reply.size ? (size_t)string + 2 : reply.size;
    }
    return size < reply.size ? size : reply.size;
}

void resp_translate(struct buffer *out, struct slice reply,
                    enum resp_protocol protocol)
{
    while (reply.size > 0) {
        size_t size = protocol == RESP_2 ? reply.size : element_size(reply);
        if (resp_is((struct slice){reply.bytes, size}, "$-1\r\n")) {
            resp_null(out, protocol);
        } else {
            buffer_add(out, reply.bytes, size);
        }
        reply.bytes += size;
        reply.size -= size;
    }
}
