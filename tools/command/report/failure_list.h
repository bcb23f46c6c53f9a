/* The list at the end of `raftsim run`: what failed, each with the command that
 * reproduces it, because the failure may be thousands of lines above. */
#ifndef TOOLS_FAILURE_LIST_H
#define TOOLS_FAILURE_LIST_H

#include <stddef.h>
#include <stdio.h>

/* Longer texts are cut off. */
struct ending_entry {
    const char *path; /* the scenario's */
    char title[32], problem[1280], command[16384];
};

/* It is in shared memory: a process that is forked adds to it for its parent,
 * even if a node then ends that process. */
struct ending {
    size_t count, capacity;
    struct ending_entry failures[];
};

/* Returns a list with room for `capacity` entries. It drops further ones. */
struct ending *ending_new(size_t capacity);

/* Adds an entry. `title` is "seed 7", or "" if there was no run. `path` must
 * outlive the list. */
void ending_add(struct ending *ending, const char *path, const char *title,
                const char *problem, const char *command);

/* Prints the list, unless it is empty. */
void ending_print(const struct ending *ending, FILE *out);

/* Prints the first entries as annotations, if GitHub reads the output. */
void ending_annotate(const struct ending *ending, FILE *out);

void ending_free(struct ending *ending);

#endif
