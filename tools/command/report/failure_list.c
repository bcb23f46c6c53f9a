#include "tools/command/report/failure_list.h"

#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/cli/github.h"
#include "tools/command/cli/input.h"
#include "tools/command/process/child.h"

static size_t size_of(size_t capacity)
{
    return sizeof(struct ending) + capacity * sizeof(struct ending_entry);
}

struct ending *ending_new(size_t capacity)
{
    struct ending *ending = child_share(size_of(capacity));
    ending->capacity = capacity;
    return ending;
}

void ending_add(struct ending *ending, const char *path, const char *title,
                const char *problem, const char *command)
{
    if (ending->count < ending->capacity) {
        struct ending_entry *failure = &ending->failures[ending->count++];
        failure->path = path;
        snprintf(failure->title, sizeof failure->title, "%s", title);
        snprintf(failure->problem, sizeof failure->problem, "%s", problem);
        snprintf(failure->command, sizeof failure->command, "%s", command);
    }
}

void ending_print(const struct ending *ending, FILE *out)
{
    if (ending->count > 0) {
        fputs("\nFailures:\n", out);
    }
    for (size_t i = 0; i < ending->count; i++) {
        const struct ending_entry *failure = &ending->failures[i];
        fprintf(out, "  %s%s%s: %s\n    %s\n", input_name(failure->path),
                failure->title[0] != '\0' ? ", " : "", failure->title,
                failure->problem, failure->command);
    }
}

void ending_annotate(const struct ending *ending, FILE *out)
{
    for (size_t i = 0; i < ending->count; i++) {
        const struct ending_entry *failure = &ending->failures[i];
        char *title =
            sim_format("raftsim%s%s", failure->title[0] != '\0' ? ": " : "",
                       failure->title);
        github_annotate("error", failure->path, 0, title, failure->problem,
                        failure->command, out);
        free(title);
    }
}

void ending_free(struct ending *ending)
{
    child_unshare(ending, size_of(ending->capacity));
}
