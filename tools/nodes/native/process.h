/* The program as a process: what it learns of itself and of the machine, and
 * how it ends. */
#ifndef NATIVE_PROCESS_H
#define NATIVE_PROCESS_H

#include "tools/nodes/native/kit.h"
#include "tools/nodes/native/output.h"

#define PROCESS_STACK_BYTES ((size_t)8 << 20)
#define PROCESS_MAX_DESCRIPTORS 4096
#define PROCESS_USER 1000

extern const struct call process_calls[];

void process_begin(void);

void process_draw(void *bytes, size_t size);

/* Takes over the words. Only the first warning of a step is reported. */
void process_warn(char *words);

/* Returns minus the error, for a call that needs something that the machine
 * lacks. The first such call gets a warning. */
long process_lack(const char *what, int error);

/* Returns the first panic or lack since the last call, or NULL. The caller
 * frees it. */
char *process_take_warning(void);

/* Passes on the program's last words, and ends as it would have. `place` is
 * where its own code has faulted, or 0. */
_Noreturn void process_end_by_signal(int signal, uintptr_t place);

#endif
