/* Compares a phrase that a function has returned. Criterion's own macros would
 * keep a pointer into it after it has ceased to exist. */
#ifndef TESTS_SUPPORT_PHRASES_H
#define TESTS_SUPPORT_PHRASES_H

#include <criterion/criterion.h>

#define expect_phrase(phrase, expected)                                        \
    do {                                                                       \
        auto kept = (phrase);                                                  \
        cr_expect_str_eq(kept.text, expected);                                 \
    } while (false)

#endif
