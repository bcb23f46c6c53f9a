#include "tools/nodes/native/bytes.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"

char *bytes_extend(struct byte_buffer *bytes, size_t size)
{
    bytes->data =
        sim_grow(bytes->data, &bytes->capacity, bytes->size + size + 1, 1);
    bytes->size += size;
    bytes->data[bytes->size] = '\0';
    return bytes->data + bytes->size - size;
}

void bytes_add(struct byte_buffer *bytes, const void *data, size_t size)
{
    char *room = bytes_extend(bytes, size);
    if (size > 0) {
        memcpy(room, data, size);
    }
}

void bytes_put(struct byte_buffer *bytes, const char *text)
{
    bytes_add(bytes, text, strlen(text));
}

void bytes_format(struct byte_buffer *bytes, const char *format, ...)
{
    struct sim_text text = {0};
    va_list list;
    va_start(list, format);
    sim_text_add_list(&text, format, list);
    va_end(list);
    bytes_add(bytes, text.bytes, text.size);
    free(text.bytes);
}

void bytes_drop(struct byte_buffer *bytes, size_t size)
{
    if (size > 0) {
        bytes->size -= size;
        memmove(bytes->data, bytes->data + size, bytes->size + 1);
    }
}

bool bytes_add_file(struct byte_buffer *bytes, const char *path)
{
    char part[16384];
    FILE *file = fopen(path, "rb");
    if (file == NULL) {
        return false;
    }
    size_t size = 0;
    do {
        size = fread(part, 1, sizeof part, file);
        bytes_add(bytes, part, size);
    } while (size == sizeof part);
    bool good = ferror(file) == 0;
    fclose(file);
    return good;
}

void bytes_free(struct byte_buffer *bytes)
{
    free(bytes->data);
    *bytes = (struct byte_buffer){.data = NULL};
}
