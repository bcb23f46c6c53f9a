/* Collects the words of a command line that is being built. */
#ifndef TOOLS_ARGUMENTS_H
#define TOOLS_ARGUMENTS_H

#include <stdbool.h>
#include <stddef.h>

/* A zeroed list is empty. It owns the words, and NULL follows the last. */
struct arguments {
    const char **argv;
    size_t count, capacity;
};

/* Appends one word, formatted as by printf(). */
void arguments_add(struct arguments *arguments, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Appends copies of the words of another list. */
void arguments_add_all(struct arguments *arguments,
                       const struct arguments *other);

bool arguments_have(const struct arguments *arguments, const char *word);

/* Returns whether two lists have the same words in the same order. */
bool arguments_equal(const struct arguments *a, const struct arguments *b);

void arguments_free(struct arguments *arguments);

#endif
