/* Prints the tables of a stall or of a missed expectation, which `raftsim
 * explain` shows in place of a list of steps. */
#ifndef TOOLS_EXPLAIN_STALL_H
#define TOOLS_EXPLAIN_STALL_H

#include <stdbool.h>
#include <stdio.h>

#include "sim/explain/why/tables.h"
#include "tools/command/triage/diagnosis/diagnosis.h"

struct explained_stall {
    const char *rule; /* The sentences on a broken rule, or NULL. */
    const struct sim_tables *tables;
    const struct diagnosis *diagnosis;
    bool all; /* Whether to print idle threads, and to cut nothing. */
};

void explain_print_stall(const struct explained_stall *stall, FILE *out);

#endif
