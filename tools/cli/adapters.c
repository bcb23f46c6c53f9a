#define _POSIX_C_SOURCE 200809L

#include "tools/cli/adapters.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/cli/arguments.h"
#include "tools/cli/command.h"
#include "tools/cli/folder.h"
#include "tools/cli/self.h"

/* Where adapters are looked for, in that order; to be freed. */
static struct arguments list_folders(void)
{
    struct arguments folders = {0};
    char *beside = self_beside("nodes");
    char *installed = self_installed(RAFTSIM_NODE_DIRECTORY);
    for (const char *list = getenv("RAFTSIM_NODES"); list != NULL;) {
        size_t size = strcspn(list, ":");
        if (size > 0) {
            arguments_add(&folders, "%.*s", (int)size, list);
        }
        list = list[size] == ':' ? list + size + 1 : NULL;
    }
    arguments_add(&folders, "%s", beside);
    arguments_add(&folders, "%s", installed);
    free(beside);
    free(installed);
    return folders;
}

char *adapters_find(const char *word)
{
    if (strchr(word, '/') != NULL) {
        return sim_strdup(word);
    }
    struct arguments folders = list_folders();
    char *path = NULL;
    for (size_t i = 0; i < folders.count && path == NULL; i++) {
        path = sim_format("%s/%s.so", folders.argv[i], word);
        if (access(path, R_OK) != 0) {
            free(path);
            path = NULL;
        }
    }
    arguments_free(&folders);
    return path;
}

struct arguments adapters_names(void)
{
    struct arguments folders = list_folders();
    struct arguments all = {0};
    arguments_add(&all, "%s", NODE_BUILTIN);
    for (size_t i = 0; i < folders.count; i++) {
        struct arguments names;
        folder_stems(folders.argv[i], ".so", &names);
        for (size_t k = 0; k < names.count; k++) {
            arguments_add(&all, "%s", names.argv[k]);
        }
        arguments_free(&names);
    }
    arguments_free(&folders);
    return all;
}
