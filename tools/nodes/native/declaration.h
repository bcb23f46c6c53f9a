/* The declaration, in which the kit says what the server shows and can do
 * (tools/manual/protocol.md). */
#ifndef NATIVE_DECLARATION_H
#define NATIVE_DECLARATION_H

#include "sim/base/json_write.h"

void declaration_put(struct sim_json_writer *line);

/* Returns the program's name, and a hash of its versions and their files. */
const char *declaration_fingerprint(void);

#endif
