/* Bytes that grow, and how the server's parts are read from bytes and written
 * to them: little-endian, as in raft/bytes.h.
 *
 * All memory of the server comes from here or from libuv and SQLite. Where
 * there is none left, the process ends and says so: what is durable is safe,
 * and the other servers go on. */
#ifndef SERVER_BUFFER_H
#define SERVER_BUFFER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* As realloc(), but never NULL for a `size` above 0; 0 frees. */
void *memory_resize(void *block, size_t size);

/* As calloc(1, size). */
void *memory_new(size_t size);

/* Bytes that belong to other code. */
struct slice {
    const uint8_t *bytes;
    size_t size;
};

struct slice slice_of_text(const char *text);

/* 64 bits that tell whether bytes, and the numbers that were put in before
 * them, have changed. Any change within 8 bytes is seen, others by chance are
 * not once in 2^64. */
uint64_t checksum(uint64_t before, struct slice bytes);
uint64_t checksum_number(uint64_t before, uint64_t number);

/* All zero is an empty one. */
struct buffer {
    uint8_t *bytes;
    size_t size;
    size_t capacity;
};

/* `size` bytes more at its end, to be filled. */
uint8_t *buffer_grow(struct buffer *buffer, size_t size);

void buffer_add(struct buffer *buffer, const void *bytes, size_t size);
void buffer_add_8(struct buffer *buffer, uint8_t value);
void buffer_add_32(struct buffer *buffer, uint32_t value);
void buffer_add_64(struct buffer *buffer, uint64_t value);

/* The size in 4 bytes, then the bytes. */
void buffer_add_slice(struct buffer *buffer, struct slice slice);

/* As printf(), without the final 0. */
__attribute__((format(printf, 2, 3))) void
buffer_print(struct buffer *buffer, const char *format, ...);

/* Drops bytes from the front. */
void buffer_drop(struct buffer *buffer, size_t size);

/* What it holds, until it changes. */
struct slice buffer_slice(const struct buffer *buffer);

/* Empties it, and keeps its memory only if that is little. */
void buffer_clear(struct buffer *buffer);

void buffer_free(struct buffer *buffer);

/* Reads what was written with buffer_add...(). Beyond the end, everything is 0
 * and `failed` is set: it is enough to look at the end. */
struct byte_reader {
    const uint8_t *at;
    size_t left;
    bool failed;
};

uint8_t read_8(struct byte_reader *reader);
uint32_t read_32(struct byte_reader *reader);
uint64_t read_64(struct byte_reader *reader);
struct slice read_slice(struct byte_reader *reader);

#endif
