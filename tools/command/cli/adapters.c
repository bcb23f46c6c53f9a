#include "tools/command/cli/adapters.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/self.h"

static void add_shipped_folders(struct strvec *folders)
{
    strvec_take(folders, self_sibling_path("nodes"));
    strvec_take(folders, self_installed(RAFTSIM_NODE_DIRECTORY));
}

/* Returns the folders of adapters in the order of the search, to be freed. */
static struct strvec list_folders(void)
{
    struct strvec folders = {0};
    for (const char *list = getenv("RAFTSIM_NODES"); list != NULL;) {
        size_t size = strcspn(list, ":");
        if (size > 0) {
            strvec_add(&folders, "%.*s", (int)size, list);
        }
        list = list[size] == ':' ? list + size + 1 : NULL;
    }
    add_shipped_folders(&folders);
    return folders;
}

static void add_names(struct strvec *all, const char *folder,
                      const char *suffix)
{
    struct strvec names;
    folder_stems(folder, suffix, &names);
    for (size_t i = 0; i < names.count; i++) {
        /* The kit "go" builds folders. */
        if (strcmp(names.items[i], "go") != 0 &&
            !strvec_has(all, names.items[i])) {
            strvec_add(all, "%s", names.items[i]);
        }
    }
    strvec_free(&names);
}

/* Frees `folders`. */
static char *find_in(struct strvec folders, const char *name,
                     const char *suffix)
{
    char *path = NULL;
    for (size_t i = 0; i < folders.count && path == NULL; i++) {
        path = sim_format("%s/%s%s", folders.items[i], name, suffix);
        if (access(path, R_OK) != 0) {
            free(path);
            path = NULL;
        }
    }
    strvec_free(&folders);
    return path;
}

char *adapters_file(const char *name, const char *suffix)
{
    return find_in(list_folders(), name, suffix);
}

/* Frees `path`, which may be NULL. */
static char *resolve(char *path)
{
    char *real = path != NULL ? realpath(path, NULL) : NULL;
    free(path);
    return real;
}

char *adapters_shipped_file(const char *name, const char *suffix)
{
    struct strvec folders = {0};
    add_shipped_folders(&folders);
    char *shipped = resolve(find_in(folders, name, suffix));
    char *found = resolve(adapters_file(name, suffix));
    if (shipped == NULL || found == NULL || strcmp(shipped, found) != 0) {
        free(found);
        found = NULL;
    }
    free(shipped);
    return found;
}

char *adapters_find(const char *word)
{
    return strchr(word, '/') != NULL ? sim_strdup(word)
                                     : adapters_file(word, ".so");
}

struct strvec adapters_names(void)
{
    struct strvec folders = list_folders();
    struct strvec all = {0};
    strvec_add(&all, "%s", NODE_BUILTIN);
    for (size_t i = 0; i < folders.count; i++) {
        add_names(&all, folders.items[i], ".so");
        add_names(&all, folders.items[i], ".kit");
        char *servers = sim_format("%s/servers", folders.items[i]);
        add_names(&all, servers, ".json");
        free(servers);
    }
    strvec_free(&folders);
    return all;
}
