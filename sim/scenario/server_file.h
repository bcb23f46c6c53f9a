/* A server's file tells the native kit how to run a server; see
 * tools/manual/native.md. The reader of scenarios checks it, so that both get
 * the same messages. This header is not installed. */
#ifndef SIM_SCENARIO_SERVER_FILE_H
#define SIM_SCENARIO_SERVER_FILE_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/base/problems.h"

/* Returns whether the text's keys are rather those of a server's file than
 * those of a scenario. It need not be valid. */
bool sim_is_server_file(const char *text, size_t size);

/* Returns whether the file is valid. `problems` gets all of them, to be freed.
 * The kit checks placeholders, addresses and programs when it needs them. */
bool sim_server_file_check(const char *text, size_t size,
                           struct sim_scenario_problems *problems);

#endif
