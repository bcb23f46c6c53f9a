/* Finds a word in the texts of the help. */
#ifndef TOOLS_HELP_MENTIONS_H
#define TOOLS_HELP_MENTIONS_H

#include <ctype.h>
#include <stdbool.h>
#include <string.h>
#include <strings.h>

/* Returns whether a word of `text`, which may be NULL, begins with `word`.
 * Capital letters count as small ones. */
static inline bool help_mentions(const char *text, const char *word)
{
    size_t size = strlen(word);
    for (const char *at = text; size > 0 && at != NULL && *at != '\0'; at++) {
        if ((at == text || !isalnum((unsigned char)at[-1])) &&
            strncasecmp(at, word, size) == 0) {
            return true;
        }
    }
    return false;
}

#endif
