#include "tools/command/cli/seeds.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "tools/command/cli/options.h"

/* No number is longer. */
#define MAX_DIGITS 64u

bool seeds_parse(const char *option, const char *text, struct seeds *seeds)
{
    char first[MAX_DIGITS];
    const char *dots = strstr(text, "..");
    if (dots == NULL || dots - text >= (ptrdiff_t)sizeof first) {
        dots = text;
    }
    snprintf(first, sizeof first, "%.*s", (int)(dots - text), text);
    if (dots == text && options_number(text, &seeds->last)) {
        return options_refuse(
            option, text, "write 1..%s for so many seeds, or %s..%s for one",
            text, text, text);
    }
    if (dots == text || !options_number(first, &seeds->first) ||
        !options_number(dots + 2, &seeds->last)) {
        return options_refuse(option, text,
                              "expected A..B, such as 1..1000: two numbers "
                              "from 0 to %" PRIu64
                              ", decimal or 0x hexadecimal",
                              UINT64_MAX);
    }
    return seeds->first <= seeds->last ||
           options_refuse(option, text,
                          "the first seed is above the last; write %s..%s",
                          dots + 2, first);
}
