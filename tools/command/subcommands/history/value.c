#include "tools/command/subcommands/history/value.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/utf8.h"

/* A longer value loses its middle. */
#define SHOWN_BYTES 64u

static bool is_plain(const uint8_t *bytes, uint32_t size)
{
    for (uint32_t i = 0; i < size; i++) {
        if (!isalnum(bytes[i]) &&
            (bytes[i] == 0 || strchr("-_.:+/", bytes[i]) == NULL)) {
            return false;
        }
    }
    return true;
}

/* Appends the bytes with escapes. One that is not UTF-8 is taken as Latin-1. */
static void add_escaped(struct sim_text *text, const uint8_t *bytes,
                        size_t size, bool is_in_quotes)
{
    for (size_t i = 0, n; i < size; i += n) {
        const char *at = (const char *)bytes + i;
        n = bytes[i] != 0 ? sim_utf8_character(at, size - i) : 0;
        if (n == 0 || bytes[i] < ' ' || bytes[i] == 0x7f) {
            sim_text_add(text, "\\u%04x", bytes[i]);
            n = 1;
        } else if (bytes[i] == 0xc2 && bytes[i + 1] < 0xa0) {
            sim_text_add(text, "\\u%04x", bytes[i + 1]);
        } else {
            char character[SIM_UTF8_MAX_SIZE + 1] = {0};
            memcpy(character, at, n);
            sim_text_put(
                text, is_in_quotes && (*at == '"' || *at == '\\') ? "\\" : "");
            sim_text_put(text, character);
        }
    }
}

void value_add_quoted(struct sim_text *text, const void *bytes, size_t size)
{
    sim_text_put(text, "\"");
    add_escaped(text, bytes, size, true);
    sim_text_put(text, "\"");
}

/* Appends any value except a list with items. */
static void add_item(struct sim_text *text, const struct operations *operations,
                     const uint8_t *bytes, uint32_t size)
{
    if (size > 0 && bytes[0] == NAMES_OTHER) {
        add_escaped(text, bytes + 1, size - 1, false);
    } else if (size > 0 && !format_is_jepsen(operations->format) &&
               is_plain(bytes, size)) {
        add_escaped(text, bytes, size, false);
    } else {
        value_add_quoted(text, bytes, size);
    }
}

static void add_whole(struct sim_text *text,
                      const struct operations *operations, const uint8_t *bytes,
                      uint32_t size)
{
    if (size == 0 || bytes[0] != NAMES_ITEM) {
        add_item(text, operations, bytes, size);
        return;
    }
    for (uint32_t begin = 1, end; begin <= size; begin = end + 1) {
        const uint8_t *next = memchr(bytes + begin, NAMES_ITEM, size - begin);
        end = next != NULL ? (uint32_t)(next - bytes) : size;
        sim_text_put(text, begin > 1 ? " " : "[");
        add_item(text, operations, bytes + begin, end - begin);
    }
    sim_text_put(text, "]");
}

void value_add_bytes(struct sim_text *text, const struct operations *operations,
                     const uint8_t *bytes, uint32_t size)
{
    struct sim_text whole = {0};
    sim_text_put(&whole, "");
    add_whole(&whole, operations, bytes, size);
    if (whole.size <= SHOWN_BYTES) {
        sim_text_put(text, whole.bytes);
    } else {
        size_t head = SHOWN_BYTES / 2;
        size_t tail = whole.size - SHOWN_BYTES / 2;
        while ((whole.bytes[head] & 0xc0) == 0x80) {
            head--; /* no half characters */
        }
        while ((whole.bytes[tail] & 0xc0) == 0x80) {
            tail++;
        }
        sim_text_add(text, "%.*s ... %s", (int)head, whole.bytes,
                     whole.bytes + tail);
    }
    free(whole.bytes);
}

void value_add(struct sim_text *text, const struct operations *operations,
               uint64_t value)
{
    uint32_t size;
    if (value == 0) {
        sim_text_put(text, "nothing");
        return;
    }
    const uint8_t *bytes =
        sim_intern_bytes(operations->names.table, value, &size);
    value_add_bytes(text, operations, bytes, size);
}

void value_add_part(struct sim_text *text, const struct operations *operations,
                    uint64_t value)
{
    uint32_t size = 0;
    const uint8_t *bytes =
        value != 0 ? sim_intern_bytes(operations->names.table, value, &size)
                   : NULL;
    if (size > 1 && bytes[0] == NAMES_ITEM &&
        memchr(bytes + 1, NAMES_ITEM, size - 1) == NULL) {
        value_add_bytes(text, operations, bytes + 1, size - 1);
    } else {
        value_add(text, operations, value);
    }
}
