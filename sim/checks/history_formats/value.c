#include "sim/checks/history_formats/value.h"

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
                     struct value_bytes item)
{
    if (item.size > 0 && item.at[0] == IDS_OTHER) {
        add_escaped(text, item.at + 1, item.size - 1, false);
    } else if (item.size > 0 && !format_is_jepsen(operations->format) &&
               is_plain(item.at, item.size)) {
        add_escaped(text, item.at, item.size, false);
    } else {
        value_add_quoted(text, item.at, item.size);
    }
}

static void add_whole(struct sim_text *text,
                      const struct operations *operations,
                      struct value_bytes value)
{
    if (!ids_is_list(value)) {
        add_item(text, operations, value);
        return;
    }
    for (const char *before = "["; value.size > 0; before = " ") {
        sim_text_put(text, before);
        add_item(text, operations, ids_take_item(&value));
    }
    sim_text_put(text, "]");
}

void value_add_bytes(struct sim_text *text, const struct operations *operations,
                     struct value_bytes value)
{
    struct sim_text whole = {0};
    sim_text_put(&whole, "");
    add_whole(&whole, operations, value);
    if (whole.size <= SHOWN_BYTES) {
        sim_text_put(text, whole.bytes);
    } else {
        size_t head = SHOWN_BYTES / 2;
        size_t tail = whole.size - SHOWN_BYTES / 2;
        while ((whole.bytes[head] & 0xc0) == 0x80) {
            head--; /* A character is not cut in half. */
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
    if (value == 0) {
        sim_text_put(text, "nothing");
        return;
    }
    value_add_bytes(text, operations, ids_bytes(&operations->ids, value));
}

void value_add_part(struct sim_text *text, const struct operations *operations,
                    uint64_t value)
{
    struct value_bytes rest = ids_bytes(&operations->ids, value);
    struct value_bytes first = ids_is_list(rest) ? ids_take_item(&rest) : rest;
    if (first.size > 0 && rest.size == 0) {
        value_add_bytes(text, operations, first);
    } else {
        value_add(text, operations, value);
    }
}
