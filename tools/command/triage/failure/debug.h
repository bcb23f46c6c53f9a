/* The option --debug finds the step (an input to a node) that caused a failure,
 * and stops there in gdb, or in the node's own debugger. */
#ifndef TOOLS_DEBUG_H
#define TOOLS_DEBUG_H

#include "tools/command/cli/command.h"
#include "tools/command/workers/runner/request.h"

struct debug_request {
    bool is_wanted; /* --debug. */
    uint64_t step;  /* --step, or 0 for the guilty one. */
};

/* The options that fill a struct debug_request. */
extern const struct option_row debug_rows[];

/* Debugs the run of the command's operand, a scenario or a saved failure. For a
 * node inside this process, gdb replaces it, and runs the command again. */
enum exit_code debug_command(const struct command_line *line,
                             const struct run_request *request,
                             const struct debug_request *debug);

#endif
