#include "tools/command/workers/process/tree.h"

#include <dirent.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"

struct list {
    struct tree_thread *items;
    size_t count, capacity;
};

static void add_threads(struct list *list, pid_t process)
{
    DIR *folder = opendir(sim_phrase("/proc/%d/task", (int)process).text);
    const struct dirent *each;
    while (folder != NULL && (each = readdir(folder)) != NULL) {
        pid_t id = (pid_t)strtol(each->d_name, NULL, 10);
        if (id > 0) {
            SIM_PUSH(list->items, list->count, list->capacity,
                     (struct tree_thread){process, id});
        }
    }
    if (folder != NULL) {
        closedir(folder);
    }
}

struct tree_thread *tree_threads(pid_t process)
{
    struct list list = {0};
    char child[24];
    add_threads(&list, process);
    for (size_t i = 0; i < list.count; i++) {
        struct sim_phrase path =
            sim_phrase("/proc/%d/task/%d/children", (int)list.items[i].process,
                       (int)list.items[i].id);
        FILE *file = fopen(path.text, "re");
        while (file != NULL && fscanf(file, "%23s", child) == 1) {
            add_threads(&list, (pid_t)strtol(child, NULL, 10));
        }
        if (file != NULL) {
            fclose(file);
        }
    }
    SIM_PUSH(list.items, list.count, list.capacity, (struct tree_thread){0});
    return list.items;
}

bool tree_has_threads(void)
{
    glob_t paths = {0};
    glob("/proc/self/task/*", 0, NULL, &paths);
    size_t count = paths.gl_pathc;
    globfree(&paths);
    return count > 1;
}
