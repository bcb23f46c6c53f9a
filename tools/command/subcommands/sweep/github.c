/* Reports a sweep to GitHub's runner: annotations, which are lines that it
 * looks for, and a summary of the step, which is a file. */
#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/cli/github.h"
#include "tools/command/subcommands/sweep/report.h"

/* A table in the summary has at most this many rows. */
#define MAX_ROWS 100u

/* The runner shows nothing of a larger summary. All commands of a step add to
 * one file. */
#define MAX_SUMMARY_BYTES (1024L * 1024L)

static void annotate(const struct sweep_scenario *scenario,
                     const struct failed_run *failure, FILE *out)
{
    struct sim_phrase title =
        sim_phrase("raftsim: seed %" PRIu64, failure->seed);
    github_annotate("error", scenario->path, 0, title.text, failure->problem,
                    failure->repeat, out);
}

static void annotate_kept(const struct sweep_kept *kept, FILE *out)
{
    char *text = sweep_kept_text(kept);
    char *title = sim_format("raftsim: corpus, %s", kept->file);
    github_annotate("error", NULL, 0, title, text, kept->run.repeat, out);
    free(title);
    free(text);
}

/* Prints a cell with the bar before it. A bar in its text needs an escape. */
static void print_cell(FILE *out, const char *text)
{
    fputs("| ", out);
    for (; *text != '\0'; text++) {
        if (*text == '|' || *text == '<' || *text == '`') {
            fputc('\\', out);
        }
        fputc(*text == '\n' ? ' ' : *text, out);
    }
    fputc(' ', out);
}

static void print_rows(const struct sweep_report *report, FILE *out)
{
    uint64_t rows = 0;
    uint64_t failed = sweep_report_failed(report);
    if (failed == 0) {
        return;
    }
    fputs(
        "\n| scenario | seed | what | to reproduce it |\n|---|---:|---|---|\n",
        out);
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        for (size_t k = 0; k < scenario->n_failures && rows < MAX_ROWS; k++) {
            print_cell(out, scenario->path);
            fprintf(out, "| %" PRIu64 " ", scenario->failures[k].seed);
            print_cell(out, scenario->failures[k].problem);
            print_cell(out, scenario->failures[k].repeat);
            fputs("|\n", out);
            rows++;
        }
    }
    if (rows < failed) {
        fprintf(out, "\nand %" PRIu64 " more\n", failed - rows);
    }
}

/* Prints the failures of the corpus that still fail or have diverged. */
static void print_corpus(const struct sweep_report *report, FILE *out)
{
    const struct sweep_corpus *corpus = &report->corpus;
    uint64_t rows = 0;
    for (size_t i = 0; i < corpus->count && rows < MAX_ROWS; i++) {
        const struct sweep_kept *kept = &corpus->items[i];
        if (sweep_kept_state(kept) == REPLAY_STATE_FIXED) {
            continue;
        }
        if (rows == 0) {
            fputs("\n| corpus | what | to reproduce it |\n|---|---|---|\n",
                  out);
        }
        char *text = sweep_kept_text(kept);
        print_cell(out, kept->file);
        print_cell(out, text);
        print_cell(out, kept->run.repeat);
        fputs("|\n", out);
        free(text);
        rows++;
    }
}

static void print_diagram(const struct sweep_report *report, FILE *out)
{
    if (report->diagram != NULL) {
        fprintf(out,
                "\nHow the first failure came about:\n\n```mermaid\n%s```\n",
                report->diagram);
    }
}

/* Prints the summary. Its table says how many rows it leaves out. */
static void print_markdown(const struct sweep_report *report, bool tables,
                           FILE *out)
{
    const struct sweep_summary all = {.program = "raftsim",
                                      .max_alike = UINT64_MAX};
    fputs("### raftsim sweep\n\n```\n", out);
    sweep_print_summary(report, &all, out);
    sweep_print_missing(report, out);
    sweep_print_first(report, out);
    fputs("```\n", out);
    if (tables) {
        print_corpus(report, out);
        print_rows(report, out);
        print_diagram(report, out);
    }
}

/* Adds the summary to the file. Returns false if there is no room for it. */
static bool add_part(const struct sweep_report *report, bool tables, long room,
                     FILE *file)
{
    struct output_capture part;
    output_capture_begin(&part);
    print_markdown(report, tables, part.file);
    char *text = output_capture_end(&part);
    bool fits = (long)part.size <= room;
    if (fits) {
        fwrite(text, 1, part.size, file);
    }
    free(text);
    return fits;
}

/* Appends to a file that earlier commands may have begun. */
static void add_summary(const struct sweep_report *report)
{
    FILE *file = github_open_summary();
    if (file == NULL) {
        return;
    }
    long used = fseek(file, 0, SEEK_END) == 0 ? ftell(file) : 0;
    long room = MAX_SUMMARY_BYTES - used;
    if (!add_part(report, true, room, file) &&
        !add_part(report, false, room, file)) {
        fprintf(stderr,
                "raftsim: %s: the summary of this step is full; for the "
                "results of this sweep, see its output\n",
                github_summary_path());
    }
    github_close_summary(file);
}

void sweep_report_to_github(const struct sweep_report *report, FILE *out)
{
    for (size_t i = 0; i < report->corpus.count; i++) {
        if (sweep_kept_fails(&report->corpus.items[i])) {
            annotate_kept(&report->corpus.items[i], out);
        }
    }
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        for (size_t k = 0; k < scenario->n_failures; k++) {
            annotate(scenario, &scenario->failures[k], out);
        }
    }
    add_summary(report);
}
