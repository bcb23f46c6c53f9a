#include "tools/command/triage/failure/duplicates.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/cli/input.h"

static struct duplicate_group *find(struct duplicates *duplicates,
                                    const char *path,
                                    const struct failure *failure)
{
    for (size_t i = 0; i < duplicates->count; i++) {
        struct duplicate_group *group = &duplicates->groups[i];
        if (strcmp(group->path, path) == 0 &&
            strcmp(group->failure.site, failure->site) == 0 &&
            strcmp(failure_name(&group->failure), failure_name(failure)) == 0 &&
            strcmp(failure_identifier(&group->failure),
                   failure_identifier(failure)) == 0) {
            return group;
        }
    }
    return NULL;
}

uint64_t duplicates_add(struct duplicates *duplicates, const char *path,
                        const struct failure *failure, uint64_t seed)
{
    struct duplicate_group *group = find(duplicates, path, failure);
    if (group != NULL) {
        return ++group->count;
    }
    struct duplicate_group first = {
        .path = path, .failure = *failure, .first_seed = seed, .count = 1};
    SIM_PUSH(duplicates->groups, duplicates->count, duplicates->capacity,
             first);
    return 1;
}

void duplicates_print_rest(const struct duplicates *duplicates,
                           uint64_t max_shown, const char *skipped_action,
                           FILE *out)
{
    for (size_t i = 0; i < duplicates->count; i++) {
        const struct duplicate_group *group = &duplicates->groups[i];
        if (group->count > max_shown) {
            fprintf(out,
                    "%s: %s failed like seed %" PRIu64
                    "; not %s (--max-alike %" PRIu64 ")\n",
                    input_name(group->path),
                    sim_count(group->count - max_shown, "more seed").text,
                    group->first_seed, skipped_action, max_shown);
        }
    }
}

void duplicates_print_hint(const struct duplicates *duplicates,
                           const char *path, uint64_t runs, FILE *out)
{
    for (size_t i = 0; i < duplicates->count && runs > 1; i++) {
        const struct duplicate_group *group = &duplicates->groups[i];
        if (group->count == runs && strcmp(group->path, path) == 0 &&
            group->failure.n_unmet > 0 && group->failure.rule[0] == '\0') {
            fprintf(out,
                    "%s: none of %" PRIu64 " seeds met %s; the expectation "
                    "itself may be wrong\n",
                    input_name(path), runs, group->failure.kind);
        }
    }
}

void duplicates_clear(struct duplicates *duplicates)
{
    free(duplicates->groups);
    *duplicates = (struct duplicates){0};
}

/* --- groups that need no more saved runs ---------------------------------- */

/* The variable has a line for each such group, between two newlines. */
#define ENOUGH_VARIABLE "RAFTSIM_ENOUGH_ALIKE"

/* Linux starts no process with a longer variable. A kind that does not fit only
 * costs time. */
#define ENOUGH_SIZE 65536u

static char *enough_line(const char *path, const struct failure *failure)
{
    return sim_format("\n%s\t%s\t%s%s\n", path, failure_name(failure),
                      failure_identifier(failure), failure->site);
}

void duplicates_announce_enough(const char *path, const struct failure *failure)
{
    const char *before = getenv(ENOUGH_VARIABLE);
    char *line = enough_line(path, failure);
    char *all = sim_format("%s%s", before != NULL ? before : "", line);
    if (strlen(all) < ENOUGH_SIZE) {
        setenv(ENOUGH_VARIABLE, all, 1);
    }
    free(all);
    free(line);
}

bool duplicates_are_enough(const char *path, const struct failure *failure)
{
    const char *all = getenv(ENOUGH_VARIABLE);
    char *line = enough_line(path, failure);
    bool found = all != NULL && strstr(all, line) != NULL;
    free(line);
    return found;
}
