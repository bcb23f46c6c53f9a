#include "tools/report/ending.h"

#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/cli/github.h"
#include "tools/cli/input.h"

void ending_add(struct ending *ending, const char *path, const char *title,
                const char *problem, const char *command)
{
    ending->failures = sim_grow(ending->failures, &ending->capacity,
                                ending->count + 1, sizeof *ending->failures);
    ending->failures[ending->count++] = (struct ending_failure){
        .path = sim_strdup(path),
        .title = sim_strdup(title),
        .problem = sim_strdup(problem),
        .command = sim_strdup(command),
    };
}

void ending_print(const struct ending *ending, FILE *out)
{
    if (ending->count > 0) {
        fputs("\nFailures:\n", out);
    }
    for (size_t i = 0; i < ending->count; i++) {
        const struct ending_failure *failure = &ending->failures[i];
        fprintf(out, "  %s%s%s: %s\n    %s\n", input_name(failure->path),
                failure->title[0] != '\0' ? ", " : "", failure->title,
                failure->problem, failure->command);
    }
}

void ending_tell_github(const struct ending *ending, FILE *out)
{
    for (size_t i = 0;
         i < ending->count && i < GITHUB_MAX_ANNOTATIONS && github_is_reading();
         i++) {
        const struct ending_failure *failure = &ending->failures[i];
        struct sim_text title = {0};
        sim_text_add(&title, "raftsim%s%s",
                     failure->title[0] != '\0' ? ": " : "", failure->title);
        github_annotate(failure->path, title.bytes, failure->problem,
                        failure->command, out);
        free(title.bytes);
    }
}

void ending_clear(struct ending *ending)
{
    for (size_t i = 0; i < ending->count; i++) {
        free(ending->failures[i].path);
        free(ending->failures[i].title);
        free(ending->failures[i].problem);
        free(ending->failures[i].command);
    }
    free(ending->failures);
    *ending = (struct ending){0};
}
