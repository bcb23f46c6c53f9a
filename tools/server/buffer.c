#include "tools/server/buffer.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "raft/bytes.h"

/* Thousands of idle connections keep a few buffers of this size each. */
#define SMALL ((size_t)4 << 10)

void *memory_resize(void *block, size_t size)
{
    if (size == 0) {
        free(block);
        return NULL;
    }
    void *room = realloc(block, size);
    if (room == NULL) {
        fprintf(stderr, "raftkv: no memory for %zu bytes; stopped\n", size);
        exit(EXIT_FAILURE);
    }
    return room;
}

void *memory_new(size_t size)
{
    return memset(memory_resize(NULL, size), 0, size);
}

struct slice slice_of_text(const char *text)
{
    return (struct slice){(const uint8_t *)text, strlen(text)};
}

/* Each step is reversible, so any change of one number changes the sum. */
uint64_t checksum_number(uint64_t before, uint64_t number)
{
    uint64_t sum = (before ^ number) * 0x9e3779b97f4a7c15;
    return sum ^ sum >> 32;
}

uint64_t checksum(uint64_t before, struct slice bytes)
{
    uint64_t sum = checksum_number(before, bytes.size);
    size_t i = 0;
    for (; i + 8 <= bytes.size; i += 8) {
        sum = checksum_number(sum, raft__get64(bytes.bytes + i));
    }
    uint64_t rest = 0;
    for (; i < bytes.size; i++) {
        rest = rest << 8 | bytes.bytes[i];
    }
    return checksum_number(sum, rest);
}

uint8_t *buffer_grow(struct buffer *buffer, size_t size)
{
    if (size > buffer->capacity - buffer->size) {
        size_t capacity = buffer->capacity < 64 ? 64 : buffer->capacity * 2;
        if (capacity < buffer->size + size) {
            capacity = buffer->size + size;
        }
        buffer->bytes = memory_resize(buffer->bytes, capacity);
        buffer->capacity = capacity;
    }
    buffer->size += size;
    return buffer->bytes + buffer->size - size;
}

void buffer_add(struct buffer *buffer, const void *bytes, size_t size)
{
    if (size > 0) {
        memcpy(buffer_grow(buffer, size), bytes, size);
    }
}

void buffer_add_8(struct buffer *buffer, uint8_t value)
{
    *buffer_grow(buffer, 1) = value;
}

void buffer_add_32(struct buffer *buffer, uint32_t value)
{
    raft__put32(buffer_grow(buffer, 4), value);
}

void buffer_add_64(struct buffer *buffer, uint64_t value)
{
    raft__put64(buffer_grow(buffer, 8), value);
}

void buffer_add_slice(struct buffer *buffer, struct slice slice)
{
    buffer_add_32(buffer, (uint32_t)slice.size);
    buffer_add(buffer, slice.bytes, slice.size);
}

void buffer_print(struct buffer *buffer, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int size = vsnprintf(NULL, 0, format, arguments);
    va_end(arguments);
    assert(size >= 0);
    char *text = (char *)buffer_grow(buffer, (size_t)size + 1);
    va_start(arguments, format);
    vsnprintf(text, (size_t)size + 1, format, arguments);
    va_end(arguments);
    buffer->size--;
}

void buffer_drop(struct buffer *buffer, size_t size)
{
    assert(size <= buffer->size);
    buffer->size -= size;
    if (buffer->size > 0 && size > 0) {
        memmove(buffer->bytes, buffer->bytes + size, buffer->size);
    }
}

struct slice buffer_slice(const struct buffer *buffer)
{
    return (struct slice){buffer->bytes, buffer->size};
}

void buffer_clear(struct buffer *buffer)
{
    buffer->size = 0;
    if (buffer->capacity > SMALL) {
        buffer_free(buffer);
    }
}

void buffer_free(struct buffer *buffer)
{
    memory_resize(buffer->bytes, 0);
    *buffer = (struct buffer){0};
}

/* Returns the next `size` bytes, or NULL. */
static const uint8_t *take(struct byte_reader *reader, size_t size)
{
    if (reader->failed || size > reader->left) {
        reader->failed = true;
        return NULL;
    }
    const uint8_t *bytes = reader->at;
    reader->at += size;
    reader->left -= size;
    return bytes;
}

uint8_t read_8(struct byte_reader *reader)
{
    const uint8_t *bytes = take(reader, 1);
    return bytes == NULL ? 0 : bytes[0];
}

uint32_t read_32(struct byte_reader *reader)
{
    const uint8_t *bytes = take(reader, 4);
    return bytes == NULL ? 0 : raft__get32(bytes);
}

uint64_t read_64(struct byte_reader *reader)
{
    const uint8_t *bytes = take(reader, 8);
    return bytes == NULL ? 0 : raft__get64(bytes);
}

struct slice read_slice(struct byte_reader *reader)
{
    size_t size = read_32(reader);
    const uint8_t *bytes = take(reader, size);
    return (struct slice){bytes, bytes == NULL ? 0 : size};
}
