/* Prints the report of a stall, which `raftsim explain` shows in place of a
 * table of steps. */
#ifndef TOOLS_EXPLAIN_STALL_H
#define TOOLS_EXPLAIN_STALL_H

#include <stdio.h>

#include "sim/explain/stall_report.h"
#include "tools/command/diagnosis/diagnosis.h"

/* The whole output for a stall has at most so many rows without --all. */
#define EXPLAIN_STALL_ROWS 50u

struct explained_stall {
    const char *violation; /* The sentence on what did not happen. */
    const char *rule;      /* The sentences on a broken rule, or NULL. */
    const struct sim_stall_report *report;
    const struct diagnosis *diagnosis;
    bool all; /* Whether to print idle threads, and to cut nothing. */
};

/* Unless `stall->all` is set, it shortens the sections until all fit in
 * `max_rows`, and says so. */
void explain_print_stall(const struct explained_stall *stall, unsigned max_rows,
                         FILE *out);

#endif
