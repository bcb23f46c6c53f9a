#include "tools/command/cli/strvec.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

void strvec_add(struct strvec *list, const char *format, ...)
{
    struct sim_text string = {0};
    va_list values;
    va_start(values, format);
    sim_text_add_list(&string, format, values);
    va_end(values);
    strvec_take(list, string.bytes);
}

void strvec_take(struct strvec *list, const char *string)
{
    list->items =
        sim_grow(list->items, &list->capacity, list->count + 2, sizeof(char *));
    list->items[list->count++] = string;
    list->items[list->count] = NULL;
}

void strvec_add_words(struct strvec *list, const char *const *words)
{
    for (; *words != NULL; words++) {
        strvec_add(list, "%s", *words);
    }
}

void strvec_add_all(struct strvec *list, const struct strvec *other)
{
    for (size_t i = 0; i < other->count; i++) {
        strvec_add(list, "%s", other->items[i]);
    }
}

void strvec_enumerate(struct sim_text *text, const struct strvec *list)
{
    for (size_t i = 0; i < list->count; i++) {
        const char *gap = i + 1 < list->count ? ", " : " and ";
        sim_text_add(text, "%s%s", i > 0 ? gap : "", list->items[i]);
    }
}

bool strvec_has(const struct strvec *list, const char *string)
{
    size_t i = 0;
    while (i < list->count && strcmp(list->items[i], string) != 0) {
        i++;
    }
    return i < list->count;
}

void strvec_remove(struct strvec *list, const char *string)
{
    struct strvec rest = {0};
    for (size_t i = 0; i < list->count; i++) {
        if (strcmp(list->items[i], string) != 0) {
            strvec_add(&rest, "%s", list->items[i]);
        }
    }
    strvec_free(list);
    *list = rest;
}

void strvec_intersect(struct strvec *list, const struct strvec *other)
{
    struct strvec rest = {0};
    for (size_t i = 0; i < list->count; i++) {
        if (strvec_has(other, list->items[i])) {
            strvec_add(&rest, "%s", list->items[i]);
        }
    }
    strvec_free(list);
    *list = rest;
}

bool strvec_equal(const struct strvec *a, const struct strvec *b)
{
    bool is_equal = a->count == b->count;
    for (size_t i = 0; is_equal && i < a->count; i++) {
        is_equal = strcmp(a->items[i], b->items[i]) == 0;
    }
    return is_equal;
}

static int compare_strings(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

void strvec_sort(struct strvec *list)
{
    sim_sort(list->items, list->count, sizeof(char *), compare_strings);
}

void strvec_free(struct strvec *list)
{
    for (size_t i = 0; i < list->count; i++) {
        free((char *)list->items[i]);
    }
    free((void *)list->items);
    *list = (struct strvec){0};
}
