/* Makes calls to the simulated kernel without waiting for their replies, if
 * raftsim has told their results in advance (see "Calls without a reply" in
 * tools/nodes/README.md). The kernel gets the same calls in the same order, so
 * a run does not change. Each `number` is a descriptor of that kernel. */
#ifndef NATIVE_FORESIGHT_H
#define NATIVE_FORESIGHT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* What a read from a socket gets. */
struct arrival {
    const char *data; /* Valid until the next call to the kernel, or input. */
    size_t size;
    uint32_t node; /* The sender of a datagram, and its port. */
    uint16_t port;
};

/* --- what raftsim tells --------------------------------------------------- */

/* `digits` has the bytes that a read will get in hexadecimal, or is empty. */
void foresight_take_socket(int number, size_t room, const char *digits,
                           uint32_t node, uint16_t port);

/* Call this for each input, with a `number` of -1 if it predicts no file. */
void foresight_take_file(int number, size_t room, long offset, long ticket);

/* Drops the prediction for a socket that has got an event, or is closed. */
void foresight_forget(int number);

/* Drops what a call with a reply may have changed. `number` is its first
 * argument, or -1. */
void foresight_note_reply(int number);

/* --- calls ---------------------------------------------------------------- */

/* Makes the call "read" if its result is known. Returns false if it is not. */
bool foresight_read(int number, size_t room, struct arrival *arrival);

/* These return the result of the call, and wait for it only if they have to.
 * The socket's peer, or `node`, has to be another machine. */
long foresight_write_stream(int number, const void *data, size_t size);
long foresight_send(int number, const void *data, size_t size, uint32_t node,
                    uint16_t port);
long foresight_write_file(int number, const void *data, size_t size);
long foresight_seek(int number, long offset, int whence);
long foresight_fsync(int number);
long foresight_set_option(int number, int type, int level, int name, int value);

#endif
