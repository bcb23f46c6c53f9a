/* The end of what `raftsim run` prints: what failed, each with the command that
 * shows it again, as it may be thousands of lines above. */
#ifndef TOOLS_ENDING_H
#define TOOLS_ENDING_H

#include <stddef.h>
#include <stdio.h>

struct ending_failure {
    char *path; /* of the scenario */
    char *title, *problem, *command;
};

/* All zero: nothing failed. */
struct ending {
    struct ending_failure *failures;
    size_t count, capacity;
};

/* `title`: "seed 7", or "" if there was no run. */
void ending_add(struct ending *ending, const char *path, const char *title,
                const char *problem, const char *command);

/* Nothing if nothing failed. */
void ending_print(const struct ending *ending, FILE *out);

/* The first of them as annotations, where GitHub reads. */
void ending_tell_github(const struct ending *ending, FILE *out);

void ending_clear(struct ending *ending);

#endif
