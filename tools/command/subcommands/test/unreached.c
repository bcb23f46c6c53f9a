/* Reports the tested Raft's line coverage and unreached lines: text or HTML. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/program/lines.h"
#include "tools/command/report/html.h"
#include "tools/command/report/report.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/diagnosis/diagnosis.h"

/* The most lines of context above an unreached block, to show its condition. */
#define LINES_BEFORE 4u

/* Appends "9 of 10 lines (90%)", rounded down so that 100% means all. */
static void add_lines_ran(struct sim_text *text, struct lines_count count)
{
    sim_text_add(text, "%s of ", sim_with_commas(count.ran).text);
    test_add_count(text, count.code, "line");
    sim_text_add(text, " (%" PRIu64 "%%)",
                 count.code > 0 ? 100 * count.ran / count.code : 0);
}

static void add_total(struct sim_text *text, const struct lines *lines)
{
    if (lines->count > 0) {
        sim_text_put(text, "The runs reached ");
        add_lines_ran(text, lines_count(lines->files, lines->count));
        sim_text_put(text, " of the Raft's own code.");
    }
}

void test_print_line_coverage(const struct lines *lines, bool is_brief,
                              FILE *out)
{
    struct sim_text text = {0};
    if (is_brief && lines->count > 0) {
        add_lines_ran(&text, lines_count(lines->files, lines->count));
        sim_text_put(&text, " of your Raft");
        test_print_row(&(const char *){"Code reached"}, &text, out);
        return;
    }
    add_total(&text, lines);
    test_print_paragraph(&text, 0, out);
    for (size_t i = 0; i < lines->count; i++) {
        const struct lines_file *file = &lines->files[i];
        struct lines_block block = {0};
        while (lines_next_block(file, &block)) {
            if (text.size == 0) {
                sim_text_add(&text, "Never ran in %s: %zu", file->name,
                             block.first);
            } else {
                sim_text_add(&text, ", %zu", block.first);
            }
            if (block.last > block.first) {
                sim_text_add(&text, "-%zu", block.last);
            }
        }
        test_print_paragraph(&text, 4, out);
    }
}

static void add_html_block(struct sim_text *html, const struct strvec *source,
                           struct lines_block block)
{
    bool is_near =
        block.before > 0 && block.first - block.before <= LINES_BEFORE;
    sim_text_put(html, "<figure>\n");
    for (size_t line = is_near ? block.before : block.first; line <= block.last;
         line++) {
        test_add_source_line(
            html, line, line <= source->count ? source->items[line - 1] : "",
            line >= block.first ? "unreached" : NULL);
    }
    sim_text_put(html, "</figure>\n");
}

void test_add_unreached(struct sim_text *html, const struct lines *lines)
{
    if (lines->count == 0) {
        return;
    }
    sim_text_put(html, "<h2>Code that no run reached</h2>\n<p>");
    add_total(html, lines);
    sim_text_put(html, " The test says nothing about the rest. If a block is "
                       "behind a threshold, lower that for the test.</p>\n");
    for (size_t i = 0; i < lines->count; i++) {
        const struct lines_file *file = &lines->files[i];
        struct strvec source = diagnosis_source_of(file->name, 1, file->end);
        struct lines_block block = {0};
        html_add_text(html, "<details open><summary>", file->name, ": ");
        add_lines_ran(html, lines_count(file, 1));
        sim_text_put(html, "</summary>\n");
        while (lines_next_block(file, &block)) {
            add_html_block(html, &source, block);
        }
        sim_text_put(html, "</details>\n");
        strvec_free(&source);
    }
}
