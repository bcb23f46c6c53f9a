/* Prints help as man pages, in man(7). An item is a term with its text. */
#include "tools/command/cli/help.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

/* Columns by which nested terms and code are indented. */
#define INDENT 4u

/* Lines of the source are broken before a word that would end beyond this. */
#define WIDTH 68u

/* Prints a character so that roff takes it literally and dashes can be copied.
 * Returns its width in the source. */
static unsigned print_character(char character, FILE *out)
{
    switch (character) {
    case '\\':
        return (unsigned)fprintf(out, "\\e");
    case '-':
        return (unsigned)fprintf(out, "\\-");
    case '\'':
        return (unsigned)fprintf(out, "\\(aq");
    case '^':
        return (unsigned)fprintf(out, "\\(ha");
    case '~':
        return (unsigned)fprintf(out, "\\(ti");
    default:
        fputc(character, out);
        return 1;
    }
}

/* Prints a line as it is, with `blank` for each space. */
static void print_verbatim(const char *text, const char *blank, FILE *out)
{
    fputs(text[0] == '.' ? "\\&" : "", out);
    for (const char *at = text; *at != '\0'; at++) {
        if (*at == ' ') {
            fputs(blank, out);
        } else {
            print_character(*at, out);
        }
    }
}

/* Prints a paragraph, with each sentence on a new line. */
static void print_paragraph(const char *text, FILE *out)
{
    unsigned column = 0;
    for (const char *at = text; *at != '\0'; at++) {
        bool ends = at > text && strchr(".:", at[-1]) != NULL;
        if (*at == ' ' && (column + strcspn(at + 1, " ") > WIDTH || ends)) {
            fputs(at[1] == '.' ? "\n\\&" : "\n", out);
            column = 0;
        } else {
            column += print_character(*at, out);
        }
    }
    fputc('\n', out);
}

/* Prints the date of SOURCE_DATE_EPOCH, which reproducible builds set, or else
 * of today: "2026-12-23". */
static void print_date(FILE *out)
{
    const char *epoch = getenv("SOURCE_DATE_EPOCH");
    char text[32];
    time_t now = epoch != NULL ? (time_t)strtoll(epoch, NULL, 10) : time(NULL);
    struct tm date;
    gmtime_r(&now, &date);
    strftime(text, sizeof text, "%Y-%m-%d", &date);
    fputs(text, out);
}

static void print_heading(const char *heading, FILE *out)
{
    fputs(".SH \"", out);
    for (const char *at = heading; *at != '\0'; at++) {
        fputc(toupper((unsigned char)*at), out);
    }
    fputs("\"\n", out);
}

static void print_page_start(const struct help_page *page, FILE *out)
{
    bool is_part = page->name[0] != '\0';
    fputs(".TH RAFTSIM", out);
    for (const char *at = page->name; *at != '\0'; at++) {
        fprintf(out, "%s%c", at == page->name ? "\\-" : "",
                toupper((unsigned char)*at));
    }
    fprintf(out, " %c ", page->run != NULL ? '1' : page->man_section);
    print_date(out);
    fputs(" \"raftsim " RAFTSIM_VERSION "\"\n.nh\n.ad l\n", out);
    fprintf(out, ".SH NAME\nraftsim%s%s \\- ", is_part ? "\\-" : "",
            page->name);
    print_paragraph(page->purpose, out);
    if (page->usage != NULL) {
        fprintf(out, ".SH SYNOPSIS\n.B raftsim%s%s", is_part ? " " : "",
                page->name);
        struct strvec parts = help_usage(page);
        for (size_t i = 0; i < parts.count; i++) {
            fputc('\n', out);
            print_verbatim(parts.items[i], "\\ ", out);
        }
        strvec_free(&parts);
        fputc('\n', out);
    }
}

static void print_item(const char *term, const char *text, FILE *out)
{
    fputs(".TP\n\\fB", out);
    print_verbatim(term, " ", out);
    fputs("\\fR\n", out);
    print_paragraph(text, out);
}

/* Prints a line of code; the `first` opens its block, the `last` ends it. */
static void print_code(const struct help_line *line, bool first, bool last,
                       FILE *out)
{
    if (first) {
        fprintf(out, ".RS %u\n.nf\n", INDENT);
    }
    print_verbatim(line->term, " ", out);
    fputc('\n', out);
    if (last) {
        fputs(".fi\n.RE\n", out);
    }
}

static bool is_code_sample(const struct help_line *line)
{
    return line->term != NULL && line->text == NULL;
}

static void print_lines(const struct help_line *lines, FILE *out)
{
    size_t depth = 0;
    for (const struct help_line *line = lines;
         line->term != NULL || line->text != NULL; line++) {
        size_t spaces = is_code_sample(line) || line->term == NULL
                            ? 0
                            : strspn(line->term, " ");
        for (; depth < spaces; depth += 2) {
            fprintf(out, ".RS %u\n", INDENT);
        }
        for (; depth > spaces; depth -= 2) {
            fputs(".RE\n", out);
        }
        if (line->term == NULL) {
            fputs(line > lines ? ".PP\n" : "", out);
            print_paragraph(line->text, out);
        } else if (is_code_sample(line)) {
            print_code(line, line == lines || !is_code_sample(line - 1),
                       !is_code_sample(line + 1), out);
        } else {
            print_item(line->term + spaces, line->text, out);
        }
    }
    for (; depth > 0; depth -= 2) {
        fputs(".RE\n", out);
    }
}

const struct help_format help_as_man = {
    .begin = print_page_start,
    .heading = print_heading,
    .lines = print_lines,
    .item = print_item,
};
