/* The connection to the glue: code that the user adds to the server under test,
 * which shows the Raft's state and proposes commands. tools/manual/native.md
 * describes the lines that they exchange. */
#ifndef NATIVE_GLUE_H
#define NATIVE_GLUE_H

#include "tools/nodes/native/linux/descriptors.h"

/* Takes over a connecting socket, and returns true, if `port` is the glue's. */
bool glue_connect(struct description *socket, uint16_t port);

bool glue_is_connected(void);

/* Sends the glue a line. Ends the run if the glue would truncate it. */
__attribute__((format(printf, 1, 2))) void glue_send(const char *format, ...);

/* Asks for the state and the entries from the index `from` on. Returns the
 * reply without its end marker, valid until the next call, or NULL if the glue
 * is blocked. Other threads run only if the glue has no thread of its own. Ends
 * the run if the entries show that the Raft truncates commands. */
char *glue_ask(uint64_t from);

/* Returns the glue's thread, or NULL if it is part of an event loop. */
struct thread *glue_thread(void);

/* Lets glue_ask() run only that thread, and break the locks that it waits for.
 * That ruins the server, so it is only for a fork. Returns false if the thread
 * cannot answer. */
bool glue_insist(void);
bool glue_insists(void); /* whether that was called */

/* Call this after the server sends to a node. It interrupts the thread so that
 * the state is read at once, if that needs no other thread of the server. */
void glue_note_send(void);

/* Ends the run as a failure of the Raft, because its state cannot be read. */
__attribute__((format(printf, 1, 2))) _Noreturn void
glue_end_invalid(const char *format, ...);

#endif
