#include "tools/nodes/native/linux/bytes.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

char *bytes_extend(struct sim_text *text, size_t size)
{
    text->bytes =
        sim_grow(text->bytes, &text->capacity, text->size + size + 1, 1);
    text->size += size;
    text->bytes[text->size] = '\0';
    return text->bytes + text->size - size;
}

void bytes_add(struct sim_text *text, const void *data, size_t size)
{
    char *room = bytes_extend(text, size);
    if (size > 0) {
        memcpy(room, data, size);
    }
}

void bytes_drop(struct sim_text *text, size_t size)
{
    if (size > 0) {
        text->size -= size;
        memmove(text->bytes, text->bytes + size, text->size + 1);
    }
}

void bytes_free(struct sim_text *text)
{
    free(text->bytes);
    *text = (struct sim_text){.bytes = NULL};
}
