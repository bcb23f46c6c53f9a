/* Simulates mmap() for the program under test, at reproducible addresses.
 *
 * A mapped file has a copy in memory, which all its maps share. Writes to the
 * file update the copy, and the program's stores are written to the file before
 * any file is read or changed, and before each reply to raftsim. */
#ifndef NATIVE_MEMORY_H
#define NATIVE_MEMORY_H

#include "tools/nodes/native/linux/descriptors.h"

/* Returns the start of `size` bytes of address space that are not in use. */
uintptr_t memory_reserve(size_t size);

/* Returns a hash of all that the program can have stored in its memory. */
uint64_t memory_hash(void);

/* Writes what the program has changed through maps to their files. If the node
 * is killed, all of that survives or none, because its order is unknown. */
void memory_write_back(void);

/* Updates a file's maps after `size` bytes of `data` were written at `offset`,
 * or just before the file position if that is -1. If `size` is 0, the file was
 * resized to `offset` bytes, and `data` is NULL. */
void memory_note_change(const struct description *file, long offset,
                        const void *data, size_t size);

/* Removes all of the program's memory, after it has written its maps back. */
void memory_unmap_all(void);

/* In a fork, replaces the program's writable shared maps by copies, so that its
 * stores do not reach the parent. Returns false if that fails. */
bool memory_unshare(void);

#endif
