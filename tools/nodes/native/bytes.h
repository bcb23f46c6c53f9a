/* A growing row of bytes, with a zero byte after them. */
#ifndef NATIVE_BYTES_H
#define NATIVE_BYTES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* All zero is an empty one, whose `data` is NULL. */
struct byte_buffer {
    char *data;
    size_t size, capacity;
};

/* Adds `size` bytes that are not set, and returns the first. */
char *bytes_extend(struct byte_buffer *bytes, size_t size);

void bytes_add(struct byte_buffer *bytes, const void *data, size_t size);
void bytes_put(struct byte_buffer *bytes, const char *text);

__attribute__((format(printf, 2, 3))) void
bytes_format(struct byte_buffer *bytes, const char *format, ...);

/* Removes the first `size` bytes. */
void bytes_drop(struct byte_buffer *bytes, size_t size);

/* Adds the rest of a real file. Returns false, with errno, if that fails. */
bool bytes_add_file(struct byte_buffer *bytes, const char *path);

void bytes_free(struct byte_buffer *bytes);

#endif
