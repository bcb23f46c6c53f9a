/* The program as a process: what it learns of itself and of the machine. */
#ifndef NATIVE_PROCESS_H
#define NATIVE_PROCESS_H

#include "tools/nodes/native/linux/syscalls.h"

#define PROCESS_STACK_BYTES ((size_t)8 << 20)
#define PROCESS_MAX_DESCRIPTORS 4096
#define PROCESS_USER 1000

void process_begin(void);

void process_random_bytes(void *bytes, size_t size); /* from the seed */

/* Takes over the text. Only the first warning of a step is reported. */
void process_warn(char *warning);

/* Returns minus the error, for a call that needs something that the machine
 * lacks. The first such call gets a warning. */
long process_unsupported(const char *what, int error);

/* Returns the first warning since the last call, or NULL. The caller
 * frees it. */
char *process_take_warning(void);

#endif
