#include "tools/command/cli/screenful.h"

/* Returns the rows of the first line, and moves `*text` past that line. */
static unsigned take_line(const char **text, unsigned width)
{
    unsigned columns = 0;
    const char *at = *text;
    for (; *at != '\0' && *at != '\n'; at++) {
        columns += ((unsigned char)*at & 0xc0u) != 0x80u ? 1 : 0;
    }
    *text = *at == '\n' ? at + 1 : at;
    return columns == 0 ? 1 : (columns + width - 1) / width;
}

unsigned screenful_rows(const char *text, unsigned width)
{
    unsigned rows = 0;
    while (*text != '\0') {
        rows += take_line(&text, width);
    }
    return rows;
}

size_t screenful_prefix(const char *text, unsigned width, unsigned max_rows)
{
    size_t size = 0;
    unsigned rows = 0;
    for (const char *at = text; *at != '\0'; size = (size_t)(at - text)) {
        rows += take_line(&at, width);
        if (rows > max_rows) {
            break;
        }
    }
    return size;
}
