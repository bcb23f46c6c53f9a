#include "tools/command/cli/folder.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

bool folder_stems(const char *folder, const char *suffix, struct strvec *names)
{
    size_t end = strlen(suffix);
    *names = (struct strvec){0};
    DIR *stream = opendir(folder);
    if (stream == NULL) {
        return false;
    }
    for (struct dirent *entry; (entry = readdir(stream)) != NULL;) {
        size_t size = strlen(entry->d_name);
        if (size > end && strcmp(entry->d_name + size - end, suffix) == 0) {
            strvec_add(names, "%.*s", (int)(size - end), entry->d_name);
        }
    }
    closedir(stream);
    strvec_sort(names);
    return true;
}

bool folder_is_json_name(const char *name)
{
    const char *ending = strrchr(name, '.');
    return ending != NULL && strcasecmp(ending, ".json") == 0;
}

bool folder_json_files(const char *folder, struct strvec *names)
{
    struct strvec all;
    *names = (struct strvec){0};
    if (!folder_stems(folder, "", &all)) {
        return false;
    }
    for (size_t i = 0; i < all.count; i++) {
        char *path = sim_format("%s/%s", folder, all.items[i]);
        struct stat file;
        /* A broken link stays in the list, so that its reader reports it. */
        if (all.items[i][0] != '.' && folder_is_json_name(all.items[i]) &&
            (stat(path, &file) != 0 || S_ISREG(file.st_mode))) {
            strvec_add(names, "%s", all.items[i]);
        }
        free(path);
    }
    strvec_free(&all);
    return true;
}

char *folder_shorten(const char *name)
{
    char *path = realpath(name, NULL);
    char *folder = realpath(".", NULL);
    if (path != NULL && folder != NULL &&
        strncmp(path, folder, strlen(folder)) == 0 &&
        path[strlen(folder)] == '/') {
        name = path + strlen(folder) + 1;
    }
    char *result = sim_format("%s", name);
    free(folder);
    free(path);
    return result;
}
