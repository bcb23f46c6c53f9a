#define _POSIX_C_SOURCE 200809L

#include "tools/command/process/tree.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/text.h"

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the tree of processes. */
static void visit_thread(pid_t process, pid_t thread,
                         struct tree_visitor *visitor)
{
    char word[24];
    visitor->visit(visitor, process, thread);
    FILE *children = fopen(
        sim_phrase("/proc/%ld/task/%ld/children", (long)process, (long)thread)
            .text,
        "re");
    if (children != NULL) {
        while (fscanf(children, "%23s", word) == 1) {
            tree_visit((pid_t)strtol(word, NULL, 10), visitor);
        }
        fclose(children);
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): see above. */
void tree_visit(pid_t process, struct tree_visitor *visitor)
{
    DIR *threads = opendir(sim_phrase("/proc/%ld/task", (long)process).text);
    if (threads == NULL) {
        return;
    }
    for (const struct dirent *each; (each = readdir(threads)) != NULL;) {
        if (each->d_name[0] != '.') {
            visit_thread(process, (pid_t)strtol(each->d_name, NULL, 10),
                         visitor);
        }
    }
    closedir(threads);
}
