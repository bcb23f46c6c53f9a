#define _POSIX_C_SOURCE 200809L

#include "tools/cli/scenario_files.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/cli/shipped.h"

static void add_path(struct scenario_files *files, char *path)
{
    files->paths = sim_grow(files->paths, &files->capacity, files->count + 1,
                            sizeof *files->paths);
    files->paths[files->count++] = path;
}

static bool is_folder(const char *path)
{
    struct stat file;
    return stat(path, &file) == 0 && S_ISDIR(file.st_mode);
}

static bool is_scenario(const char *name)
{
    static const char end[] = ".json";
    size_t size = strlen(name);
    return name[0] != '.' && size >= sizeof end &&
           strcmp(name + size - (sizeof end - 1), end) == 0;
}

static int compare_paths(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

static bool add_folder(struct scenario_files *files, const char *folder)
{
    size_t first = files->count;
    size_t size = strlen(folder);
    const char *between = size > 0 && folder[size - 1] == '/' ? "" : "/";
    DIR *stream = opendir(folder);
    if (stream == NULL) {
        fprintf(stderr, "raftsim: cannot read the folder %s: %s\n", folder,
                strerror(errno));
        return false;
    }
    for (struct dirent *entry; (entry = readdir(stream)) != NULL;) {
        struct sim_text path = {0};
        sim_text_add(&path, "%s%s%s", folder, between, entry->d_name);
        if (is_scenario(entry->d_name) && !is_folder(path.bytes)) {
            add_path(files, path.bytes);
        } else {
            free(path.bytes);
        }
    }
    closedir(stream);
    if (files->count == first) {
        fprintf(stderr,
                "raftsim: no scenario files (*.json) in the folder %s\n",
                folder);
        return false;
    }
    qsort(files->paths + first, files->count - first, sizeof *files->paths,
          compare_paths);
    return true;
}

bool scenario_files_add(struct scenario_files *files, char **operands,
                        int count)
{
    bool good = true;
    for (int i = 0; i < count; i++) {
        char *path = shipped_find(operands[i]);
        if (!is_folder(path)) {
            add_path(files, path);
            continue;
        }
        good = add_folder(files, path) && good;
        free(path);
    }
    return good;
}

void scenario_files_free(struct scenario_files *files)
{
    for (size_t i = 0; i < files->count; i++) {
        free(files->paths[i]);
    }
    free(files->paths);
    *files = (struct scenario_files){0};
}

/* /dev/stdin and /dev/fd/N may be regular files, but other ones for each
 * process. */
bool scenario_files_is_stream(const char *path)
{
    struct stat file;
    return strcmp(path, "-") == 0 || strcmp(path, "/dev/stdin") == 0 ||
           strncmp(path, "/dev/fd/", 8) == 0 ||
           (stat(path, &file) == 0 &&
            (S_ISFIFO(file.st_mode) || S_ISCHR(file.st_mode)));
}
