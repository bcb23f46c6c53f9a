#include "tools/command/subcommands/explain/explain_table.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"

/* A row's text begins in this column. */
#define TEXT_COLUMN 27u

/* So many lines of each node and program are shown without --all. */
#define SHOWN_LINES 8u

#define SECOND_US UINT64_C(1000000)

struct printed_row {
    const struct program_line *line;
    uint32_t source;
};

struct printed_rows {
    struct printed_row *items; /* They are in the order of their printing. */
    size_t count, capacity;
    const struct program_line *finding; /* NULL if it has no line. */
};

static int compare_rows(const void *a, const void *b)
{
    uint64_t first = ((const struct printed_row *)a)->line->number;
    uint64_t second = ((const struct printed_row *)b)->line->number;
    return (first > second) - (first < second);
}

static struct printed_rows find_rows(const struct program_notes *notes,
                                     size_t most)
{
    struct printed_rows rows = {.finding = program_notes_finding(notes)};
    for (uint32_t source = 1; source <= PROGRAM_LAST_SOURCE; source++) {
        const struct program_line *lines[PROGRAM_KEPT_LINES];
        size_t count =
            program_notes_last_lines(notes, source, rows.finding, lines, most);
        for (size_t i = 0; i < count; i++) {
            SIM_PUSH(rows.items, rows.count, rows.capacity,
                     (struct printed_row){lines[i], source});
        }
    }
    if (rows.count > 0) {
        qsort(rows.items, rows.count, sizeof *rows.items, compare_rows);
    }
    return rows;
}

static void print_columns(uint64_t time_us, uint64_t step, const char *who,
                          FILE *out)
{
    fprintf(out, "[%4" PRIu64 ".%06" PRIu64 "] %8" PRIu64 "  %-3s ",
            time_us / SECOND_US, time_us % SECOND_US, step, who);
}

static void print_step(const struct sim_why_line *line, FILE *out)
{
    print_columns(
        line->time_us, line->step,
        line->node != SIM_NONE ? sim_phrase("%" PRIu32, line->node).text : "--",
        out);
    terminal_hang(out, line->breach ? TERMINAL_BAD : TERMINAL_PLAIN, line->text,
                  TEXT_COLUMN, terminal_width(out));
}

/* A printed line is not wrapped, so that it can be searched for in a log. */
static void print_printed(const struct printed_rows *rows, size_t index,
                          FILE *out)
{
    const struct printed_row *row = &rows->items[index];
    bool is_finding = row->line == rows->finding;
    uint32_t program = program_client_of_source(row->source);
    struct program_line line = *row->line;
    print_columns(line.time_us, line.step,
                  program > 0 ? sim_phrase("c%" PRIu32, program).text
                              : sim_phrase("%" PRIu32, row->source).text,
                  out);
    terminal_make_plain(line.text, TERMINAL_ONE_LINE);
    fputs(is_finding ? "FINDING: " : "> ", out);
    terminal_print(out, is_finding ? TERMINAL_BAD : TERMINAL_PLAIN, line.text);
    fputc('\n', out);
}

static void print_legend(const struct program_notes *notes, bool all, FILE *out)
{
    struct sim_text text = {0};
    uint64_t hundredths = (notes->own_second_us + 5000) / 10000;
    sim_text_put(&text, "A line with '>' was printed by that node, or by a "
                        "client program such as c1.");
    if (!all && program_notes_finding(notes) == NULL) {
        sim_text_add(&text, " These are the last %u of each; --all shows more.",
                     SHOWN_LINES);
    } else if (!all) {
        sim_text_add(&text,
                     " These are the last %u of each up to the finding; --all "
                     "shows more, and the faults after it. The scenario's "
                     "description may name faults that had not struck yet.",
                     SHOWN_LINES);
    }
    if (hundredths != 100) {
        sim_text_add(&text,
                     " Time is scaled to the election timeout: one second in "
                     "this table is %" PRIu64 ".%02" PRIu64
                     " seconds on the clocks of the nodes and programs.",
                     hundredths / 100, hundredths % 100);
    }
    fputc('\n', out);
    terminal_wrap(out, text.bytes, 2, terminal_width(out));
    free(text.bytes);
}

void explain_print_table(const struct sim_why_story *narrative,
                         const struct program_notes *notes, bool all, FILE *out)
{
    struct printed_rows rows =
        notes != NULL ? find_rows(notes, all ? PROGRAM_KEPT_LINES : SHOWN_LINES)
                      : (struct printed_rows){0};
    size_t next = 0;
    fprintf(out, "\n%13s %8s  node\n", "time, s", "step");
    for (size_t i = 0; i < narrative->n_lines; i++) {
        const struct sim_why_line *line = &narrative->lines[i];
        bool is_last = i + 1 == narrative->n_lines;
        /* An event comes before what it makes a node print, except the exit. */
        uint64_t before_us = line->time_us + is_last;
        while (next < rows.count &&
               rows.items[next].line->time_us < before_us) {
            print_printed(&rows, next++, out);
        }
        if (all || is_last || rows.finding == NULL ||
            line->time_us <= rows.finding->time_us) {
            print_step(line, out);
        }
    }
    while (next < rows.count) {
        print_printed(&rows, next++, out);
    }

    if (narrative->n_left_out > 0) {
        fprintf(out,
                "\n  %zu less relevant line%s %s left out; --all shows %s.\n",
                narrative->n_left_out, narrative->n_left_out == 1 ? "" : "s",
                narrative->n_left_out == 1 ? "is" : "are",
                narrative->n_left_out == 1 ? "it" : "them");
    }
    if (notes != NULL) {
        print_legend(notes, all, out);
    }
    free(rows.items);
}
