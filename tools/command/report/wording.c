#include "tools/command/report/wording.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/grid.h"
#include "sim/base/text.h"
#include "sim/scenario/units.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/runner/source.h"

#define DIGITS "0123456789"

#define TABLE_INDENT 2u

/* Each of the add_...() functions returns the size of what it has replaced at
 * the beginning of `at`, or 0 if it has added nothing. */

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

/* The simulator writes "2.159916 s" for an instant, and "250ms" for a setting.
 */
static size_t add_time(struct sim_text *text, const char *at, unsigned decimals)
{
    size_t n_digits = strspn(at, DIGITS ".");
    bool is_instant = at[n_digits] == ' ';
    const char *unit = at + n_digits + is_instant;
    size_t unit_size = strspn(unit, "mus");
    uint64_t us;
    if (!isdigit((unsigned char)at[0]) || unit_size == 0 ||
        isalnum((unsigned char)unit[unit_size]) ||
        (is_instant && (unit[0] != 's' || strcspn(at, ".") > n_digits)) ||
        !sim_read_duration(
            sim_phrase("%.*s%.*s", (int)n_digits, at, (int)unit_size, unit)
                .text,
            UINT64_MAX / 2, &us)) {
        return 0;
    }

    const struct sim_quantity instant = sim_instant(us, decimals);
    bool is_too_short =
        us > 0 && strcmp(instant.text, sim_instant(0, decimals).text) == 0;
    sim_text_put(text, is_instant && !is_too_short ? instant.text
                                                   : sim_span(us).text);
    return (size_t)(unit - at) + unit_size;
}

char *wording_for_screen(const char *text, unsigned decimals)
{
    struct sim_text words = {0};
    bool is_quoted = false;
    sim_text_put(&words, "");
    for (const char *at = text; *at != '\0';) {
        size_t size = 0;
        if (!is_quoted && (at == text || at[-1] == ' ' || at[-1] == '(')) {
            size = add_item_name(&words, at);
            size = size > 0 ? size : add_time(&words, at, decimals);
        }
        if (size == 0) {
            is_quoted = is_quoted != (*at == '"');
            sim_text_add(&words, "%c", *at);
            size = 1;
        }
        at += size;
    }
    return words.bytes;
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

void wording_print(const char *text, unsigned decimals, unsigned indent,
                   FILE *out)
{
    char *words = wording_for_screen(text, decimals);
    for (const char *at = words; *at != '\0';) {
        size_t size = sentence_size(at);
        char *sentence =
            sim_format("%.*s%s", (int)size, at, at[size - 1] == '.' ? "" : ".");
        sentence[0] = (char)toupper((unsigned char)sentence[0]);
        terminal_wrap(out, sentence, indent, terminal_width(out));
        free(sentence);
        at += size + strspn(at + size, " ");
    }
    free(words);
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
