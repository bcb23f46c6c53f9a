#include "tools/report/files.h"

#include <stdlib.h>
#include <string.h>

#include "tools/cli/atomic_file.h"
#include "tools/cli/input.h"
#include "tools/cli/option_types.h"
#include "tools/cli/output.h"

const struct option_row report_files_rows[] = {
    {.name = "json",
     .value = "FILE",
     .type = &option_text,
     .offset = offsetof(struct report_files, json),
     .hint = HINT_FILE,
     .help = "Write the report as JSON, for programs and for 'raftsim merge'. "
             "'-' is standard output; the text for people then goes to "
             "standard error."},
    {.name = "junit",
     .value = "FILE",
     .type = &option_text,
     .offset = offsetof(struct report_files, junit),
     .hint = HINT_FILE,
     .help = "Write the report as JUnit XML, with a test case for each "
             "scenario, and for each failure of the corpus."},
    {0},
};

static bool is_stdout(const char *path)
{
    return path != NULL && strcmp(path, "-") == 0;
}

static bool check(const char *option, const char *path, enum file_kind kind)
{
    return path == NULL || is_stdout(path) ||
           (output_may_replace(option, path, kind) && atomic_file_probe(path));
}

bool report_files_check(const struct report_files *files,
                        enum file_kind of_json)
{
    if (files->json != NULL && files->junit != NULL &&
        (strcmp(files->json, files->junit) == 0 ||
         input_is_same_file(files->json, files->junit))) {
        fprintf(stderr,
                "raftsim: --json and --junit both write to %s; give each its "
                "own file\n",
                is_stdout(files->json) ? "standard output" : files->json);
        return false;
    }
    return check("--json", files->json, of_json) &&
           check("--junit", files->junit, FILE_JUNIT);
}

FILE *report_files_out(const struct report_files *files)
{
    return is_stdout(files->json) || is_stdout(files->junit) ? stderr : stdout;
}

bool report_files_put(const char *path, char *text)
{
    bool good = true;
    if (is_stdout(path)) {
        good = fputs(text, stdout) >= 0;
    } else {
        good = atomic_file_write(path, text, strlen(text));
    }
    free(text);
    return good;
}
