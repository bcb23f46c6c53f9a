/* Writes the reports of a verdict, and passes it to GitHub. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "tools/command/cli/github.h"
#include "tools/command/subcommands/test/screen.h"

static void annotate(const struct test_verdict *verdict, const char *program,
                     FILE *out)
{
    uint32_t count = 0;
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        if (finding->is_allowed || test_cause_of(verdict, finding) != finding ||
            count++ >= GITHUB_MAX_ANNOTATIONS) {
            continue;
        }
        char *command =
            test_command_for(verdict, &finding->example, program, "explain");
        const char *title = failure_check_name(&finding->id);
        const struct diagnosis_place *place =
            diagnosis_first_place(&finding->example.diagnosis);
        const char *file = place != NULL ? place->frames->file : NULL;
        uint64_t line = place != NULL ? place->frames->line : 0;
        if (test_is_warning(verdict, finding)) {
            char *warning = test_warning(finding);
            github_warn(file, line, title, warning, command, out);
            free(warning);
        } else {
            github_annotate(file, line, title, finding->example.text, command,
                            out);
        }
        free(command);
    }
}

/* Appends the step's summary. An error here does not fail the test. */
static void add_summary(const struct test_verdict *verdict, const char *program,
                        const char *path)
{
    FILE *file = fopen(path, "a");
    if (file != NULL) {
        fputs("### raftsim test\n\n```\n", file);
        test_print(verdict, program, file);
        fputs("```\n", file);
    }
    if (file == NULL || fclose(file) != 0) {
        fprintf(stderr, "raftsim: cannot add to the summary %s: %s\n", path,
                strerror(errno));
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
    if (github_is_reading()) {
        annotate(verdict, program, report_files_out(files));
    }
    if (github_summary_path() != NULL) {
        add_summary(verdict, program, github_summary_path());
    }
    return good;
}
