/* Encodings such as hex and base64, for a server's requests and replies. */
#ifndef NATIVE_ENCODINGS_H
#define NATIVE_ENCODINGS_H

#include "tools/nodes/native/linux/bytes.h"

struct encoding {
    const char *name;   /* "base64" or "hex". */
    const char *digits; /* The alphabet, in the order of the digits' values. */
    unsigned bits;      /* Bits per digit. */
    size_t group; /* '=' pads the text to a multiple of this many digits. */
};

/* Returns the encoding whose name is these `size` bytes, or NULL. */
const struct encoding *encoding_named(const char *name, size_t size);

/* Encodes `size` bytes of `text`, and appends the digits to `result`. */
void encoding_add(const struct encoding *encoding, struct sim_text *result,
                  const char *text, size_t size);

/* Decodes each run of digits in `text`, and appends a space and its bytes. */
void encoding_add_decoded(const struct encoding *encoding,
                          struct sim_text *result, const char *text);

/* The server gets each Raft command or value as a word like "cmd00ffx", so that
 * it can be found in any text. */
#define COMMAND_BEGINNING "cmd"
#define COMMAND_END "x"

/* Returns the first such word's hex digits, `*size` of them, or NULL. */
const char *command_find(const char *text, size_t *size);

#endif
