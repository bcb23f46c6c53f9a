/* Prints the full verdict of `raftsim test`, for -v and GitHub's summary. */
#include "tools/command/subcommands/test/screen.h"

#include <ctype.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/report.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/triage/causes/known.h"
#include "tools/command/workers/runner/request.h"

#define LABEL_COLUMNS 15 /* Those before the text of a row. */

void test_add_count(struct sim_text *text, uint64_t count, const char *noun)
{
    sim_text_add(text, "%s %s%s", sim_with_commas(count).text, noun,
                 count == 1 ? "" : "s");
}

void test_print_paragraph(struct sim_text *text, unsigned indent, FILE *out)
{
    if (text->size > 0) {
        terminal_wrap(out, text->bytes, indent, terminal_width(out));
    }
    free(text->bytes);
    *text = (struct sim_text){0};
}

void test_print_row(const char **label, struct sim_text *text, FILE *out)
{
    if (text->size > 0) {
        text->bytes[0] = (char)toupper((unsigned char)text->bytes[0]);
        fprintf(out, "%-*s", LABEL_COLUMNS, *label);
        terminal_hang(out, TERMINAL_PLAIN, text->bytes, LABEL_COLUMNS,
                      terminal_width(out));
        *label = "";
    }
    free(text->bytes);
    *text = (struct sim_text){0};
}

size_t test_count_rows(struct output_capture *capture)
{
    size_t width = terminal_width(capture->file);
    char *text = output_capture_end(capture);
    size_t rows = 0;
    for (const char *line = text; *line != '\0';) {
        size_t size = strcspn(line, "\n");
        rows += size > 0 ? (size + width - 1) / width : 1;
        line += size + (line[size] == '\n');
    }
    free(text);
    return rows;
}

/* Prints the command that replays the folder of the saved failures. */
static void print_replay(const struct test_verdict *verdict,
                         const char *program, FILE *out)
{
    const struct run_request request = {.node = verdict->node};
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const char *saved = verdict->findings.items[i].example.run.saved_path;
        if (saved != NULL) {
            char *copy = sim_strdup(saved);
            char *line =
                run_request_command(&request, program, "replay", dirname(copy));
            fprintf(out, "To check a fix: %s\n\n", line);
            free(line);
            free(copy);
            return;
        }
    }
}

void test_print(const struct test_verdict *verdict, const char *program,
                FILE *out)
{
    struct sim_text text = {0};
    fputs("raftsim test", out);
    implementation_end_line(verdict->node, &verdict->substituted, out);
    fputc('\n', out);
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        if (test_is_cause(verdict, finding)) {
            test_print_cause(verdict, finding, program, out);
            fputc('\n', out);
        }
    }
    print_replay(verdict, program, out);
    test_print_properties(verdict, out);
    test_print_topics(verdict, out);
    fputc('\n', out);
    test_add_search(&text, verdict);
    test_print_paragraph(&text, 0, out);
    test_print_line_coverage(&verdict->lines, false, out);
    struct strvec caveats = test_caveats(verdict, true);
    for (size_t i = 0; i < caveats.count; i++) {
        terminal_wrap(out, caveats.items[i], 0, terminal_width(out));
    }
    strvec_free(&caveats);
    implementation_print_guesses(&verdict->guesses, out);
    test_add_shards(&text, verdict);
    test_print_paragraph(&text, 0, out);
    known_print_notes(&verdict->findings, out);
    test_add_why_undecided(&text, verdict);
    test_print_paragraph(&text, 0, out);
    test_print_list(verdict, false, out);
    struct test_last_line end = test_last_line_of(verdict, terminal_width(out));
    test_print_last_line(&end, out);
    test_last_line_clear(&end);
}
