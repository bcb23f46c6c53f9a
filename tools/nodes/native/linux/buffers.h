/* Checks and copies the buffers that the program passes to system calls. */
#ifndef NATIVE_BUFFERS_H
#define NATIVE_BUFFERS_H

#include <sys/uio.h>

#include "tools/nodes/native/linux/bytes.h"

/* Linux has no addresses for a program from this one on. */
#define LINUX_END ((uintptr_t)1 << 47)

/* Returns false for a buffer whose first byte cannot be read, or that has a
 * size such as -1. Its other bytes are not looked at. */
bool buffer_is_valid(const void *data, size_t size);

/* Returns Linux's error for a vector with an impossible part, or 0. */
long vector_check(const struct iovec *parts, size_t count);

/* Joins the parts of a vector, and spreads data over them. */
void vector_gather(const struct iovec *parts, size_t count,
                   struct sim_text *all);
size_t vector_size(const struct iovec *parts, size_t count);
void vector_scatter(const struct iovec *parts, const char *data, size_t size);

/* Reads a byte, and returns true. If that faults, trap.c goes on at the label,
 * which returns false. */
bool buffer__can_read(const void *address);
extern const char buffer__unreadable[];

#endif
