#include "tools/command/cli/terminal.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "sim/base/text.h"

#define MIN_WIDTH 40u
#define DEFAULT_WIDTH 80u

bool terminal_is(FILE *stream)
{
    return isatty(fileno(stream)) == 1;
}

unsigned terminal_width(FILE *stream)
{
    struct winsize size;
    if (!terminal_is(stream) || ioctl(fileno(stream), TIOCGWINSZ, &size) != 0 ||
        size.ws_col == 0) {
        return DEFAULT_WIDTH;
    }
    return size.ws_col < MIN_WIDTH ? MIN_WIDTH : size.ws_col;
}

static bool wants_colour(FILE *stream)
{
    const char *no_color = getenv("NO_COLOR");
    const char *term = getenv("TERM");
    return terminal_is(stream) && (no_color == NULL || no_color[0] == '\0') &&
           (term == NULL || strcmp(term, "dumb") != 0);
}

static const char *style_code(enum terminal_style style)
{
    switch (style) {
    case TERMINAL_PLAIN:
        break;
    case TERMINAL_GOOD:
        return "32";
    case TERMINAL_BAD:
        return "1;31";
    case TERMINAL_CAUTION:
        return "33";
    case TERMINAL_TITLE:
        return "1";
    }
    return "0";
}

void terminal_print(FILE *stream, enum terminal_style style, const char *text)
{
    if (style != TERMINAL_PLAIN && wants_colour(stream)) {
        fprintf(stream, "\033[%sm%s\033[0m", style_code(style), text);
    } else {
        fputs(text, stream);
    }
}

bool complain(const char *format, ...)
{
    /* One write, so that the lines of several workers do not mix. */
    struct sim_text text = {0};
    va_list list;
    va_start(list, format);
    sim_text_add_list(&text, format, list);
    va_end(list);
    terminal_make_plain(text.bytes, TERMINAL_LINES);
    fprintf(stderr, "raftsim: %s\n", text.bytes);
    free(text.bytes);
    return false;
}

/* Columns of `size` bytes of UTF-8: a character's further bytes take none. */
static unsigned columns(const char *word, size_t size)
{
    unsigned count = 0;
    for (size_t i = 0; i < size; i++) {
        if (((unsigned char)word[i] & 0xc0u) != 0x80u) {
            count++;
        }
    }
    return count;
}

/* The bytes of the character at `text` if it could steer a terminal, else 0:
 * control characters, U+0080 to U+009F, and U+202A to U+202E and U+2066 to
 * U+2069, which reorder a line. */
static size_t steering_size(const char *text)
{
    const unsigned char *at = (const unsigned char *)text;
    if (at[0] < 0x20u || at[0] == 0x7fu) {
        return 1;
    }
    if (at[0] == 0xc2u && at[1] >= 0x80u && at[1] < 0xa0u) {
        return 2;
    }
    bool reorders = at[0] == 0xe2u &&
                    ((at[1] == 0x80u && at[2] >= 0xaau && at[2] <= 0xaeu) ||
                     (at[1] == 0x81u && at[2] >= 0xa6u && at[2] <= 0xa9u));
    return reorders ? 3 : 0;
}

/* To GitHub's runner; `begins`: only spaces are before it on its line. */
static bool is_command(const char *text, bool begins)
{
    return (begins && strncmp(text, "::", 2) == 0) ||
           strncmp(text, "##[", 3) == 0;
}

void terminal_make_plain(char *text, enum terminal_lines lines)
{
    char *to = text;
    bool begins = true; /* only spaces are on this line so far */
    for (const char *from = text; *from != '\0'; to++) {
        bool ends_line = *from == '\n' && lines == TERMINAL_LINES;
        size_t size = ends_line ? 0 : steering_size(from);
        if (is_command(from, begins)) {
            size = 1;
        }
        begins = ends_line || (begins && *from == ' ');
        *to = (char)(size > 0 ? '?' : *from);
        from += size > 0 ? size : 1;
    }
    *to = '\0';
}

static void print_word(FILE *stream, const char *word, size_t size, bool begins)
{
    for (size_t i = 0; i < size;) {
        size_t steering = is_command(word + i, begins && i == 0)
                              ? 1
                              : steering_size(word + i);
        fputc(steering > 0 ? '?' : word[i], stream);
        i += steering > 0 ? steering : 1;
    }
}

/* From `column`, which is 0 or `indent`. */
static void wrap(FILE *stream, const char *text, unsigned column,
                 unsigned indent, unsigned width)
{
    bool begins = column > 0;
    for (const char *word = text; *word != '\0';) {
        size_t size = strcspn(word, " \n");
        unsigned wide = columns(word, size);
        if (column > 0 && !begins && column + 1 + wide > width) {
            fputc('\n', stream);
            column = 0;
        }
        if (size > 0) {
            unsigned gap = column == 0 ? indent : begins ? 0 : 1;
            begins = false;
            fprintf(stream, "%*s", (int)gap, "");
            print_word(stream, word, size, column == 0);
            column += gap + wide;
        }
        word += size;
        word += strspn(word, " \n");
    }
    fputc('\n', stream);
}

void terminal_wrap(FILE *stream, const char *text, unsigned indent,
                   unsigned width)
{
    wrap(stream, text, 0, indent, width);
}

void terminal_hang(FILE *stream, enum terminal_style style, const char *text,
                   unsigned indent, unsigned width)
{
    bool coloured = style != TERMINAL_PLAIN && wants_colour(stream);
    if (coloured) {
        fprintf(stream, "\033[%sm", style_code(style));
    }
    wrap(stream, text, indent, indent, width);
    if (coloured) {
        fputs("\033[0m", stream);
    }
}
