/* `raftsim replay --debug` finds the step that caused a saved failure, and
 * stops there in gdb, or in the debugger of a node that is a child process. */
#ifndef TOOLS_REPLAY_DEBUG_H
#define TOOLS_REPLAY_DEBUG_H

#include "tools/command/cli/command.h"
#include "tools/command/failure/artifact.h"
#include "tools/command/program/program.h"

/* Sets a breakpoint for the next run with `options`. `stop` is zeroed, except
 * for a step that the user named. For gdb, it first replaces this process by
 * gdb, which runs `program` (raftsim) on `path` (the file of `artifact`) again.
 * Returns EXIT_AS_EXPECTED, or another code after printing why. */
enum exit_code debug_begin(struct program_breakpoint *stop,
                           struct artifact *artifact,
                           struct runner_options *options, const char *program,
                           const char *path);

/* Returns whether the run reached the breakpoint; prints an error if not. */
bool debug_end(struct program_breakpoint *stop,
               const struct runner_options *options);

#endif
