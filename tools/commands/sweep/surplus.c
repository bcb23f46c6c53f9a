/* Failures that are alike (tools/failure/alike.h): only the first of a kind are
 * kept.
 *
 * Each worker keeps the first among its own seeds, and does not know of the
 * others. So when a batch is told, in order, the files beyond the limit are
 * removed again: which ones stay does not depend on the number of workers. A
 * file that was there before the sweep is never removed. */
#define _POSIX_C_SOURCE 200809L

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/commands/sweep/internal.h"
#include "tools/failure/artifact.h"

bool sweep__is_surplus(const struct sweeper *sweeper, const struct unit *unit,
                       const struct sweep_failure *failure)
{
    uint64_t before = 0;
    for (const struct sweep_failure *one = unit->failures; one != failure;
         one++) {
        before += strcmp(one->what, failure->what) == 0 &&
                          strcmp(one->kind, failure->kind) == 0
                      ? 1
                      : 0;
    }
    return before >= sweeper->sweep->options.request.max_alike ||
           alike_is_enough(sweeper->sweep->options.scenarios[unit->scenario],
                           failure->what, failure->kind);
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

void sweep__note_files(struct sweeper *sweeper)
{
    DIR *folder = opendir(sweeper->sweep->options.request.failures);
    if (folder == NULL) {
        return; /* it is made with the first failure */
    }
    for (struct dirent *entry; (entry = readdir(folder)) != NULL;) {
        sweeper->files = sim_grow(sweeper->files, &sweeper->files_capacity,
                                  sweeper->n_files + 1, sizeof *sweeper->files);
        sweeper->files[sweeper->n_files++] = sim_strdup(entry->d_name);
    }
    closedir(folder);
    qsort(sweeper->files, sweeper->n_files, sizeof *sweeper->files,
          compare_names);
}

void sweep__remove_file(const struct sweeper *sweeper, uint32_t scenario,
                        const struct sweep_failure *failure)
{
    const char *folder = sweeper->sweep->options.request.failures;
    char *path = sweep_failure_path(sweeper->sweep, scenario, failure);
    const char *name = path + strlen(folder) + 1;
    if (sweeper->n_files == 0 ||
        bsearch(&name, sweeper->files, sweeper->n_files, sizeof *sweeper->files,
                compare_names) == NULL) {
        unlink(path); /* there may be none */
    }
    free(path);
}

void sweep__free_files(struct sweeper *sweeper)
{
    for (size_t i = 0; i < sweeper->n_files; i++) {
        free(sweeper->files[i]);
    }
    free(sweeper->files);
}
