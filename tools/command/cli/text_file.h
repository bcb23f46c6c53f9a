/* Reads a file that a user gives to raftsim. The command and its adapter for
 * server binaries share it, so all files have the same encodings and limit. */
#ifndef TOOLS_TEXT_FILE_H
#define TOOLS_TEXT_FILE_H

#include <stdbool.h>
#include <stddef.h>

/* Returns the `*size` bytes of the file ("-" is standard input) and a zero, to
 * be freed. UTF-16 is converted to UTF-8. Returns NULL and sets errno if that
 * fails: EFBIG if there are more than SIM_JSON_MAX_BYTES, and ENOMEM if they do
 * not fit into memory. */
char *text_file_read(const char *path, size_t *size);

/* Returns whether a stream that begins with these bytes may be longer. */
typedef bool text_file_may_go_on(const char *head, size_t size);

/* Does the same with a lower limit, and reads at most one byte beyond it. If
 * `may_go_on` is not NULL, the lower limit only holds for a pipe or a device
 * for which it returns false. */
char *text_file_read_at_most(const char *path, size_t max_bytes,
                             text_file_may_go_on *may_go_on, size_t *size);

#endif
