#include "tools/command/cli/arguments.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"

void arguments_add(struct arguments *arguments, const char *format, ...)
{
    struct sim_text word = {0};
    va_list list;
    va_start(list, format);
    sim_text_add_list(&word, format, list);
    va_end(list);
    arguments->argv = sim_grow(arguments->argv, &arguments->capacity,
                               arguments->count + 2, sizeof(char *));
    arguments->argv[arguments->count++] = word.bytes;
    arguments->argv[arguments->count] = NULL;
}

void arguments_add_all(struct arguments *arguments,
                       const struct arguments *other)
{
    for (size_t i = 0; i < other->count; i++) {
        arguments_add(arguments, "%s", other->argv[i]);
    }
}

bool arguments_have(const struct arguments *arguments, const char *word)
{
    size_t i = 0;
    while (i < arguments->count && strcmp(arguments->argv[i], word) != 0) {
        i++;
    }
    return i < arguments->count;
}

bool arguments_equal(const struct arguments *a, const struct arguments *b)
{
    bool is_equal = a->count == b->count;
    for (size_t i = 0; is_equal && i < a->count; i++) {
        is_equal = strcmp(a->argv[i], b->argv[i]) == 0;
    }
    return is_equal;
}

void arguments_free(struct arguments *arguments)
{
    for (size_t i = 0; i < arguments->count; i++) {
        free((char *)arguments->argv[i]);
    }
    free((void *)arguments->argv);
    *arguments = (struct arguments){0};
}
