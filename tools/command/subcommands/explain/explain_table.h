/* Prints the table of `raftsim explain`: the steps that led to a failure. */
#ifndef TOOLS_EXPLAIN_TABLE_H
#define TOOLS_EXPLAIN_TABLE_H

#include <stdio.h>

#include "sim/explain/why/why.h"
#include "tools/command/host/program/notes.h"

/* Prints the steps. Unless `notes` is NULL, it puts between them what nodes and
 * client programs have printed up to a program's finding; with `all`, more. */
void explain_print_table(const struct sim_why_story *narrative,
                         const struct program_notes *notes, bool all,
                         FILE *out);

#endif
