/* Support for servers with a binary client protocol ("raw" in the settings):
 * replies framed by a length, and placeholders {NAME:TEXT} in request
 * templates. The template "{be16:258}{bytes:ff}k" gives 01 02 ff 6b. NAME is:
 *   u8                an unsigned number in one byte
 *   be16, be32, be64  the same in that many bits, big-endian
 *   le16, le32, le64  the same, little-endian
 *   bytes             raw bytes, each written as two hexadecimal digits */
#ifndef NATIVE_BINARY_H
#define NATIVE_BINARY_H

#include "tools/nodes/native/common/settings.h"

/* Returns whether `name`, of `size` bytes, is one of the NAMEs above. */
bool binary_has_placeholder(const char *name, size_t size);

/* Appends `text` (a decimal number, or hex for "bytes") to `result`, encoded as
 * the NAME in the `size` bytes of `name` says. Ends the run if it cannot. */
void binary_add(const char *name, size_t size, const char *text,
                struct sim_text *result);

/* If `bytes` begin with a whole reply, delimited as `frame` says, adds it to
 * `text` and returns its size. Otherwise returns 0. The text omits the length
 * field, and has "%XX" for '%' and for each byte that is not printable. */
size_t binary_take_frame(const struct sim_server_frame *frame,
                         const char *bytes, size_t size, struct sim_text *text);

#endif
