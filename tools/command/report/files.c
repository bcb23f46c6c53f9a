#include "tools/command/report/files.h"

#include <stdio.h>

#include "tools/command/cli/option_types.h"

const struct option_row report_files_rows[] = {
    {.name = "json",
     .value = "FILE",
     OPTION_FIELD(struct report_files, json),
     .hint = HINT_FILE,
     .help = "Write the report as JSON, for programs and for 'raftsim merge'. "
             "'-' is standard output; the text for people then goes to "
             "standard error."},
    {.name = "junit",
     .value = "FILE",
     OPTION_FIELD(struct report_files, junit),
     .hint = HINT_FILE,
     .help = "Write the report as JUnit XML, with a test case for each "
             "scenario, and for each failure of the corpus."},
    {0},
};

const struct option_row report_lcov_rows[] = {
    {.name = "lcov",
     .value = "FILE",
     OPTION_FIELD(struct report_files, lcov),
     .hint = HINT_FILE,
     .help = "Write which of the Raft's own lines the test has run, as an LCOV "
             "tracefile for coverage tools. Each line has the count 0 or 1."},
    {0},
};

bool report_files_check(const struct report_files *files,
                        enum file_kind json_kind)
{
    const struct output_file all[] = {{"--json", files->json, json_kind},
                                      {"--junit", files->junit, FILE_JUNIT},
                                      {"--lcov", files->lcov, FILE_LCOV}};
    return output_check_all(all, 3);
}

void report_files_warn_of_builtin(const struct report_files *files,
                                  const char *pages, const char *node)
{
    if (node == NULL && (files->json != NULL || files->junit != NULL ||
                         files->lcov != NULL || pages != NULL)) {
        fputs("raftsim: warning: without --node, this report is about the "
              "built-in Raft and not your Raft; give --node YOUR_RAFT, or "
              "--node builtin\n",
              stderr);
    }
}

FILE *report_files_out(const struct report_files *files)
{
    return output_is_stdout(files->json) || output_is_stdout(files->junit) ||
                   output_is_stdout(files->lcov)
               ? stderr
               : stdout;
}
