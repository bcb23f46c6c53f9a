/* Runs one of the user's client programs in place of the server, on a machine
 * whose number is above those of the nodes
 * (sim/engine/linux/machine_numbers.h). */
#ifndef NATIVE_PROGRAMS_H
#define NATIVE_PROGRAMS_H

#include "tools/nodes/native/common/input.h"
#include "tools/nodes/native/common/settings.h"

/* Returns the client programs of this run. The run that forms the cluster has
 * only that of "form.program". */
struct sim_server_programs programs_of_run(void);

/* Returns the program of this machine, or NULL if the machine is a node. */
const struct sim_server_program *programs_own(void);

/* Returns the node that {node} stands for on this machine. It may be drawn. */
uint32_t programs_choose_node(void);

/* Gives an address to the machine of each client program. */
void programs_add_addresses(void);

/* Ends the standard input if `input` says that the faults are over. */
void programs_take_input(const cJSON *input);

/* Takes what the program prints, as a console_listener. */
bool programs_take_output(int descriptor, const char *data, size_t size);

/* Notes the program's exit, and stops its threads. It returns only if the exit
 * is a crash. */
void programs_take_exit(int code);

/* Adds any exit to the step's output, and the program's clock, `clock_us`. */
void programs_report(uint64_t clock_us);

#endif
