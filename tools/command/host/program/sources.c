#include "tools/command/host/program/sources.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "tools/command/cli/self.h"
#include "tools/command/host/program/program.h"
#include "tools/command/workers/process/tree.h"

static struct {
    bool is_watching;
    struct strvec paths;
} sources;

void sources_watch(void)
{
    sources.is_watching = true;
    setenv("RAFTSIM_SOURCES", "1",
           1); /* Python's kit then names each module. */
}

/* Returns whether the real path is `own` or lies below that. Frees `own`. */
static bool is_within(const char *path, char *own)
{
    char *real = realpath(own, NULL);
    size_t size = real != NULL ? strlen(real) : 0;
    bool is = real != NULL && strncmp(path, real, size) == 0 &&
              (path[size] == '\0' || path[size] == '/');
    free(real);
    free(own);
    return is;
}

/* The command and its kits are the same for all builds. */
static bool is_raftsims(const char *path)
{
    return is_within(path, self_sibling_path("raftsim")) ||
           is_within(path, self_sibling_path("nodes")) ||
           is_within(path, self_installed(RAFTSIM_NODE_DIRECTORY));
}

static void note_file(const char *path)
{
    char *real = realpath(path, NULL);
    if (real != NULL && !strvec_has(&sources.paths, real) &&
        !is_raftsims(real)) {
        strvec_add(&sources.paths, "%s", real);
    }
    free(real);
}

/* A line is "FROM-TO r-xp OFFSET DEVICE INODE PATH"; see proc(5). */
static void note_maps(pid_t process)
{
    FILE *maps = fopen(sim_phrase("/proc/%d/maps", (int)process).text, "re");
    char *line = NULL;
    size_t room = 0;
    while (maps != NULL && getline(&line, &room, maps) > 0) {
        const char *permissions = strchr(line, ' ');
        char *path = strchr(line, '/');
        if (permissions != NULL && path != NULL && permissions[3] == 'x') {
            path[strcspn(path, "\n")] = '\0';
            note_file(path);
        }
    }
    free(line);
    if (maps != NULL) {
        fclose(maps);
    }
}

void sources_note_process(pid_t process)
{
    if (!sources.is_watching || process == 0) {
        return;
    }
    struct tree_thread *threads = tree_threads(process);
    for (const struct tree_thread *each = threads; each->id != 0; each++) {
        if (each->id == each->process) {
            note_maps(each->process);
        }
    }
    free(threads);
}

struct strvec sources_take(const struct sim_node_type *type,
                           const struct lines *lines)
{
    if (!sources.is_watching) {
        return (struct strvec){0};
    }
    if (!program_is_type(type)) {
        note_maps(getpid());
    }
    for (size_t i = 0; i < lines->count; i++) {
        const char *suffix = strrchr(lines->files[i].name, '.');
        if (suffix != NULL && strcmp(suffix, ".py") == 0) {
            note_file(lines->files[i].name);
        }
    }

    struct strvec paths = sources.paths;
    sources.paths = (struct strvec){0};
    strvec_sort(&paths);
    return paths;
}
