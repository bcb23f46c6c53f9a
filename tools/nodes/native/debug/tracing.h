/* When raftsim replays a failure, it asks for a trace of some steps. Their
 * outputs then have the program's last lines, where its threads wait, and where
 * it ends. */
#ifndef NATIVE_TRACING_H
#define NATIVE_TRACING_H

#include <cjson/cJSON.h>

#include "sim/base/json_write.h"
#include "tools/nodes/native/debug/stacks.h"

/* Turns tracing on for this step if its input has "watch". */
void tracing_take_input(const cJSON *input);

/* Notes a "send" to the node `to`, or a "write" or "read" of a file. */
void tracing_note_io(const char *what, uint32_t to, const char *path);

/* Adds "watched" to the output if this step is traced. */
void tracing_report(struct sim_json_writer *output);

/* Returns where the program comes to its end in the current thread. */
struct locations tracing_end_locations(bool is_by_panic);

/* If this step is traced, reports that the program ends, and ends this
 * process. `action` follows "node 1", as in "exits with code 3". */
void tracing_end(const char *action, bool is_by_panic);

#endif
