#include "tools/command/report/failure_list.h"

#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/cli/github.h"
#include "tools/command/cli/input.h"
#include "tools/command/workers/process/child.h"

static size_t size_of(size_t capacity)
{
    return sizeof(struct failure_list) +
           capacity * sizeof(struct failure_list_entry);
}

struct failure_list *failure_list_new(size_t capacity)
{
    struct failure_list *list = child_share(size_of(capacity));
    list->capacity = capacity;
    return list;
}

void failure_list_add(struct failure_list *list, const char *path,
                      const char *title, const char *problem,
                      const char *command)
{
    if (list->count < list->capacity) {
        struct failure_list_entry *failure = &list->entries[list->count++];
        failure->path = path;
        snprintf(failure->title, sizeof failure->title, "%s", title);
        snprintf(failure->problem, sizeof failure->problem, "%s", problem);
        snprintf(failure->command, sizeof failure->command, "%s", command);
    }
}

void failure_list_print(const struct failure_list *list, FILE *out)
{
    if (list->count > 0) {
        fputs("\nFailures:\n", out);
    }
    for (size_t i = 0; i < list->count; i++) {
        const struct failure_list_entry *failure = &list->entries[i];
        fprintf(out, "  %s%s%s: %s\n    %s\n", input_name(failure->path),
                failure->title[0] != '\0' ? ", " : "", failure->title,
                failure->problem, failure->command);
    }
}

void failure_list_annotate(const struct failure_list *list, FILE *out)
{
    for (size_t i = 0; i < list->count; i++) {
        const struct failure_list_entry *failure = &list->entries[i];
        char *title =
            sim_format("raftsim%s%s", failure->title[0] != '\0' ? ": " : "",
                       failure->title);
        github_annotate("error", failure->path, 0, title, failure->problem,
                        failure->command, out);
        free(title);
    }
}

void failure_list_free(struct failure_list *list)
{
    child_unshare(list, size_of(list->capacity));
}
