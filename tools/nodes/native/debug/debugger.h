/* For `replay --debug`, raftsim starts gdb with a script that the kit writes.
 * Linux has not loaded the program, so the script says where its files are. */
#ifndef NATIVE_DEBUGGER_H
#define NATIVE_DEBUGGER_H

#include <cjson/cJSON.h>

void debugger_take_input(const cJSON *input);

/* Stops in gdb if this step is asked for, and the program is loaded. */
void debugger_stop_before_step(void);

/* Stops in gdb if this incarnation is debugged, at the location where the
 * program ends.
 */
void debugger_stop_at_end(void);

#endif
