/* `raftsim replay --debug` finds the step (an input to a node) that caused a
 * saved failure, and stops there in gdb, or in the node's own debugger.
 */
#ifndef TOOLS_REPLAY_DEBUG_H
#define TOOLS_REPLAY_DEBUG_H

#include "tools/command/cli/command.h"
#include "tools/command/failure/artifact.h"
#include "tools/command/program/program.h"

/* Makes the next run with `options` stop at the breakpoint `stop`. The caller
 * zeroes it and may set `stop->step`; else a trial run finds the step. For a
 * node inside this process, it execs gdb, which runs `program` (raftsim) again
 * on `path`, the file of the saved failure `artifact`. Returns
 * EXIT_AS_EXPECTED, or prints an error. */
enum exit_code debug_begin(struct program_breakpoint *stop,
                           struct artifact *artifact,
                           struct runner_options *options, const char *program,
                           const char *path);

/* After the run, returns whether it reached `stop`; prints an error if not. */
bool debug_end(struct program_breakpoint *stop,
               const struct runner_options *options);

#endif
