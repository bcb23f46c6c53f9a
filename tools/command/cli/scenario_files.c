#include "tools/command/cli/scenario_files.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "tools/command/cli/folder.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/terminal.h"

bool scenario_files_is_folder(const char *path)
{
    struct stat file;
    return stat(path, &file) == 0 && S_ISDIR(file.st_mode);
}

bool scenario_files_add_folder(struct strvec *files, const char *folder,
                               const char *what)
{
    size_t first = files->count;
    size_t size = strlen(folder);
    const char *between = size > 0 && folder[size - 1] == '/' ? "" : "/";
    struct strvec names;
    if (!folder_json_files(folder, &names)) {
        return complain("cannot read the folder %s: %s", folder,
                        strerror(errno));
    }
    for (size_t i = 0; i < names.count; i++) {
        strvec_add(files, "%s%s%s", folder, between, names.items[i]);
    }
    strvec_free(&names);
    if (files->count == first) {
        return complain("no %s (*.json) in the folder %s", what, folder);
    }
    return true;
}

bool scenario_files_add(struct strvec *files, char **operands, int count)
{
    bool good = true;
    for (int i = 0; i < count; i++) {
        char *path = shipped_find(operands[i]);
        if (scenario_files_is_folder(path)) {
            good = scenario_files_add_folder(files, path, "scenario files") &&
                   good;
        } else {
            strvec_add(files, "%s", path);
        }
        free(path);
    }
    return good;
}

/* /dev/stdin and /dev/fd/N count as streams even if they are regular files,
 * because each process has its own. */
bool scenario_files_is_stream(const char *path)
{
    struct stat file;
    return strcmp(path, "-") == 0 || strcmp(path, "/dev/stdin") == 0 ||
           strncmp(path, "/dev/fd/", 8) == 0 ||
           (stat(path, &file) == 0 &&
            (S_ISFIFO(file.st_mode) || S_ISCHR(file.st_mode)));
}
