/* When raftsim replays a failure, it asks for details of some steps (events).
 * This adds them to the step's output: the last lines that the server has
 * printed, where it changes its state, where its threads wait, and where it
 * crashes. */
#ifndef NATIVE_TRACING_H
#define NATIVE_TRACING_H

#include <cjson/cJSON.h>

#include "sim/base/json_write.h"
#include "tools/nodes/native/debug/stacks.h"

/* Turns tracing on for this step if raftsim's input has the key "watch". */
void tracing_take_input(const cJSON *input);

/* Notes the current thread's stack for a traced step. `what` is "send" (to node
 * `to`; `path` is ""), or "write" or "read" (of the file `path`; `to` is 0). */
void tracing_note_io(const char *what, uint32_t to, const char *path);

/* Notes a change of the Raft's state in a traced step, as the protocol's list
 * "watched" has it. The stack may be empty. */
void tracing_note_change(const char *what, uint64_t value,
                         const struct call_stack *stack);

/* Adds those details, under the key "watched", if this step is traced. */
void tracing_report(struct sim_json_writer *output);

/* Returns the source lines at which the server is crashing or exiting, or with
 * `is_by_panic`, those at which its panic began. */
struct locations tracing_end_locations(bool is_by_panic);

/* If this step is traced, reports tracing_end_locations() and exits. `action`
 * says what the server does, such as "exits with code 3". */
void tracing_end(const char *action, bool is_by_panic);

#endif
