#include "tools/command/cli/self.h"

#include <fcntl.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/text_file.h"

char *self_path(const char *program)
{
    const char *at = strchr(program, '/') == NULL ? getenv("PATH") : NULL;
    while (at != NULL) {
        /* An empty item of PATH is the current directory. */
        size_t size = strcspn(at, ":");
        char *path = sim_format("%.*s/%s", size > 0 ? (int)size : 1,
                                size > 0 ? at : ".", program);
        if (access(path, X_OK) == 0) {
            return path;
        }
        free(path);
        at = at[size] == ':' ? at + size + 1 : NULL;
    }
    return sim_strdup(program);
}

int self_open(void)
{
    return open("/proc/self/exe", O_RDONLY | O_CLOEXEC);
}

char *self_sibling_path(const char *name)
{
    char self[4096];
    ssize_t size = readlink("/proc/self/exe", self, sizeof self);
    while (size > 0 && self[size - 1] != '/') {
        size--;
    }
    return sim_format("%.*s%s", size > 0 ? (int)size : 0, self, name);
}

char *self_installed(const char *path)
{
    static const char configured[] = RAFTSIM_PREFIX;
    static const char programs[] = RAFTSIM_BIN_DIRECTORY;
    size_t size = sizeof configured - 1;
    if (strncmp(path, configured, size) != 0 ||
        strncmp(programs, configured, size) != 0) {
        return sim_strdup(path);
    }
    /* The present prefix is this program's folder without an ending like
     * "/bin/". */
    char *folder = self_sibling_path("");
    char *ending = sim_format("%s/", programs + size);
    int prefix = (int)strlen(folder) - (int)strlen(ending);
    char *moved = prefix >= 0 && strcmp(folder + prefix, ending) == 0
                      ? sim_format("%.*s%s", prefix, folder, path + size)
                      : NULL;
    free(ending);
    free(folder);
    if (moved != NULL && access(moved, F_OK) == 0) {
        return moved;
    }
    free(moved);
    return sim_strdup(path);
}

static bool is_installed(void)
{
    struct stat own;
    struct stat installed;
    char *path = self_installed(RAFTSIM_BIN_DIRECTORY "/raftsim");
    bool is = stat("/proc/self/exe", &own) == 0 &&
              stat(path, &installed) == 0 && own.st_dev == installed.st_dev &&
              own.st_ino == installed.st_ino;
    free(path);
    return is;
}

char *self_revision(void)
{
    size_t size;
    char *path = is_installed()
                     ? self_installed(RAFTSIM_GUIDES "/raftsim-revision")
                     : self_sibling_path("raftsim-revision");
    char *text = text_file_read(path, &size);
    free(path);
    if (text == NULL) {
        return sim_strdup("");
    }
    text[strcspn(text, "\n")] = '\0';
    return text;
}
