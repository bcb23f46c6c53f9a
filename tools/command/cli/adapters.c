#define _POSIX_C_SOURCE 200809L

#include "tools/command/cli/adapters.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/arguments.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/self.h"

/* Returns the folders of adapters in the order of the search, to be freed. */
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

static void add_names(struct arguments *all, const char *folder,
                      const char *suffix)
{
    struct arguments names;
    folder_stems(folder, suffix, &names);
    for (size_t i = 0; i < names.count; i++) {
        /* The kit "go" builds folders. */
        if (strcmp(names.argv[i], "go") != 0 &&
            !arguments_have(all, names.argv[i])) {
            arguments_add(all, "%s", names.argv[i]);
        }
    }
    arguments_free(&names);
}

char *adapters_file(const char *name, const char *suffix)
{
    struct arguments folders = list_folders();
    char *path = NULL;
    for (size_t i = 0; i < folders.count && path == NULL; i++) {
        path = sim_format("%s/%s%s", folders.argv[i], name, suffix);
        if (access(path, R_OK) != 0) {
            free(path);
            path = NULL;
        }
    }
    arguments_free(&folders);
    return path;
}

char *adapters_find(const char *word)
{
    return strchr(word, '/') != NULL ? sim_strdup(word)
                                     : adapters_file(word, ".so");
}

struct arguments adapters_names(void)
{
    struct arguments folders = list_folders();
    struct arguments all = {0};
    arguments_add(&all, "%s", NODE_BUILTIN);
    for (size_t i = 0; i < folders.count; i++) {
        add_names(&all, folders.argv[i], ".so");
        add_names(&all, folders.argv[i], ".kit");
        char *servers = sim_format("%s/servers", folders.argv[i]);
        add_names(&all, servers, ".json");
        free(servers);
    }
    arguments_free(&folders);
    return all;
}
