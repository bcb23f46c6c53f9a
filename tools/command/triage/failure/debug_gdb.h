/* Stops gdb in a node that runs inside this process. raftsim replaces itself by
 * gdb, which starts raftsim again. That sends itself a signal just before the
 * step, with the address to stop at, so no code needs symbols. */
#ifndef TOOLS_DEBUG_GDB_H
#define TOOLS_DEBUG_GDB_H

#include <limits.h>

#include "tools/command/triage/failure/subject.h"

/* A moment of a run, in a form that is valid in another process too. */
struct gdb_stop {
    uint64_t step;
    char object[PATH_MAX]; /* A shared object; "" for the start of step(). */
    uintptr_t offset;      /* Of the instruction, in that object. */
    size_t passes;         /* How often the step runs it before the stop. */
};

/* Sets the instruction by its address in this process. It ignores 0. */
void gdb_stop_set(struct gdb_stop *stop, uintptr_t address, size_t passes);

/* Runs the subject up to the stop's step, and sets the instruction by
 * origin_of_line(). The node may end the process after that. */
void gdb_stop_find(struct gdb_stop *stop, const struct subject *subject,
                   const char *function, uint64_t line);

/* Runs the command in gdb, with `node` as its --node unless that is NULL.
 * Returns only if that fails, after printing why. */
void gdb_start(const struct command_line *line, const char *node,
               const struct gdb_stop *stop);

/* If gdb_start() has started this process, replaces `*type` by a type that
 * stops, and returns the step. Returns 0 otherwise. */
uint64_t gdb_arm(const struct sim_node_type **type);

bool gdb_has_stopped(void);

#endif
