#include "tools/nodes/native/client/patterns.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"

bool matches_any(const struct sim_server_strings *patterns, const char *text)
{
    uint32_t i = 0;
    while (i < patterns->n_items && fnmatch(patterns->items[i], text, 0) != 0) {
        i++;
    }
    return i < patterns->n_items;
}

char *pattern_capture(const char *pattern, const char *marker,
                      const char *alphabet, const char *text)
{
    const char *at = strstr(pattern, marker);
    if (at == NULL) {
        return fnmatch(pattern, text, 0) == 0 ? sim_strdup("") : NULL;
    }
    char *before = sim_format("%.*s", (int)(at - pattern), pattern);
    char *head = sim_strdup(text);
    char *found = NULL;
    for (size_t i = 0; text[i] != '\0'; i++) {
        size_t size = strspn(text + i, alphabet);
        head[i] = '\0';
        bool fits = size > 0 &&
                    fnmatch(at + strlen(marker), text + i + size, 0) == 0 &&
                    fnmatch(before, head, 0) == 0;
        head[i] = text[i];
        if (fits) {
            free(found);
            found = sim_format("%.*s", (int)size, text + i);
            i += size - 1;
        }
    }
    free(head);
    free(before);
    return found;
}
