/* Text for people: one builder, and the forms in which times are written. */
#ifndef SIM_TEXT_H
#define SIM_TEXT_H

#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* All zero: an empty text that grows. Its `bytes` are NULL until something is
 * added; then they end with a zero, and are the owner's to free(). */
struct sim_text {
    char *bytes;
    size_t size, capacity;
    bool is_fixed; /* see sim_text_in() */
};

/* An empty text in the caller's buffer of at least 4 bytes. A text that does
 * not fit is cut between two characters, and ends with "...". */
struct sim_text sim_text_in(char *buffer, size_t capacity);

/* Appends a string as it is. */
void sim_text_put(struct sim_text *text, const char *string);

/* Appends what printf() would print. */
void sim_text_add(struct sim_text *text, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void sim_text_add_list(struct sim_text *text, const char *format, va_list list)
    __attribute__((format(printf, 2, 0)));

/* What printf() would print, of any length; to be freed. */
char *sim_format(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Returned by value, so that `sim_seconds(us).text` can be an argument. It
 * lives until the end of the statement. */
struct sim_words {
    char text[96];
};

/* What printf() would print; cut as by sim_text_in(). */
struct sim_words sim_words(const char *format, ...)
    __attribute__((format(printf, 1, 2)));

/* "1 step", "2 steps" */
struct sim_words sim_count(uint64_t count, const char *noun);

/* The same for a number with its unit. */
struct sim_figure {
    char text[32];
};

/* "1.204311 s" */
struct sim_figure sim_seconds(uint64_t us);

/* "1.2 s": cut after 1 to 6 decimals. */
struct sim_figure sim_seconds_cut(uint64_t us, unsigned decimals);

/* "1.5s", "250ms", "12us": exact, and as a scenario would write it. */
struct sim_figure sim_duration(uint64_t us);

#endif
