/* Internal interface of the native kit, which lets raftsim test a Raft server
 * that is an ordinary Linux executable, called "the program".
 *
 * For each incarnation, the kit forks. The child process loads the program into
 * itself, and simulates Linux for it. */
#ifndef NATIVE_TOP_H
#define NATIVE_TOP_H

#include "sim/base/json_write.h"
#include "tools/nodes/native/common/input.h"

/* Adds the kit's first reply to raftsim to the JSON object in `line`: which
 * Raft state the program exposes, and which features it supports. */
void declaration_put(struct sim_json_writer *line);

/* Returns "NAME HASH", a static string that identifies the program's build. */
const char *declaration_fingerprint(void);

/* Runs the program, and answers each input from raftsim (a step) until one says
 * "stop". `start_input` is raftsim's message that starts the node.
 * `saved_disks` is a folder with the initial files of all nodes, or NULL. */
void step_run_incarnation(const cJSON *start_input, char *saved_disks);

/* Runs the user's setup command, which prepares the node's disk before the
 * first incarnation, in place of the program. Exits when it has finished. */
_Noreturn void step_run_setup(const cJSON *start_input);

/* Initializes the simulated Linux for the two functions above, and creates the
 * thread that loads the program or setup command. `saved_disks` is as above. */
void program_start(char *saved_disks);

/* Registers a node's addresses, or fails if one is invalid or taken. */
void program_add_addresses(uint32_t node);

/* Checks the server's file on standard input, whose paths count from `folder`.
 * For each part, it prints the line {"part": POINTER}, and {"error": TEXT} if
 * that is wrong. After a line {"program": POINTER}, the error is about the
 * part's program on this machine, and not about the file. */
void check_settings(const char *folder);

#endif
