/* Builds the output: the JSON object with which a node that runs a native
 * server answers each event (step) from raftsim. */
#ifndef NATIVE_OUTPUT_H
#define NATIVE_OUTPUT_H

#include "tools/nodes/native/linux/pipe.h"

/* Returns the output, an object that is open for more members. */
struct sim_json_writer *output_object(void);

/* Reports that the user's settings may be wrong `about` "commands", "writes",
 * "reads" or "snapshots". raftsim prints the text only if those also fail in a
 * run without faults. Only the first call in a step counts. */
__attribute__((format(printf, 2, 3))) void
output_suspect(const char *about, const char *format, ...);

/* Sends the output, and begins the next one. */
void output_send(void);

/* Drops the step's output, and returns an empty one. */
struct sim_json_writer *output_reset(void);

/* Moves the values in `items`, if any, to a new list `name` in the output. */
void output_move_list(const char *name, struct sim_json_writer *items);

#endif
