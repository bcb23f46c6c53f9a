#define _POSIX_C_SOURCE 200809L

#include "tools/command/failure/duplicates.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/input.h"

static struct duplicate_group *find(struct duplicates *duplicates,
                                    const char *path,
                                    const struct failure *failure)
{
    for (size_t i = 0; i < duplicates->count; i++) {
        struct duplicate_group *one = &duplicates->groups[i];
        if (strcmp(one->path, path) == 0 &&
            strcmp(failure_name(&one->failure), failure_name(failure)) == 0 &&
            strcmp(failure_identifier(&one->failure),
                   failure_identifier(failure)) == 0) {
            return one;
        }
    }
    return NULL;
}

uint64_t duplicates_add(struct duplicates *duplicates, const char *path,
                        const struct failure *failure, uint64_t seed)
{
    struct duplicate_group *one = find(duplicates, path, failure);
    if (one == NULL) {
        duplicates->groups =
            sim_grow(duplicates->groups, &duplicates->capacity,
                     duplicates->count + 1, sizeof *duplicates->groups);
        one = &duplicates->groups[duplicates->count++];
        *one = (struct duplicate_group){
            .path = path, .failure = *failure, .first = seed};
    }
    return ++one->count;
}

void duplicates_print_rest(const struct duplicates *duplicates, uint64_t most,
                           const char *none, FILE *out)
{
    for (size_t i = 0; i < duplicates->count; i++) {
        const struct duplicate_group *one = &duplicates->groups[i];
        if (one->count > most) {
            fprintf(out,
                    "%s: %s failed like seed %" PRIu64
                    "; not %s (--max-alike %" PRIu64 ")\n",
                    input_name(one->path),
                    sim_count(one->count - most, "more seed").text, one->first,
                    none, most);
        }
    }
}

void duplicates_print_hint(const struct duplicates *duplicates,
                           const char *path, uint64_t runs, FILE *out)
{
    for (size_t i = 0; i < duplicates->count && runs > 1; i++) {
        const struct duplicate_group *one = &duplicates->groups[i];
        if (one->count == runs && strcmp(one->path, path) == 0 &&
            one->failure.n_unmet > 0 && one->failure.rule[0] == '\0') {
            fprintf(out,
                    "%s: none of %" PRIu64 " seeds met %s; the expectation "
                    "itself may be wrong\n",
                    input_name(path), runs, one->failure.kind);
        }
    }
}

void duplicates_clear(struct duplicates *duplicates)
{
    free(duplicates->groups);
    *duplicates = (struct duplicates){0};
}

/* --- kinds of which there are enough -------------------------------------- */

/* Lines, each between two newlines. */
#define ENOUGH "RAFTSIM_ENOUGH_ALIKE"

/* Linux starts no process with a longer variable. A kind that does not fit only
 * costs time. */
#define ENOUGH_SIZE 65536u

static char *enough_line(const char *path, const struct failure *failure)
{
    return sim_format("\n%s\t%s\t%s\n", path, failure_name(failure),
                      failure_identifier(failure));
}

void duplicates_announce_enough(const char *path, const struct failure *failure)
{
    const char *before = getenv(ENOUGH);
    char *line = enough_line(path, failure);
    char *all = sim_format("%s%s", before != NULL ? before : "", line);
    if (strlen(all) < ENOUGH_SIZE) {
        setenv(ENOUGH, all, 1);
    }
    free(all);
    free(line);
}

bool duplicates_are_enough(const char *path, const struct failure *failure)
{
    const char *all = getenv(ENOUGH);
    char *line = enough_line(path, failure);
    bool found = all != NULL && strstr(all, line) != NULL;
    free(line);
    return found;
}
