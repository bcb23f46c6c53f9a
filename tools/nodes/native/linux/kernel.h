/* Remote calls to the simulated kernel in the raftsim process, which has the
 * files and sockets (sim/engine/linux/calls.def), and its own descriptor
 * numbers. */
#ifndef NATIVE_KERNEL_H
#define NATIVE_KERNEL_H

#include <stdbool.h>
#include <stddef.h>

/* Makes the call `name`, and waits for the disk if it has to. Each character of
 * `types` is an argument: 'i' an int, 'n' a long, 's' a string, and 'b' a
 * pointer and a size_t. Returns the result, or -errno. An example is
 * kernel_call("write", "ib", number, data, size). */
long kernel_call(const char *name, const char *types, ...);

/* Makes a call whose result is known. It is sent with the next line. */
void kernel_post(const char *name, const char *types, ...);

/* Returns whether a call with `size` bytes of data may wait to be sent. */
bool kernel_may_post(size_t size);

/* Sends the calls that wait, before this process ends. */
void kernel_flush(void);

/* Asks how many bytes can surely be written to a descriptor. If the result is
 * above 0 for a file, its offset and its next ticket follow as values. */
size_t kernel_foresee(int number);

/* The reply to a kernel_call() may have more values after its result. Each of
 * these returns the next one. The `*size` bytes last until the next call. */
long kernel_next_int(void);
const char *kernel_next_data(size_t *size);

/* Call these before each input, and before each system call. Calls take no
 * time, but a thread that makes them without end has to wait now and then. */
void kernel_begin_step(void);
void kernel_pace_thread(void);

/* Blocks until the call that got this ticket has ended. Returns its result. */
long kernel_wait_for_disk(long ticket);

/* Takes the poll() events that the kernel reports for its `number`. */
void kernel_take_events(int number, unsigned events);

/* Makes a kernel_call() that waits for the disk return `result`. `ticket` is
 * the id that the simulated kernel gave that call when it had to wait. */
void kernel_take_result(long ticket, long result);

#endif
