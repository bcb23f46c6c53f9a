/* A growing list of strings, such as names or the words of a command line. */
#ifndef TOOLS_STRVEC_H
#define TOOLS_STRVEC_H

#include "sim/base/text.h"

/* A zeroed list is empty. */
struct strvec {
    const char **items; /* Owned strings and then NULL, as in an argv. */
    size_t count, capacity;
};

/* Appends one string, formatted as by printf(). */
void strvec_add(struct strvec *list, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Appends a string from malloc(), which then belongs to the list. */
void strvec_take(struct strvec *list, const char *string);

/* Appends copies of `words`, which NULL ends. */
void strvec_add_words(struct strvec *list, const char *const *words);

/* Appends copies of the strings of another list. */
void strvec_add_all(struct strvec *list, const struct strvec *other);

/* Appends the list's strings to `text`, in the form "A, B and C". */
void strvec_enumerate(struct sim_text *text, const struct strvec *list);

bool strvec_has(const struct strvec *list, const char *string);

/* Returns whether two lists have the same strings in the same order. */
bool strvec_equal(const struct strvec *a, const struct strvec *b);

/* Removes the string, if the list has it, and keeps the order of the others. */
void strvec_remove(struct strvec *list, const char *string);

/* Removes the strings that `other` does not have. */
void strvec_intersect(struct strvec *list, const struct strvec *other);

void strvec_sort(struct strvec *list); /* In the order of strcmp(). */

void strvec_free(struct strvec *list); /* Leaves the list empty. */

#endif
