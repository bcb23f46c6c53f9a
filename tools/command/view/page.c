#include "tools/command/view/page.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#include "sim/base/memory.h"

/* Where the data goes in the empty page. */
static const char placeholder[] = "@RUN@";

static size_t base64_size(size_t size)
{
    return (size + 2) / 3 * 4;
}

static void put_base64(const unsigned char *bytes, size_t size, char *text)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                 "abcdefghijklmnopqrstuvwxyz0123456789+/";
    for (size_t at = 0; at < size; at += 3) {
        size_t left = size - at;
        unsigned long three = (unsigned long)bytes[at] << 16;
        three |= left > 1 ? (unsigned long)bytes[at + 1] << 8 : 0;
        three |= left > 2 ? (unsigned long)bytes[at + 2] : 0;
        for (size_t i = 0; i < 4; i++) {
            *text++ = digits[three >> (18 - 6 * i) & 63];
        }
        if (left < 3) {
            memcpy(text - (3 - left), "==", 3 - left);
        }
    }
}

static unsigned char *pack(const char *json, size_t size, uLongf *packed_size)
{
    *packed_size = compressBound(size);
    unsigned char *packed = sim_calloc(*packed_size, 1);
    int error =
        compress((Bytef *)packed, packed_size, (const Bytef *)json, size);
    assert(error == Z_OK); /* there is room, and memory was not scarce above */
    return packed;
}

size_t page_size(const char *json, size_t size)
{
    uLongf packed_size;
    free(pack(json, size, &packed_size));
    return strlen(page_text) + base64_size(packed_size);
}

char *page_make(const char *json, size_t size, size_t *made_size)
{
    const char *found = strstr(page_text, placeholder);
    assert(found != NULL);
    size_t before = (size_t)(found - page_text);
    const char *rest = found + strlen(placeholder);

    uLongf packed_size;
    unsigned char *packed = pack(json, size, &packed_size);

    size_t after = before + base64_size(packed_size);
    *made_size = after + strlen(rest);
    char *page = sim_calloc(*made_size + 1, 1);
    memcpy(page, page_text, before);
    put_base64(packed, packed_size, page + before);
    memcpy(page + after, rest, strlen(rest) + 1);
    free(packed);
    return page;
}
