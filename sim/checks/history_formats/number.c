#include "sim/checks/history_formats/number.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* More zeros than these are written as an exponent. */
#define MAX_ZEROS 30

/* A word with a longer exponent is not taken for a number. */
#define EXPONENT_DIGITS 9

struct number {
    bool is_negative;
    bool is_integer; /* written without point and exponent */
    char suffix;     /* 'N', 'M' or 0 */
    const char *whole, *whole_end, *fraction, *fraction_end;
    int64_t exponent;
};

static const char *digits_end(const char *at, const char *end)
{
    while (at < end && *at >= '0' && *at <= '9') {
        at++;
    }
    return at;
}

static const char *skip_sign(const char *at, const char *end, bool *is_negative)
{
    *is_negative = at < end && *at == '-';
    return at < end && (*at == '-' || *at == '+') ? at + 1 : at;
}

/* Returns where the exponent after an 'e' ends, or NULL if there is none. */
static const char *read_exponent(const char *at, const char *end,
                                 int64_t *exponent)
{
    bool is_negative;
    at = skip_sign(at, end, &is_negative);
    end = digits_end(at, end);
    if (end == at || end - at > EXPONENT_DIGITS) {
        return NULL;
    }
    for (; at < end; at++) {
        *exponent = *exponent * 10 + (is_negative ? '0' - *at : *at - '0');
    }
    return end;
}

static bool read_number(const char *at, const char *end, struct number *number)
{
    number->whole = skip_sign(at, end, &number->is_negative);
    at = number->whole_end = digits_end(number->whole, end);
    if (at == number->whole ||
        (*number->whole == '0' && at - number->whole > 1)) {
        return false;
    }
    number->fraction = at < end && *at == '.' ? at + 1 : at;
    at = number->fraction_end = digits_end(number->fraction, end);
    if (at < end && (*at == 'e' || *at == 'E')) {
        at = read_exponent(at + 1, end, &number->exponent);
    }
    if (at == NULL) {
        return false;
    }
    number->is_integer = at == number->whole_end;
    if (at < end && (*at == 'M' || (*at == 'N' && number->is_integer))) {
        number->suffix = *at++;
    }
    return at == end;
}

/* Writes the digits without zeros at either end, and returns how many. The
 * exponent becomes that of the last of them. */
static size_t put_digits(struct number *number, char *to)
{
    size_t n = 0;
    for (const char *at = number->whole; at < number->fraction_end; at++) {
        if (*at != '.' && (n > 0 || *at != '0')) {
            to[n++] = *at;
        }
    }
    number->exponent -= number->fraction_end - number->fraction;
    for (; n > 0 && to[n - 1] == '0'; n--) {
        number->exponent++;
    }
    return n;
}

/* Moves the point into `n` digits, or appends an exponent. Returns the size. */
static size_t insert_point(char *to, size_t n, int64_t exponent, bool is_exact)
{
    int64_t n_whole = (int64_t)n + exponent;
    if (exponent >= 0 && (exponent <= MAX_ZEROS || is_exact)) {
        memset(to + n, '0', (size_t)exponent);
        return (size_t)n_whole;
    }
    if (exponent >= 0 || n_whole < -MAX_ZEROS) {
        return n + (size_t)snprintf(to + n, NUMBER_MORE_BYTES / 2, "e%" PRId64,
                                    exponent);
    }
    if (n_whole <= 0) {
        size_t n_zeros = (size_t)(1 - n_whole);
        memmove(to + n_zeros, to, n);
        memset(to, '0', n_zeros);
        n += n_zeros;
        n_whole = 1;
    }
    memmove(to + n_whole + 1, to + n_whole, n - (size_t)n_whole);
    to[n_whole] = '.';
    return n + 1;
}

size_t number_canonical(const struct data_value *word, bool is_json, char *to)
{
    struct number number = {0};
    if (word->kind != DATA_WORD ||
        !read_number(word->begin, word->end, &number) ||
        (is_json && number.suffix != 0)) {
        return 0;
    }
    bool is_integer = !is_json && number.is_integer && number.suffix != 'M';
    size_t size = number.is_negative ? 1 : 0;
    size_t n = put_digits(&number, to + size);
    if (n == 0) {
        number.exponent = 0;
        to[0] = '0';
        size = 1;
    } else {
        if (number.is_negative) {
            to[0] = '-';
        }
        size += insert_point(to + size, n, number.exponent, is_integer);
    }
    if (number.suffix == 'M') {
        to[size++] = 'M';
    } else if (!is_json && !is_integer && number.exponent >= 0 &&
               number.exponent <= MAX_ZEROS) {
        to[size++] = '.';
        to[size++] = '0';
    }
    return size;
}
