/* Support for servers with a binary client protocol ("raw" in the settings):
 * numbers and bytes in request templates, and replies framed by a length. */
#ifndef NATIVE_BINARY_H
#define NATIVE_BINARY_H

#include "tools/nodes/native/common/settings.h"

/* Returns whether `name`, of `size` bytes, is a placeholder such as be32. */
bool binary_has_placeholder(const char *name, size_t size);

/* Appends `text` (a decimal number, or hex for "bytes") to `result`, encoded as
 * the placeholder `name` says. Ends the run if it cannot. */
void binary_add(const char *name, size_t size, const char *text,
                struct sim_text *result);

/* If `bytes` begin with a whole reply, delimited as `frame` says, adds it to
 * `text` and returns its size. Otherwise returns 0. The text omits the length
 * field, and has "%XX" for '%' and for each byte that is not printable. */
size_t binary_take_frame(const struct sim_server_frame *frame,
                         const char *bytes, size_t size, struct sim_text *text);

#endif
