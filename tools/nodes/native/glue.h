/* The connection to the user's glue, which tells the state of the Raft and
 * proposes commands. tools/manual/native.md has its lines. */
#ifndef NATIVE_GLUE_H
#define NATIVE_GLUE_H

#include "tools/nodes/native/descriptors.h"

#define GLUE_PORT 1

/* A command travels as a word: these around its hexadecimal digits. */
#define COMMAND_BEGINNING "cmd"
#define COMMAND_END "x"

extern const struct description_type glue_type;

/* Turns a socket into that connection. */
void glue_connect(struct description *socket);

bool glue_is_connected(void);

/* Sends a line of any length. Ends the command if the glue would cut it. */
__attribute__((format(printf, 1, 2))) void glue_tell(const char *format, ...);

/* Asks for the state, with the entries from an index on. Returns the answer,
 * without its last line, and valid until the next call; or NULL if the glue is
 * blocked. Other threads run only if the glue has none of its own. Ends the
 * command if the entries show that the Raft cuts commands. */
char *glue_ask(uint64_t from);

/* Lets the scheduler look at the state after a thread has sent something, if
 * that is possible without running any other. */
void glue_note_send(void);

/* Returns the digits of the first command in a text, or NULL. */
const char *glue_find_command(const char *text, size_t *size);

#endif
