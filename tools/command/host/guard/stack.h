/* Takes the call stack of this thread into the crash record. A signal handler
 * may call these functions, because they use no heap. `context` is the third
 * argument of that handler. */
#ifndef TOOLS_GUARD_STACK_H
#define TOOLS_GUARD_STACK_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/command/workers/process/crash_record.h"

/* Fills `stack` frame by frame, so that a part is there even if a smashed stack
 * crashes the unwinder. Adds the frames' files to the record's `objects`. */
void stack_take(struct crash_record *record, struct crash_stack *stack);

/* Makes these addresses in this process the record's stack. */
void stack_store(struct crash_record *record, void *const *frames,
                 size_t count);

/* Keeps only those outer frames of `stack` whose functions are in `sample`. */
void stack_intersect(struct crash_stack *stack,
                     const struct crash_stack *sample);

/* If the thread has called the invalid address `fault`, sets its registers back
 * to that call, from where its stack can be taken. */
void stack_undo_wild_call(void *context, uintptr_t fault);

/* Returns whether an access to `fault` has failed because the stack is full. */
bool stack_has_overflowed(const void *context, uintptr_t fault,
                          uintptr_t stack_base);

#endif
