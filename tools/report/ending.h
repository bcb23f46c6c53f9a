/* The end of what `raftsim run` prints: what failed, each with the command that
 * shows it again, as it may be thousands of lines above. */
#ifndef TOOLS_ENDING_H
#define TOOLS_ENDING_H

#include <stddef.h>
#include <stdio.h>

/* Longer texts are cut off. */
struct ending_entry {
    const char *path; /* of the scenario */
    char title[32], problem[1280], command[16384];
};

/* It is in shared memory: a process that is forked adds to it for its parent,
 * even if a node then ends that process. */
struct ending {
    size_t count, capacity;
    struct ending_entry failures[];
};

/* With room for so many failures; more are dropped. */
struct ending *ending_new(size_t capacity);

/* `title`: "seed 7", or "" if there was no run. `path` must outlive it. */
void ending_add(struct ending *ending, const char *path, const char *title,
                const char *problem, const char *command);

/* Nothing if nothing failed. */
void ending_print(const struct ending *ending, FILE *out);

/* The first of them as annotations, where GitHub reads. */
void ending_tell_github(const struct ending *ending, FILE *out);

void ending_free(struct ending *ending);

#endif
