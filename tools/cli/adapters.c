#define _POSIX_C_SOURCE 200809L

#include "tools/cli/adapters.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/cli/command.h"
#include "tools/cli/self.h"

/* DIRECTORY/NAME.so, to be freed; NULL if there is no such file. */
static char *in_directory(const char *directory, size_t size, const char *name)
{
    struct sim_text path = {0};
    sim_text_add(&path, "%.*s/%s.so", (int)size, directory, name);
    if (size > 0 && access(path.bytes, R_OK) == 0) {
        return path.bytes;
    }
    free(path.bytes);
    return NULL;
}

/* Along a list with ':'. */
static char *along(const char *list, const char *name)
{
    char *path = NULL;
    while (list != NULL && path == NULL) {
        size_t size = strcspn(list, ":");
        path = in_directory(list, size, name);
        list = list[size] == ':' ? list + size + 1 : NULL;
    }
    return path;
}

char *adapters_find(const char *word)
{
    if (strchr(word, '/') != NULL) {
        return sim_strdup(word);
    }
    char *path = along(getenv("RAFTSIM_NODES"), word);
    char *folders[] = {self_beside("nodes"),
                       self_installed(RAFTSIM_NODE_DIRECTORY)};
    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        if (path == NULL) {
            path = in_directory(folders[i], strlen(folders[i]), word);
        }
        free(folders[i]);
    }
    return path;
}

struct names {
    void (*visit)(const char *name, void *context);
    void *context;
};

static void visit_folder(const char *path, size_t size,
                         const struct names *names)
{
    struct sim_text folder = {0};
    sim_text_add(&folder, "%.*s", (int)size, path);
    DIR *stream = opendir(folder.bytes);
    const struct dirent *entry;
    while (stream != NULL && (entry = readdir(stream)) != NULL) {
        size_t length = strlen(entry->d_name);
        if (length > 3 && strcmp(entry->d_name + length - 3, ".so") == 0) {
            struct sim_text name = {0};
            sim_text_add(&name, "%.*s", (int)length - 3, entry->d_name);
            names->visit(name.bytes, names->context);
            free(name.bytes);
        }
    }
    if (stream != NULL) {
        closedir(stream);
    }
    free(folder.bytes);
}

void adapters_each_name(void (*visit)(const char *name, void *context),
                        void *context)
{
    struct names names = {visit, context};
    char *folders[] = {self_beside("nodes"),
                       self_installed(RAFTSIM_NODE_DIRECTORY)};
    visit(NODE_BUILTIN, context);
    for (const char *list = getenv("RAFTSIM_NODES"); list != NULL;) {
        size_t size = strcspn(list, ":");
        visit_folder(list, size, &names);
        list = list[size] == ':' ? list + size + 1 : NULL;
    }
    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        visit_folder(folders[i], strlen(folders[i]), &names);
        free(folders[i]);
    }
}
