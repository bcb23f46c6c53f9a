/* The encodings in which a request or a reply can hold a text. */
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

/* Adds what each run of digits in the text stands for, after a space. */
void encoding_add_decoded(const struct encoding *encoding,
                          struct sim_text *result, const char *text);

/* The server gets each command or value as a word like "cmd00ffx", so that it
 * can be found in any text. */
#define COMMAND_BEGINNING "cmd"
#define COMMAND_END "x"

/* Returns the digits of a text's first command and their count, or NULL. */
const char *command_find(const char *text, size_t *size);

#endif
