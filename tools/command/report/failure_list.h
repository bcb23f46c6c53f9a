/* The list at the end of `raftsim run`: what failed, each with the command that
 * reproduces it, because the failure may be thousands of lines above. */
#ifndef TOOLS_FAILURE_LIST_H
#define TOOLS_FAILURE_LIST_H

#include <stddef.h>
#include <stdio.h>

/* Longer texts are cut off. */
struct failure_list_entry {
    const char *path;    /* Path of the scenario. */
    char title[32];      /* "seed 7", or "" if there was no run. */
    char problem[1280];  /* What went wrong. */
    char command[16384]; /* Command line that reproduces it. */
};

/* The list is in shared memory, so that a child process can add to it for its
 * parent, even if a node then ends that process. */
struct failure_list {
    size_t count, capacity;
    struct failure_list_entry entries[];
};

/* Returns a list with room for `capacity` entries. It drops further ones. */
struct failure_list *failure_list_new(size_t capacity);

/* Adds an entry. `path` must outlive the list. */
void failure_list_add(struct failure_list *list, const char *path,
                      const char *title, const char *problem,
                      const char *command);

/* Prints the list, unless it is empty. */
void failure_list_print(const struct failure_list *list, FILE *out);

/* Prints the first entries as annotations, if GitHub reads the output. */
void failure_list_annotate(const struct failure_list *list, FILE *out);

void failure_list_free(struct failure_list *list);

#endif
