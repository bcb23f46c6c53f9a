/* Reports a sweep (a run of many seeds) to GitHub Actions: as annotations on
 * the output, and as a job summary in Markdown. The corpus is the saved
 * failures that it replayed; `kept` is one of them. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/cli/github.h"
#include "tools/command/cli/output.h"
#include "tools/command/report/wording.h"
#include "tools/command/subcommands/sweep/report.h"
#include "tools/command/triage/failure/failure.h"

/* A table in the summary has at most this many rows. */
#define MAX_ROWS 100u

static void annotate_corpus_failure(const struct sweep_kept *kept, FILE *out)
{
    char *text = sweep_kept_text(kept);
    char *title = sim_format("raftsim: corpus, %s", kept->file);
    github_annotate("error", NULL, 0, title, text, kept->run.repro_command,
                    out);
    free(title);
    free(text);
}

/* Prints "| " and the text of a table cell, escaped for Markdown. */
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

static void print_failure_table(const struct sweep_report *report, FILE *out)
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
            print_cell(
                out, wording_of_failure(&scenario->failures[k].id, NULL).text);
            print_cell(out, scenario->failures[k].repro_command);
            fputs("|\n", out);
            rows++;
        }
    }
    if (rows < failed) {
        fprintf(out, "\nand %" PRIu64 " more\n", failed - rows);
    }
}

/* Prints the failures of the corpus that still fail or have diverged. */
static void print_corpus_table(const struct sweep_report *report, FILE *out)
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
        print_cell(out, kept->run.repro_command);
        fputs("|\n", out);
        free(text);
        rows++;
    }
}

static void add_job_summary(const struct sweep_report *report)
{
    const struct sweep_summary all = {.program = "raftsim",
                                      .max_alike = UINT64_MAX};
    struct output_capture text;
    struct output_capture details;
    output_capture_begin(&text);
    sweep_print_summary(report, &all, text.file);
    sweep_print_missing(report, text.file);
    sweep_print_first(report, text.file);
    sweep_print_verdict(report, text.file);
    output_capture_begin(&details);
    print_corpus_table(report, details.file);
    print_failure_table(report, details.file);
    if (report->diagram != NULL) {
        fprintf(details.file,
                "\nHow the first failure came about:\n\n```mermaid\n%s```\n",
                report->diagram);
    }
    github_add_summary("sweep", output_capture_end(&text),
                       output_capture_end(&details));
    free(text.text);
    free(details.text);
}

void sweep_report_to_github(const struct sweep_report *report, FILE *out)
{
    for (size_t i = 0; i < report->corpus.count; i++) {
        if (sweep_kept_fails(&report->corpus.items[i])) {
            annotate_corpus_failure(&report->corpus.items[i], out);
        }
    }
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        for (size_t k = 0; k < scenario->n_failures; k++) {
            const struct failed_run *failure = &scenario->failures[k];
            github_annotate(
                "error", scenario->path, 0,
                sim_phrase("raftsim: seed %" PRIu64, failure->seed).text,
                wording_of_failure(&failure->id, NULL).text,
                failure->repro_command, out);
        }
    }
    if (github_summary_path() != NULL) {
        add_job_summary(report);
    }
}
