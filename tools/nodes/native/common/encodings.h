/* The encodings in which a request or a reply can hold a text. */
#ifndef NATIVE_ENCODINGS_H
#define NATIVE_ENCODINGS_H

#include "tools/nodes/native/linux/bytes.h"

struct encoding {
    const char *name;
    const char *digits;
    unsigned bits; /* Each digit holds so many. */
    /* '=' fills the text up to a multiple of this many digits. */
    size_t group;
};

/* Returns the encoding whose name has these `size` letters, or NULL. */
const struct encoding *encoding_named(const char *name, size_t size);

void encoding_add(const struct encoding *encoding, struct sim_text *result,
                  const char *text, size_t size);

/* Adds what each run of digits in the text stands for, after a space. */
void encoding_add_decoded(const struct encoding *encoding,
                          struct sim_text *result, const char *text);

/* A command or value of raftsim's travels as a word: these around its
 * hexadecimal digits. */
#define COMMAND_BEGINNING "cmd"
#define COMMAND_END "x"

/* Returns the digits of the first command in a text, or NULL. */
const char *command_find(const char *text, size_t *size);

#endif
