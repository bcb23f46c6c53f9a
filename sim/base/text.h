/* A string builder, and formatting of counts, times and shares for messages. */
#ifndef SIM_TEXT_H
#define SIM_TEXT_H

#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A zeroed struct is an empty text that grows. Its `bytes` are NULL until
 * something is added; then they end with a NUL, and the owner frees them. */
struct sim_text {
    char *bytes;
    size_t size, capacity; /* Bytes used, without the NUL, and allocated. */
    bool is_fixed;         /* The buffer is the caller's, and cannot grow. */
};

/* Returns an empty text in the caller's buffer of at least 4 bytes. A text that
 * does not fit is cut between two characters, and ends with "...". */
struct sim_text sim_text_in(char *buffer, size_t capacity);

/* Appends a string as it is. */
void sim_text_put(struct sim_text *text, const char *string);

/* Append what printf() or vprintf() would print. */
void sim_text_add(struct sim_text *text, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void sim_text_add_list(struct sim_text *text, const char *format, va_list list)
    __attribute__((format(printf, 2, 0)));

/* Returns what printf() would print, of any length. The caller frees it. */
char *sim_format(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* A short text is returned by value, so that `sim_count(...).text` can be
 * an argument. It lives until the end of the statement. */
struct sim_phrase {
    char text[96];
};

/* Returns what printf() would print, cut as by sim_text_in(). */
struct sim_phrase sim_phrase(const char *format, ...)
    __attribute__((format(printf, 1, 2)));

/* Returns "1 node" or "2 nodes" for the `noun` "node". */
struct sim_phrase sim_count(uint64_t count, const char *noun);

/* Returns what comes before the item at `index` in "a, b or c". */
const char *sim_or_separator(size_t index, size_t count);

/* A number with its unit is returned by value, like struct sim_phrase. */
struct sim_quantity {
    char text[32];
};

/* Returns "1.204311 s". It is for the trace, and for operations whose order
 * can depend on a microsecond. Other sentences use sim_time() and sim_span().
 */
struct sim_quantity sim_seconds(uint64_t us);

/* Returns "1.2 s", cut after 1 to 6 decimals. */
struct sim_quantity sim_seconds_cut(uint64_t us, unsigned decimals);

/* Returns "1.5s", "250ms" or "12us": exact, and as a scenario writes it. */
struct sim_quantity sim_duration(uint64_t us);

/* A screen shows an instant with this many decimals, unless it needs more. */
#define SIM_USUAL_DECIMALS 3u
#define SIM_EXACT_DECIMALS 6u

/* Returns an instant for a screen: "2.160 s", rounded to 1 to 6 decimals. */
struct sim_quantity sim_instant(uint64_t us, unsigned decimals);

/* Returns sim_instant() with the usual decimals. */
struct sim_quantity sim_time(uint64_t us);

/* Returns a length of time for a screen, exactly: "1.5 s" or "0.25 ms". */
struct sim_quantity sim_span(uint64_t us);

/* Returns sim_span() in whole milliseconds. It keeps all digits if rounding
 * would give 0, or change how the time compares with `limit_us`. */
struct sim_quantity sim_span_beside(uint64_t us, uint64_t limit_us);

/* Returns 1234567 as "1,234,567". */
struct sim_quantity sim_with_commas(uint64_t number);

/* Returns "0.05%" for 500 parts per million: exact, in few digits. */
struct sim_quantity sim_percent(uint32_t ppm);

#endif
