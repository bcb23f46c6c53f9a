#include "tools/nodes/native/common/encodings.h"

#include <ctype.h>
#include <string.h>

const struct encoding *encoding_named(const char *name, size_t size)
{
    static const struct encoding all[] = {
        {"base64",
         "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/", 6,
         4},
        {"hex", "0123456789abcdef", 4, 1},
    };
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        if (strlen(all[i].name) == size &&
            strncmp(all[i].name, name, size) == 0) {
            return &all[i];
        }
    }
    return NULL;
}

void encoding_add(const struct encoding *encoding, struct sim_text *result,
                  const char *text, size_t size)
{
    const char *end = text + size;
    size_t begin = result->size;
    unsigned held = 0;
    unsigned n_held = 0;
    while (text < end || n_held > 0) {
        if (n_held < encoding->bits && text < end) {
            held = held << 8 | (unsigned char)*text++;
            n_held += 8;
        } else if (n_held < encoding->bits) {
            held <<= encoding->bits - n_held;
            n_held = encoding->bits;
        }
        n_held -= encoding->bits;
        bytes_add(result, &encoding->digits[held >> n_held], 1);
        held &= (1u << n_held) - 1;
    }
    while ((result->size - begin) % encoding->group != 0) {
        bytes_add(result, "=", 1);
    }
}

void encoding_add_decoded(const struct encoding *encoding,
                          struct sim_text *result, const char *text)
{
    unsigned held = 0;
    unsigned n_held = 0;
    bytes_add(result, " ", 1);
    for (; *text != '\0'; text++) {
        const char *digit = strchr(encoding->digits, *text);
        if (digit == NULL) { /* Hexadecimal digits may be capitals. */
            digit = strchr(encoding->digits, tolower((unsigned char)*text));
        }
        if (digit == NULL) {
            bytes_add(result, " ", 1);
            n_held = 0;
            continue;
        }
        held = held << encoding->bits | (unsigned)(digit - encoding->digits);
        n_held += encoding->bits;
        if (n_held >= 8) {
            n_held -= 8;
            char byte = (char)(held >> n_held);
            bytes_add(result, byte != '\0' ? &byte : " ", 1);
        }
    }
}

const char *command_find(const char *text, size_t *size)
{
    while ((text = strstr(text, COMMAND_BEGINNING)) != NULL) {
        text += strlen(COMMAND_BEGINNING);
        *size = strspn(text, "0123456789abcdef");
        if (*size > 0 && *size % 2 == 0 && text[*size] == COMMAND_END[0]) {
            return text;
        }
    }
    return NULL;
}
