#define _POSIX_C_SOURCE 200809L

#include "tools/command/cli/input.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "tools/command/cli/file_kind.h"
#include "tools/command/cli/shipped.h"

const char *input_name(const char *path)
{
    return strcmp(path, "-") == 0 ? "standard input" : path;
}

/* Returns the stream's bytes, to be freed, or NULL with errno set. */
static char *read_all(FILE *stream, size_t most, size_t *size)
{
    char *text = NULL;
    size_t capacity = 0;
    size_t got;
    *size = 0;
    errno = 0;
    do {
        text = sim_grow(text, &capacity, *size + 4096, 1);
        got = fread(text + *size, 1, capacity - *size, stream);
        *size += got;
        if (*size > most) {
            errno = EFBIG;
            break;
        }
    } while (got > 0);
    if (ferror(stream) != 0 || *size > most) {
        free(text);
        return NULL;
    }
    text[*size] = '\0'; /* The last read left room for this. */
    return text;
}

static char *read_file(const char *path, size_t most, size_t *size)
{
    if (strcmp(path, "-") == 0) {
        return read_all(stdin, most, size);
    }
    FILE *stream = fopen(path, "rb");
    if (stream == NULL) {
        return NULL;
    }
    char *text = read_all(stream, most, size);
    int error = errno;
    fclose(stream);
    errno = error;
    return text;
}

static void print_problem(FILE *out, const char *name,
                          const struct sim_scenario_problem *problem)
{
    fprintf(out, "%s:%u:%u: ", name, (unsigned)problem->line,
            (unsigned)problem->column);
    if (problem->pointer[0] != '\0') {
        fprintf(out, "%s: ", problem->pointer);
    }
    fprintf(out, "%s\n", problem->message);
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
    char *converted = sim_calloc(*size / 2 * 3 + 1, 1);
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
    return converted;
}

char *input_read_any(const char *path, size_t most, const char *what,
                     size_t *size)
{
    const char *name = input_name(path);
    char *text = read_file(path, most, size);
    int error = errno;
    if (text == NULL && errno == EFBIG) {
        fprintf(stderr,
                "raftsim: %s: larger than %zu MiB, the limit for a %s\n", name,
                most >> 20, what);
    } else if (text == NULL) {
        fprintf(stderr, "raftsim: %s: %s\n", name, strerror(errno));
    }
    errno = error;
    return text == NULL ? NULL : from_utf16(text, size);
}

void input_print_problems(const char *path,
                          const struct sim_scenario_problems *problems,
                          FILE *out)
{
    for (uint32_t i = 0; i < problems->count; i++) {
        print_problem(out, input_name(path), &problems->items[i]);
    }
}

char *input_read(const char *path, size_t *size)
{
    char *text = input_read_any(path, SIM_JSON_MAX_BYTES, "scenario", size);
    if (text == NULL && errno == ENOENT) {
        shipped_suggest(path);
        errno = ENOENT;
    }
    return text;
}

struct sim_scenario *input_try(const char *text, size_t size,
                               const uint64_t *seed,
                               struct sim_scenario_problems *problems)
{
    struct sim_scenario *scenario =
        sim_scenario_parse(text, size, seed, problems);
    enum file_kind kind =
        scenario == NULL ? file_kind_of(text, size) : FILE_OTHER;
    if (kind != FILE_OTHER && kind != FILE_SHRUNK) {
        sim_scenario_problems_free(problems);
        problems->items = sim_calloc(1, sizeof *problems->items);
        problems->count = 1;
        problems->items[0] = (struct sim_scenario_problem){
            .pointer = sim_strdup(""),
            .line = 1,
            .column = 1,
            .message = sim_format("this is %s, not a scenario%s",
                                  file_kind_name(kind), file_kind_use(kind)),
        };
    }
    return scenario;
}

struct sim_scenario *input_parse(const char *path, const char *text,
                                 size_t size, const uint64_t *seed)
{
    struct sim_scenario_problems problems = {0};
    struct sim_scenario *scenario = input_try(text, size, seed, &problems);
    input_print_problems(path, &problems, stderr);
    sim_scenario_problems_free(&problems);
    return scenario;
}

struct sim_scenario *input_scenario(const char *path, const uint64_t *seed)
{
    size_t size = 0;
    char *text = input_read(path, &size);
    if (text == NULL) {
        return NULL;
    }
    struct sim_scenario *scenario = input_parse(path, text, size, seed);
    free(text);
    return scenario;
}

bool input_is_same_file(const char *a, const char *b)
{
    struct stat a_stat;
    struct stat b_stat;
    return stat(a, &a_stat) == 0 && stat(b, &b_stat) == 0 &&
           S_ISREG(a_stat.st_mode) && a_stat.st_dev == b_stat.st_dev &&
           a_stat.st_ino == b_stat.st_ino;
}
