/* Lets the native kit check what only it understands of a server's file: the
 * placeholders, addresses, command lines and programs. No server is started. */
#ifndef TOOLS_CHECK_SERVER_H
#define TOOLS_CHECK_SERVER_H

#include "sim/base/problems.h"
#include "tools/command/cli/input.h"

/* `text` is the file at `path`, which sim_server_file_read() has accepted.
 * `problems` gets its mistakes, and `remarks` gets the reasons why it cannot be
 * run on this machine, such as a missing program. The caller frees both. */
void check_server_with_kit(const char *path, struct input_text text,
                           struct sim_scenario_problems *problems,
                           struct sim_scenario_problems *remarks);

#endif
