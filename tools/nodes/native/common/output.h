/* The output of a step: the JSON object that the kit assembles for raftsim. */
#ifndef NATIVE_OUTPUT_H
#define NATIVE_OUTPUT_H

#include "tools/nodes/native/linux/pipe.h"

/* Returns the output, an object that is open for more members. */
struct sim_json_writer *output_object(void);

/* Adds that the user's file may be wrong `about` "commands", "writes", "reads"
 * or "snapshots". raftsim tries that part in a run without faults, and prints
 * the text only if it fails there too. The first suspicion of a step counts. */
__attribute__((format(printf, 2, 3))) void
output_suspect(const char *about, const char *format, ...);

/* Sends the output, and begins the next one. */
void output_send(void);

/* Drops the step's output, and returns an empty one. */
struct sim_json_writer *output_reset(void);

/* Adds the items as a list, unless there are none, and empties them. */
void output_move_list(const char *name, struct sim_json_writer *items);

#endif
