/* Prints the Markdown of the manual as text for a terminal, in the layout of
 * the other help pages. It knows only what the manual uses: headings,
 * paragraphs, lists, tables, code, links and bold type. */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/subcommands/help/manual.h"

#define PAGE_COLUMNS 80u
#define INDENT_COLUMNS 4u

static bool starts_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* --- within a line -------------------------------------------------------- */

static void add_link_target(struct sim_text *text, const char *target)
{
    int size = (int)strcspn(target, "#)");
    bool is_page = size > 3 && starts_with(target + size - 3, ".md") &&
                   memchr(target, '/', (size_t)size) == NULL;
    if (size > 0) {
        sim_text_add(text, " [%.*s]", is_page ? size - 3 : size, target);
    }
}

/* Returns the words without their markup, to be freed. If `quotes` is set, code
 * that could be taken for prose gets quotation marks. */
static char *strip_markup(const char *at, bool quotes)
{
    struct sim_text text = {0};
    sim_text_put(&text, "");
    while (*at != '\0') {
        const char *end = at[0] == '`' ? strchr(at + 1, '`') : strchr(at, ')');
        const char *bracket = strchr(at, ']');
        if (at[0] == '`' && end != NULL) {
            const char *mark = quotes && isalpha((unsigned char)at[1]) &&
                                       at + 1 + strcspn(at + 1, "`'\"") == end
                                   ? "'"
                                   : "";
            sim_text_add(&text, "%s%.*s%s", mark, (int)(end - at - 1), at + 1,
                         mark);
            at = end + 1;
        } else if (starts_with(at, "](") && end != NULL) {
            add_link_target(&text, at + 2);
            at = end + 1;
        } else if (starts_with(at, "**") || starts_with(at, "![")) {
            at += 2;
        } else if (at[0] == '[' && bracket != NULL && bracket[1] == '(') {
            at++;
        } else {
            sim_text_add(&text, "%c", *at++);
        }
    }
    return text.bytes;
}

/* --- blocks --------------------------------------------------------------- */

/* Each function that takes `line`, in a NULL-terminated array, prints the block
 * that begins there, and returns the line after it. */

static const char **print_code(const char **line, FILE *out)
{
    for (line++; *line != NULL && strstr(*line, "```") == NULL; line++) {
        fprintf(out, "%*s%s\n", **line != '\0' ? (int)(2 * INDENT_COLUMNS) : 0,
                "", *line);
    }
    return *line != NULL ? line + 1 : line;
}

static struct strvec cells_of(const char *row)
{
    struct strvec cells = {0};
    for (const char *end; (end = strstr(row + 1, " |")) != NULL;
         row = end + 1) {
        int size = (int)(end - row) - 2;
        char *cell = sim_format("%.*s", size > 0 ? size : 0, row + 2);
        strvec_take(&cells,
                    strip_markup(cell, cells.count > 0 || cell[0] != '`'));
        free(cell);
    }
    return cells;
}

/* Prints a table row as a term and its text, because most tables are too wide
 * for columns. Cells that are not sentences come last, with their headings. */
static void print_row(const struct strvec *heads, const struct strvec *cells,
                      FILE *out)
{
    struct sim_text text = {0};
    struct sim_text named = {0};
    sim_text_put(&text, "");
    for (size_t i = 1; i < cells->count && i < heads->count; i++) {
        const char *cell = cells->items[i];
        if (cell[0] == '\0') {
            continue;
        }
        if (heads->count == 2 || cell[strlen(cell) - 1] == '.') {
            sim_text_add(&text, "%s ", cell);
        } else {
            sim_text_add(&named, "%s%s: %s", named.size > 0 ? "; " : "",
                         heads->items[i], cell);
        }
    }
    if (named.size > 0) {
        sim_text_add(&text, text.size > 0 ? "(%s)" : "%s", named.bytes);
    }
    if (cells->count > 0) {
        terminal_wrap(out, cells->items[0], INDENT_COLUMNS, PAGE_COLUMNS);
        terminal_wrap(out, text.bytes, 2 * INDENT_COLUMNS, PAGE_COLUMNS);
    }
    free(named.bytes);
    free(text.bytes);
}

static const char **print_table(const char **line, FILE *out)
{
    struct strvec heads = cells_of(*line);
    for (line++; *line != NULL && **line == '|'; line++) {
        struct strvec cells = cells_of(*line);
        print_row(&heads, &cells, out);
        strvec_free(&cells);
    }
    strvec_free(&heads);
    return line;
}

/* Returns the width of "- " or "12. " with the spaces before it, or 0. */
static int marker_width(const char *line)
{
    const char *at = line + strspn(line, " ");
    const char *end = at + strspn(at, "0123456789");
    return starts_with(end, end > at ? ". " : "- ") ? (int)(end - line) + 2 : 0;
}

static const char **print_paragraph(const char **line, FILE *out)
{
    int width = marker_width(*line);
    struct sim_text text = {0};
    fprintf(out, "%*s%.*s", (int)INDENT_COLUMNS, "", width, *line);
    sim_text_put(&text, *line + width);
    for (line++; *line != NULL && **line != '\0' && marker_width(*line) == 0 &&
                 !starts_with(*line, "<!--") && strstr(*line, "```") == NULL;
         line++) {
        sim_text_add(&text, " %s", *line);
    }
    char *plain_text = strip_markup(text.bytes, true);
    terminal_hang(out, TERMINAL_PLAIN, plain_text,
                  INDENT_COLUMNS + (unsigned)width, PAGE_COLUMNS);
    free(plain_text);
    free(text.bytes);
    return line;
}

static const char **print_block(const char **line, FILE *out)
{
    if (strstr(*line, "```") != NULL) {
        return print_code(line, out);
    }
    if (**line == '#') {
        char *plain_text = strip_markup(*line + strspn(*line, "# "), false);
        fprintf(out, "%s\n", plain_text);
        free(plain_text);
        return line + 1;
    }
    return **line == '|' ? print_table(line, out) : print_paragraph(line, out);
}

/* --- pages ---------------------------------------------------------------- */

/* Returns the lines without comments, which say how a part is generated. */
static struct strvec lines_of(const char *page)
{
    struct strvec lines = {0};
    while (*page != '\0') {
        const char *end =
            starts_with(page, "<!--") ? strstr(page, "-->") : NULL;
        size_t size = strcspn(end != NULL ? end : page, "\n");
        strvec_add(&lines, "%.*s", end != NULL ? 0 : (int)size, page);
        page = (end != NULL ? end : page) + size;
        page += *page == '\n';
    }
    return lines;
}

static bool is_heading_with(const char *line, const char *word)
{
    for (const char *at = line; starts_with(line, "## ") && *at != '\0'; at++) {
        if (strncasecmp(at, word, strlen(word)) == 0) {
            return true;
        }
    }
    return false;
}

bool markdown_print(const char *page, const char *word, FILE *out)
{
    struct strvec lines = lines_of(page);
    const char **line = lines.items;
    while (line != NULL && *line != NULL && word != NULL &&
           !is_heading_with(*line, word)) {
        line++;
    }
    bool is_found = line != NULL && *line != NULL;
    const char *above = NULL; /* the first line of the block above */
    while (is_found && *line != NULL &&
           (word == NULL || above == NULL || !starts_with(*line, "## "))) {
        if (**line == '\0') {
            line++;
            continue;
        }
        if (above != NULL && line[-1][0] == '\0' &&
            (*above != '#' || **line == '#')) {
            fputc('\n', out);
        }
        above = *line;
        line = print_block(line, out);
    }
    strvec_free(&lines);
    return is_found;
}
