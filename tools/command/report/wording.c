#include "tools/command/report/wording.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/grid.h"
#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/runner/source.h"

#define DIGITS "0123456789"

#define TABLE_INDENT 2u

/* Returns the size of the start of `at` that it has named, or 0. */
static size_t add_item_name(struct sim_text *text, const char *at)
{
    static const struct {
        const char *list, *noun;
    } lists[] = {{"/faults/", "fault"}, {"/nemeses/", "nemesis"}};
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        size_t size = strlen(lists[i].list);
        if (strncmp(at, lists[i].list, size) == 0 &&
            isdigit((unsigned char)at[size])) {
            sim_text_add(text, "%s %lu", lists[i].noun,
                         strtoul(at + size, NULL, 10) + 1);
            return size + strspn(at + size, DIGITS);
        }
    }
    return 0;
}

struct sim_phrase wording_of_pointer(const char *pointer)
{
    struct sim_phrase name;
    struct sim_text text = sim_text_in(name.text, sizeof name.text);
    const char *rest = pointer + add_item_name(&text, pointer);
    if (*rest == '/') {
        sim_text_put(&text, rest > pointer ? ", " : "");
        rest++;
    }
    for (; *rest != '\0'; rest++) {
        sim_text_add(&text, "%c", *rest == '/' ? '.' : *rest);
    }
    return name;
}

struct sim_phrase wording_of_place(const char *pointer,
                                   const struct scenario_source *source)
{
    const struct sim_phrase name = wording_of_pointer(pointer);
    size_t line = source != NULL && pointer[0] == '/'
                      ? scenario_source_line(source, pointer)
                      : 0;
    return line > 0 ? sim_phrase("%s (line %zu)", name.text, line) : name;
}

struct wording_line wording_of_failure(const struct failure *failure,
                                       const struct scenario_source *source)
{
    struct wording_line line;
    struct sim_text text = sim_text_in(line.text, sizeof line.text);
    if (failure->step > 0) {
        sim_text_add(&text, "%s was violated in step %" PRIu64,
                     failure_title(failure->what), failure->step);
    } else if (failure->pointer[0] != '\0') {
        sim_text_add(&text, "%s: %s",
                     wording_of_place(failure->pointer, source).text,
                     failure->detail);
    } else {
        sim_text_put(&text, failure->problem);
    }
    return line;
}

/* Returns the size of the first sentence, with its full stop. */
static size_t sentence_size(const char *text)
{
    const char *stop = strstr(text, ". ");
    while (stop != NULL && !isupper((unsigned char)stop[2])) {
        stop = strstr(stop + 1, ". ");
    }
    return stop != NULL ? (size_t)(stop - text) + 1 : strlen(text);
}

void wording_print(const char *text, unsigned indent, FILE *out)
{
    for (const char *at = text; *at != '\0';) {
        size_t size = sentence_size(at);
        char *sentence =
            sim_format("%.*s%s", (int)size, at, at[size - 1] == '.' ? "" : ".");
        sentence[0] = (char)toupper((unsigned char)sentence[0]);
        terminal_wrap(out, sentence, indent, terminal_width(out));
        free(sentence);
        at += size + strspn(at + size, " ");
    }
}

void wording_print_table(const struct sim_grid *grid, FILE *out)
{
    if (sim_grid_rows(grid) == 0) {
        return;
    }
    struct sim_phrase title = grid->title;
    struct sim_text text = {0};
    sim_grid_add(&text, grid,
                 (struct sim_margins){TABLE_INDENT, terminal_width(out)});
    terminal_make_plain(title.text, TERMINAL_ONE_LINE);
    terminal_make_plain(text.bytes, TERMINAL_LINES);
    fprintf(out, "\n%*s", (int)TABLE_INDENT, "");
    terminal_print(out, TERMINAL_TITLE, title.text);
    fprintf(out, "\n%s", text.bytes);
    free(text.bytes);
}
