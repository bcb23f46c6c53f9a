/* Attaches gdb to the server under test, for `raftsim replay --debug`. raftsim
 * loads the server itself, so a script tells gdb where its files are mapped. */
#ifndef NATIVE_DEBUGGER_H
#define NATIVE_DEBUGGER_H

#include <cjson/cJSON.h>

/* Notes whether raftsim's input asks for gdb. */
void debugger_take_input(const cJSON *input);

/* Stops in gdb before the server runs this step, if the input asks for that. */
void debugger_stop_before_step(void);

/* Stops in gdb where the server crashes or exits, if an input asked for gdb. */
void debugger_stop_at_end(void);

#endif
