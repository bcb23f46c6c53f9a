#include "tools/command/cli/text_file.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/json.h"
#include "sim/base/numbers.h"
#include "sim/base/utf8.h"

/* A stream, whose size is not known, gets this much room at first. */
#define FIRST_ROOM ((size_t)4096)

static char *give_up(char *text, int error)
{
    free(text);
    errno = error;
    return NULL;
}

/* A regular file that is too large is refused before it takes any memory. */
static char *read_all(FILE *stream, uint64_t max_bytes,
                      text_file_may_go_on *may_go_on, size_t *size)
{
    struct stat file;
    uint64_t room = FIRST_ROOM;
    char *text = NULL;
    if (fstat(fileno(stream), &file) == 0 && S_ISREG(file.st_mode)) {
        room = (uint64_t)file.st_size + 1;
        max_bytes = may_go_on != NULL ? SIM_JSON_MAX_BYTES : max_bytes;
    }
    for (*size = 0; room - 1 <= max_bytes;) {
        char *larger = realloc(text, (size_t)room);
        if (larger == NULL) {
            return give_up(text, ENOMEM);
        }
        text = larger;
        *size += fread(text + *size, 1, (size_t)room - *size, stream);
        if (ferror(stream) != 0) {
            return give_up(text, errno);
        }
        if (*size < room) {
            text[*size] = '\0';
            return text;
        }
        if (room > max_bytes && may_go_on != NULL && may_go_on(text, *size)) {
            max_bytes = SIM_JSON_MAX_BYTES;
        }
        /* The last room is one byte more than the limit. */
        room = room <= max_bytes ? sim_min(2 * room, max_bytes + 1) : 2 * room;
    }
    return give_up(text, EFBIG);
}

/* --- UTF-16, as Windows PowerShell writes it with '>' --------------------- */

/* Returns the position of the high byte in each pair, 0 or 1, or -1 if the text
 * is not UTF-16. Without a byte order mark, it has to begin with ASCII. */
static int utf16_high_byte(const unsigned char *text, size_t size)
{
    if (size < 2) {
        return -1;
    }
    if ((text[0] == 0xff && text[1] == 0xfe) ||
        (text[0] != 0 && text[0] < 0x80 && text[1] == 0)) {
        return 1;
    }
    return (text[0] == 0xfe && text[1] == 0xff) ||
                   (text[0] == 0 && text[1] != 0 && text[1] < 0x80)
               ? 0
               : -1;
}

/* Takes over the text, and returns it as UTF-8. Other text is unchanged. */
static char *from_utf16(char *text, size_t *size)
{
    const unsigned char *bytes = (const unsigned char *)text;
    int high = utf16_high_byte(bytes, *size);
    if (high < 0) {
        return text;
    }
    /* NOLINTNEXTLINE(clang-analyzer-optin.taint.*): read_all() has a limit. */
    char *converted = calloc(*size / 2 * 3 + 1, 1);
    if (converted == NULL) {
        return give_up(text, ENOMEM);
    }
    size_t end = 0;
    uint32_t before = 0; /* It keeps the first half of a surrogate pair. */
    for (size_t i = 0; i + 1 < *size; i += 2) {
        uint32_t code = (uint32_t)bytes[i + (size_t)high] << 8 |
                        bytes[i + 1 - (size_t)high];
        if (before != 0 && code >= 0xdc00 && code <= 0xdfff) {
            end -= 3;
            code = 0x10000 + ((before - 0xd800) << 10) + (code - 0xdc00);
        }
        before = code >= 0xd800 && code <= 0xdbff ? code : 0;
        end += sim_utf8_put(converted + end, code);
    }
    free(text);
    *size = end;
    return end > SIM_JSON_MAX_BYTES ? give_up(converted, EFBIG) : converted;
}

char *text_file_read(const char *path, size_t *size)
{
    return text_file_read_at_most(path, SIM_JSON_MAX_BYTES, NULL, size);
}

char *text_file_read_at_most(const char *path, size_t max_bytes,
                             text_file_may_go_on *may_go_on, size_t *size)
{
    FILE *stream = strcmp(path, "-") == 0 ? stdin : fopen(path, "rb");
    if (stream == NULL) {
        return NULL;
    }
    char *text = read_all(stream, max_bytes, may_go_on, size);
    int error = errno;
    if (stream != stdin) {
        fclose(stream);
    }
    errno = error;
    return text != NULL ? from_utf16(text, size) : NULL;
}
