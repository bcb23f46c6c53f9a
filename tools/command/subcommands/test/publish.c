/* Writes the report files of `raftsim test`, and reports to GitHub Actions. */
#include <stdio.h>
#include <stdlib.h>

#include "tools/command/cli/github.h"
#include "tools/command/host/program/lines.h"
#include "tools/command/report/files.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failure.h"

static void annotate_causes_for_github(const struct test_verdict *verdict,
                                       const char *program, FILE *out)
{
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        if (finding->is_allowed || finding->is_skipped ||
            !test_is_cause(verdict, finding)) {
            continue;
        }
        char *command = test_next_command(verdict, finding, program);
        const char *title = failure_check_name(&finding->id);
        const struct diagnosis_location *location =
            diagnosis_guilty_location(&finding->example.run.diagnosis);
        uint64_t line = location != NULL ? location->frames->line : 0;
        const char *file = line > 0 ? location->frames->file : NULL;
        github_annotate("error", file, line, title, finding->example.text,
                        command, out);
        free(command);
    }
}

bool test_publish(const struct test_verdict *verdict,
                  const struct report_files *files, const char *program)
{
    bool good = files->json == NULL ||
                output_put(files->json, test_verdict_json(verdict));
    if (files->junit != NULL) {
        good = output_put(files->junit, test_verdict_junit(verdict, program)) &&
               good;
    }
    if (files->lcov != NULL) {
        if (verdict->lines.count == 0) {
            fputs("raftsim: --lcov: this node did not tell which of its lines "
                  "ran, so the file has none; build an adapter with "
                  "--coverage\n",
                  stderr);
        }
        good = output_put(files->lcov, lines_lcov(&verdict->lines)) && good;
    }
    annotate_causes_for_github(verdict, program, report_files_out(files));
    if (github_summary_path() != NULL) {
        struct output_capture text;
        output_capture_begin(&text);
        test_print(verdict, program, text.file);
        github_add_summary("test", output_capture_end(&text), "");
        free(text.text);
    }
    return good;
}
