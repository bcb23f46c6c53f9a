#define _POSIX_C_SOURCE 200809L

#include "tools/command/cli/self.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"

/* Returns the program's path in the directory, or NULL. An empty item of PATH
 * is the current directory. */
static char *in_directory(const char *directory, size_t size,
                          const char *program)
{
    char *path = sim_format("%.*s/%s", size > 0 ? (int)size : 1,
                            size > 0 ? directory : ".", program);
    if (access(path, X_OK) == 0) {
        return path;
    }
    free(path);
    return NULL;
}

char *self_path(const char *program)
{
    const char *at = getenv("PATH");
    if (strchr(program, '/') != NULL) {
        return sim_strdup(program);
    }
    while (at != NULL) {
        size_t size = strcspn(at, ":");
        char *path = in_directory(at, size, program);
        if (path != NULL) {
            return path;
        }
        at = at[size] == ':' ? at + size + 1 : NULL;
    }
    return sim_strdup(program);
}

char *self_beside(const char *name)
{
    char self[4096];
    ssize_t size = readlink("/proc/self/exe", self, sizeof self);
    while (size > 0 && self[size - 1] != '/') {
        size--;
    }
    return sim_format("%.*s%s", size > 0 ? (int)size : 0, self, name);
}

/* Finds the prefix of this program: its folder without the ending `folder`
 * ("/bin"). Returns false if the folder does not end so. */
static bool find_prefix(const char *folder, char *prefix, size_t room)
{
    ssize_t size = readlink("/proc/self/exe", prefix, room - 1);
    size_t length = strlen(folder);
    if (size <= 0) {
        return false;
    }
    prefix[size] = '\0';
    *strrchr(prefix, '/') = '\0';
    size_t end = strlen(prefix);
    if (end < length || strcmp(prefix + end - length, folder) != 0) {
        return false;
    }
    prefix[end - length] = '\0';
    return true;
}

char *self_installed(const char *path)
{
    static const char configured[] = RAFTSIM_PREFIX;
    static const char programs[] = RAFTSIM_BIN_DIRECTORY;
    size_t size = sizeof configured - 1;
    char prefix[4096];
    if (strncmp(path, configured, size) != 0 ||
        strncmp(programs, configured, size) != 0 ||
        !find_prefix(programs + size, prefix, sizeof prefix)) {
        return sim_strdup(path);
    }
    char *moved = sim_format("%s%s", prefix, path + size);
    if (access(moved, F_OK) == 0) {
        return moved;
    }
    free(moved);
    return sim_strdup(path);
}
