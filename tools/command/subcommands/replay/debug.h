/* 'replay --debug': finds the guilty step, and has the node's debugger stop
 * there. That is gdb or the program's own (program/program.h). */
#ifndef TOOLS_REPLAY_DEBUG_H
#define TOOLS_REPLAY_DEBUG_H

#include "tools/command/cli/command.h"
#include "tools/command/failure/artifact.h"
#include "tools/command/program/program.h"

/* Prepares the next run with `options` to stop. All of `stop` is zero, except
 * the step if the user has named one. For gdb, it first replaces this process
 * by gdb, which runs `program` on `path` again. Returns another code than
 * EXIT_AS_EXPECTED after printing why it cannot. */
enum exit_code debug_begin(struct program_breakpoint *stop,
                           struct artifact *artifact,
                           struct runner_options *options, const char *program,
                           const char *path);

/* Returns whether that run has stopped, and prints an error if not. */
bool debug_end(struct program_breakpoint *stop,
               const struct runner_options *options);

#endif
