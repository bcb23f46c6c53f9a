/* The connection to the glue: the user's code in the server that shows the
 * Raft's state and proposes commands. tools/manual/native.md has the lines that
 * it reads. */
#ifndef NATIVE_GLUE_H
#define NATIVE_GLUE_H

#include "tools/nodes/native/linux/descriptors.h"

/* The hook for connect(): takes a socket that connects to the glue's port. */
bool glue_connect(struct description *socket, uint16_t port);

bool glue_is_connected(void);

/* Sends a line of any length. Fails if the glue would cut it. */
__attribute__((format(printf, 1, 2))) void glue_send(const char *format, ...);

/* Asks for the state, with the entries from an index on. Returns the reply,
 * without its last line, and valid until the next call; or NULL if the glue is
 * blocked. Other threads run only if the glue has none of its own. Fails if the
 * entries show that the Raft cuts commands. */
char *glue_ask(uint64_t from);

/* Lets the scheduler look at the state after a thread has sent something, if
 * that is possible without running any other. */
void glue_note_send(void);

/* Ends the run with a finding, because the state cannot be read. */
__attribute__((format(printf, 1, 2))) _Noreturn void
glue_end_invalid(const char *format, ...);

#endif
