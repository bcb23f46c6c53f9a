/* Prints help pages, and the short help of -h, as text for a terminal. */
#include "tools/command/cli/help.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "tools/command/cli/terminal.h"

#define WIDTH 80u /* Columns of a line. */
#define INDENT 4u /* Columns of one level of indentation. */

/* A term of more columns than this gets a line of its own. */
#define TERM_COLUMNS 24u

static void print_heading(const char *heading, FILE *out)
{
    fprintf(out, "\n%s\n", heading);
}

static void print_page_start(const struct help_page *page, FILE *out)
{
    const char *gap = page->name[0] != '\0' ? " " : "";
    fprintf(out, "NAME\n    raftsim%s%s - %s\n", gap, page->name,
            page->purpose);
    if (page->usage != NULL) {
        print_heading("SYNOPSIS", out);
        struct strvec parts = help_usage(page);
        int indent = fprintf(out, "    raftsim%s%s", gap, page->name);
        int column = indent;
        for (size_t i = 0; i < parts.count; i++) {
            if (column + 1 + (int)strlen(parts.items[i]) > (int)WIDTH) {
                column = fprintf(out, "\n%*s", indent, "") - 1;
            }
            column += fprintf(out, " %s", parts.items[i]);
        }
        strvec_free(&parts);
        fputc('\n', out);
    }
}

static bool is_term_with_text(const struct help_line *line)
{
    return line->term != NULL && line->text != NULL;
}

/* Returns the column in which the texts of the terms from `line` on begin. */
static unsigned text_column(const struct help_line *line)
{
    unsigned widest = 0;
    for (; is_term_with_text(line); line++) {
        unsigned size = (unsigned)strlen(line->term);
        widest = size > widest && size <= TERM_COLUMNS ? size : widest;
    }
    return INDENT + (widest > 0 ? widest + 2 : INDENT);
}

/* Prints a term, and its text from `column` on. */
static void print_item(const struct help_line *line, unsigned column, FILE *out)
{
    unsigned size = INDENT + (unsigned)strlen(line->term);
    fprintf(out, "%*s%s", (int)INDENT, "", line->term);
    if (line->text[0] == '\0') {
        fputc('\n', out);
    } else if (size + 2 > column) {
        fputc('\n', out);
        terminal_wrap(out, line->text, column, WIDTH);
    } else {
        fprintf(out, "%*s", (int)(column - size), "");
        terminal_hang(out, TERMINAL_PLAIN, line->text, column, WIDTH);
    }
}

/* Returns whether an empty line has to come first: the line is of another kind
 * than the one above, and is not code that a colon has announced. */
static bool needs_gap(const struct help_line *above,
                      const struct help_line *line)
{
    if (above->term == NULL) {
        bool is_code = line->term != NULL && line->text == NULL;
        return !is_code || above->text[strlen(above->text) - 1] != ':';
    }
    return line->term == NULL ||
           is_term_with_text(above) != is_term_with_text(line);
}

static void print_lines(const struct help_line *lines, FILE *out)
{
    unsigned column = 0;
    for (const struct help_line *line = lines;
         line->term != NULL || line->text != NULL; line++) {
        if (line > lines && needs_gap(line - 1, line)) {
            fputc('\n', out);
        }
        if (line->term == NULL) {
            terminal_wrap(out, line->text, INDENT, WIDTH);
        } else if (line->text == NULL) {
            fprintf(out, "%*s%s\n", (int)(2 * INDENT), "", line->term);
        } else {
            bool first = line == lines || !is_term_with_text(line - 1);
            column = first ? text_column(line) : column;
            print_item(line, column, out);
        }
    }
}

static void print_option(const char *term, const char *text, FILE *out)
{
    fprintf(out, "%*s%s\n", (int)INDENT, "", term);
    terminal_wrap(out, text, 2 * INDENT, WIDTH);
}

const struct help_format help_as_text = {
    .begin = print_page_start,
    .heading = print_heading,
    .lines = print_lines,
    .item = print_option,
};

#define BRIEF_EXAMPLES 2u /* The number of examples that -h prints. */

static void print_common_options(const struct help_page *page,
                                 const struct help_line *lines, FILE *out)
{
    struct option_table table;
    options_list(&table, page->options, page->name);
    for (; lines->term != NULL; lines++) {
        const struct option_row *row = options_find(&table, lines->term);
        assert(row != NULL);
        fprintf(out, "%*s%-*s%s\n", (int)INDENT, "", (int)TERM_COLUMNS,
                help_option_term(row).text, lines->text);
    }
}

static void print_first_examples(const struct help_line *line, FILE *out)
{
    unsigned count = 0;
    for (; line->term != NULL || line->text != NULL; line++) {
        if (line->term != NULL) {
            fprintf(out, "%*s%s\n", (int)INDENT, "", line->term);
        } else if (count++ < BRIEF_EXAMPLES) {
            print_heading(line->text, out);
        } else {
            break;
        }
    }
}

void help_print_brief(const struct help_page *page, FILE *out)
{
    const struct help_section *section = page->sections;
    if (page->brief != NULL) {
        page->brief(out);
        return;
    }
    fprintf(out, "raftsim %s - %s\nUsage: raftsim %s%s%s [OPTION]...\n",
            page->name, page->purpose, page->name,
            page->usage[0] != '\0' ? " " : "", page->usage);
    for (; section->heading != NULL; section++) {
        if (section->heading == help_usual_options) {
            print_heading(section->heading, out);
            print_common_options(page, section->lines, out);
        }
    }
    print_first_examples(section[-1].lines, out);
    fprintf(out, "\n'raftsim help %s' prints the whole page.\n", page->name);
}
