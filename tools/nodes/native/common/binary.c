#include "tools/nodes/native/common/binary.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/nodes/native/linux/kit.h"

#define HEX_DIGITS "0123456789abcdefABCDEF"

/* An integer without a sign. */
struct number_form {
    const char *name;
    size_t size; /* Bytes of the number. */
    bool is_big_endian;
};

static const struct number_form *form_named(const char *name, size_t size)
{
    static const struct number_form all[] = {
        {"u8", 1, true},    {"be16", 2, true},  {"be32", 4, true},
        {"be64", 8, true},  {"le16", 2, false}, {"le32", 4, false},
        {"le64", 8, false},
    };
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        if (strlen(all[i].name) == size &&
            strncmp(all[i].name, name, size) == 0) {
            return &all[i];
        }
    }
    return NULL;
}

static size_t shift_of(const struct number_form *form, size_t byte)
{
    return 8 * (form->is_big_endian ? form->size - 1 - byte : byte);
}

/* --- requests ------------------------------------------------------------- */

bool binary_has_placeholder(const char *name, size_t size)
{
    return form_named(name, size) != NULL ||
           (size == strlen("bytes") && strncmp(name, "bytes", size) == 0);
}

static void add_bytes(const char *text, struct sim_text *result)
{
    if (text[strspn(text, HEX_DIGITS)] != '\0' || strlen(text) % 2 != 0) {
        kit_fail("{bytes:%s}: write two hexadecimal digits for each byte",
                 text);
    }
    for (; *text != '\0'; text += 2) {
        const char pair[] = {text[0], text[1], '\0'};
        *bytes_extend(result, 1) = (char)strtoul(pair, NULL, 16);
    }
}

void binary_add(const char *name, size_t size, const char *text,
                struct sim_text *result)
{
    const struct number_form *form = form_named(name, size);
    if (form == NULL) {
        add_bytes(text, result);
        return;
    }
    uint64_t most = UINT64_MAX >> (64 - 8 * form->size);
    errno = 0;
    uint64_t number = strtoull(text, NULL, 10);
    if (*text == '\0' || text[strspn(text, "0123456789")] != '\0' ||
        errno != 0 || number > most) {
        kit_fail("{%s:%s}: this is not a number from 0 to %llu", form->name,
                 text, (unsigned long long)most);
    }
    for (size_t i = 0; i < form->size; i++) {
        *bytes_extend(result, 1) = (char)(number >> shift_of(form, i));
    }
}

/* --- replies -------------------------------------------------------------- */

size_t binary_take_frame(const struct sim_server_frame *frame,
                         const char *bytes, size_t size, struct sim_text *text)
{
    const struct number_form *form =
        form_named(frame->length, strlen(frame->length));
    size_t from = frame->before;
    size_t end = from + form->size;
    uint64_t length = 0;
    if (size < end) {
        return 0;
    }
    for (size_t i = 0; i < form->size; i++) {
        length |= (uint64_t)(unsigned char)bytes[from + i] << shift_of(form, i);
    }
    int64_t stated = (int64_t)(sim_min(length, UINT32_MAX) +
                               (frame->counts_itself ? from : end)) +
                     frame->extra;
    uint64_t whole = stated > (int64_t)end ? (uint64_t)stated : end;
    for (size_t i = 0; whole <= size && i < whole; i++) {
        unsigned char byte = (unsigned char)bytes[i];
        if (i < from || i >= end) {
            bool is_plain = byte >= ' ' && byte <= '~' && byte != '%';
            sim_text_add(text, is_plain ? "%c" : "%%%02X", byte);
        }
    }
    return whole <= size ? whole : 0;
}
