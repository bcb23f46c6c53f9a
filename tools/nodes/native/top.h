/* What the files of the kit's top layer call in each other. */
#ifndef NATIVE_TOP_H
#define NATIVE_TOP_H

#include "sim/base/json_write.h"
#include "tools/nodes/native/common/input.h"

/* Adds the declaration: what the server shows and can do. */
void declaration_put(struct sim_json_writer *line);

/* Returns the program's name, and a hash of its versions and their files. */
const char *declaration_fingerprint(void);

/* Starts the program, and serves raftsim's steps until that stops the node.
 * `disks` is the folder of forming_disks(), or NULL. */
void step_serve(const cJSON *start, char *disks);

/* Runs the command that sets the node's disk up, and ends this process. */
_Noreturn void step_set_up(const cJSON *start);

/* Boots the machine, and makes the thread that runs the node's command. */
void program_start(char *disks);

#endif
