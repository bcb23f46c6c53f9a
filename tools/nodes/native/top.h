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
 * `saved_disks` is the folder of forming_disks(), or NULL. */
void step_run_incarnation(const cJSON *start_input, char *saved_disks);

/* Runs the command that sets the node's disk up, and ends this process. */
_Noreturn void step_run_setup(const cJSON *start_input);

/* Boots the machine, and makes the thread that runs the node's command. */
void program_start(char *saved_disks);

#endif
