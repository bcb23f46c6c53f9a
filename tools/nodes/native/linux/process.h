/* Simulates the ids, limits and random bytes of the program under test. */
#ifndef NATIVE_PROCESS_H
#define NATIVE_PROCESS_H

#include "tools/nodes/native/linux/syscalls.h"

#define PROCESS_STACK_BYTES ((size_t)8 << 20) /* its main stack's size */
#define PROCESS_MAX_DESCRIPTORS 4096
#define PROCESS_USER 1000 /* its uid and gid */

void process_begin(void); /* sets the initial resource limits */

void process_random_bytes(void *bytes, size_t size); /* from the seed */

/* Queues a malloc()ed warning for the user, or frees it if one is queued. */
void process_warn(char *warning);

/* Returns -error for a system call that needs the unsimulated feature `what`,
 * and warns the first time. */
long process_unsupported(const char *what, int error);

/* Removes and returns the queued warning, to be freed, or returns NULL. */
char *process_take_warning(void);

#endif
