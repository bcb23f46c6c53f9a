/* Growing buffers, and the little-endian encoding of raft/bytes.h.
 *
 * All memory of the server comes from here or from libuv and SQLite. If none is
 * left, the process says so and ends: durable data is safe, and the other
 * servers go on. */
#ifndef SERVER_BUFFER_H
#define SERVER_BUFFER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Works as realloc(), but never returns NULL for a `size` above 0; 0 frees. */
void *memory_resize(void *block, size_t size);

/* Works as calloc(1, size). */
void *memory_new(size_t size);

/* A view of bytes that it does not own. */
struct slice {
    const uint8_t *bytes;
    size_t size;
};

struct slice slice_of_text(const char *text); /* without the final 0 */

/* Return the checksum `before`, extended by the bytes or the number. It detects
 * any change within 8 bytes, and misses others with a chance of 2^-64. */
uint64_t checksum(uint64_t before, struct slice bytes);
uint64_t checksum_number(uint64_t before, uint64_t number);

/* A growing array of bytes. A zeroed struct is empty. */
struct buffer {
    uint8_t *bytes;
    size_t size;
    size_t capacity; /* allocated bytes, of which `size` are used */
};

/* Adds `size` bytes at the end, and returns them to be filled. */
uint8_t *buffer_grow(struct buffer *buffer, size_t size);

/* Append bytes, or a little-endian number of 8, 32 or 64 bits. */
void buffer_add(struct buffer *buffer, const void *bytes, size_t size);
void buffer_add_8(struct buffer *buffer, uint8_t value);
void buffer_add_32(struct buffer *buffer, uint32_t value);
void buffer_add_64(struct buffer *buffer, uint64_t value);

/* Adds the size in 4 bytes, then the bytes. */
void buffer_add_slice(struct buffer *buffer, struct slice slice);

/* Adds what printf() would print, without the final 0. */
__attribute__((format(printf, 2, 3))) void
buffer_print(struct buffer *buffer, const char *format, ...);

/* Drops bytes from the front. */
void buffer_drop(struct buffer *buffer, size_t size);

/* Returns its bytes, which are valid until it changes. */
struct slice buffer_slice(const struct buffer *buffer);

/* Empties it, and keeps its memory only if that is small. */
void buffer_clear(struct buffer *buffer);

void buffer_free(struct buffer *buffer);

/* Reads what was written with buffer_add...(). Beyond the end, each value is 0
 * and `failed` is set, so one check after the last read is enough. */
struct byte_reader {
    const uint8_t *at; /* the next byte to read */
    size_t left;       /* unread bytes */
    bool failed;       /* a read went beyond the end */
};

/* Each consumes what the buffer_add...() with the same suffix has added. */
uint8_t read_8(struct byte_reader *reader);
uint32_t read_32(struct byte_reader *reader);
uint64_t read_64(struct byte_reader *reader);
struct slice read_slice(struct byte_reader *reader);

#endif
