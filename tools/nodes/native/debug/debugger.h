/* For `replay --debug`, raftsim starts gdb with a script that the kit writes.
 * Linux has not loaded the program, so the script says where its files are. */
#ifndef NATIVE_DEBUGGER_H
#define NATIVE_DEBUGGER_H

#include <cjson/cJSON.h>

/* Notes whether the input of a step asks for gdb. */
void debugger_take_input(const cJSON *input);

/* Stops in gdb if this step is asked for, and the program is loaded. */
void debugger_stop_before_step(void);

/* Stops in gdb where the program ends, if an input has asked for gdb.
 */
void debugger_stop_at_end(void);

#endif
