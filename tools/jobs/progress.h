/* How far a plan has come: a bar on a terminal, now and then a line elsewhere.
 * All of it goes to standard error and tells of time, which reports must not.
 */
#ifndef TOOLS_PROGRESS_H
#define TOOLS_PROGRESS_H

#include "tools/cli/progress_bar.h"

struct progress {
    uint64_t n_done, n_failed;
    uint64_t n_runs;  /* that are wanted; 0: nobody knows */
    uint64_t time_us; /* that there is for them; 0: no limit */
    bool has_lines;   /* where there is no terminal */
    uint64_t line_us; /* when the latest was printed */
};

/* Some times a second. */
void progress_show(struct progress *progress, struct progress_bar *bar);

/* The last line: how long it took. */
void progress_print_total(const struct progress *progress,
                          const struct progress_bar *bar, uint32_t n_workers);

#endif
