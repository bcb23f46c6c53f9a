/* Encodings such as hex and base64, for a server's requests and replies. */
#ifndef NATIVE_ENCODINGS_H
#define NATIVE_ENCODINGS_H

#include "tools/nodes/native/linux/bytes.h"

struct encoding {
    const char *name;
    const char *digits;
    unsigned bits; /* Bits per digit. */
    /* '=' fills the text up to a multiple of this many digits. */
    size_t group;
};

/* Returns the encoding with the `name` of this `size`, or NULL. */
const struct encoding *encoding_named(const char *name, size_t size);

void encoding_add(const struct encoding *encoding, struct sim_text *result,
                  const char *text, size_t size);

/* Decodes each run of digits in `text`, and appends it after a space. */
void encoding_add_decoded(const struct encoding *encoding,
                          struct sim_text *result, const char *text);

/* The server gets each Raft command or value as a word like "cmd00ffx", so that
 * it can be found in any text. */
#define COMMAND_BEGINNING "cmd"
#define COMMAND_END "x"

/* Returns the hex digits of the first such word, or NULL, and sets `size`. */
const char *command_find(const char *text, size_t *size);

#endif
