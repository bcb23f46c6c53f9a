/* One incarnation of one node. A step takes an input, runs the threads until
 * all wait, looks at the state, and answers. */
#ifndef NATIVE_STEP_H
#define NATIVE_STEP_H

#include <cjson/cJSON.h>

/* Starts the program, and serves raftsim until that stops the node. `disks` is
 * the folder of forming_disks(), or NULL. */
void step_serve(const cJSON *start, char *disks);

/* Runs the command that sets the node's disk up, and ends this process. */
_Noreturn void step_set_up(const cJSON *start);

#endif
