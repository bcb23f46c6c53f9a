/* The pipe to raftsim, and the calls of its machine (tools/manual/protocol.md).
 * Descriptors are raftsim's here. */
#ifndef NATIVE_MACHINE_H
#define NATIVE_MACHINE_H

#include "sim/base/json_write.h"
#include "tools/nodes/native/bytes.h"

/* Returns raftsim's next line, which is valid until the one after it. Ends the
 * process if there is none. */
const char *machine_receive(void);

/* Sends the line, and empties it. */
void machine_send(struct sim_json_writer *line);

/* Makes a call, and waits for the disk if it has to. Each letter of `types` is
 * an argument: 'i' an int, 'n' a long, 's' a string, and 'b' a pointer and a
 * size_t. Returns the result, which is negative for an error. */
long machine_call(const char *name, const char *types, ...);

/* Take the next value of the last reply. The data is valid until the next use
 * of this file. */
long reply_next_int(void);
const char *machine_data(size_t *size);

/* Notes that the disk has finished what a thread waits for. */
void machine_take_result(long ticket, long result);

#endif
