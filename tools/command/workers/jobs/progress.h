/* Shows the progress of many runs on stderr: a bar on a terminal, and an
 * occasional line elsewhere. */
#ifndef TOOLS_PROGRESS_H
#define TOOLS_PROGRESS_H

#include "tools/command/cli/progress_bar.h"

struct progress {
    uint64_t n_done, n_failed; /* runs so far, and failed ones among them */
    uint64_t n_open;     /* failed runs that may still turn out to be old */
    const char *subject; /* whose runs they are, or NULL */
    uint64_t n_runs;     /* the runs that are wanted; 0: not known */
    uint64_t time_us;    /* wall time allowed for all runs; 0: no limit */
    bool has_lines;      /* print lines if there is no terminal */
    uint64_t line_us;    /* time from the start to the latest line */
};

/* Updates the bar or prints a line. Call it several times a second. */
void progress_show(struct progress *progress, struct progress_bar *bar);

/* Does only the second. */
void progress_show_line(struct progress *progress,
                        const struct progress_bar *bar);

/* Prints the last line, which says how long the runs took. */
void progress_print_total(const struct progress *progress,
                          const struct progress_bar *bar, uint32_t n_workers);

#endif
