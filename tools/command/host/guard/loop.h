/* Follows a thread that hangs, one instruction at a time, to find the function
 * that has the endless loop. Timed samples may all fall into its callees.
 *
 * The result is always the same if a round of the loop has fewer instructions
 * than are followed, and makes no system call other than write(). It needs
 * x86-64. `context` is the third argument of a signal handler. */
#ifndef TOOLS_GUARD_LOOP_H
#define TOOLS_GUARD_LOOP_H

#include "tools/command/workers/process/crash_record.h"

/* Lets the thread get SIGTRAP after each instruction, if that is possible. The
 * record has `follows_loop` until that ends. */
void loop_follow(struct crash_record *record, void *context);

/* Handles that signal, and drops the frames that have returned from the
 * record's stack. */
void loop_take_instruction(struct crash_record *record, void *context);

#endif
