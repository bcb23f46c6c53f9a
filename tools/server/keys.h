/* Applies clients' commands to the key-value map, and builds their replies. */
#ifndef SERVER_KEYS_H
#define SERVER_KEYS_H

#include "tools/server/batch.h"
#include "tools/server/map.h"

/* The limit on the sum of all keys and values, plus 64 bytes for each pair. It
 * keeps making or writing a snapshot shorter than an election timeout. */
#define KEYS_MAX_BYTES ((size_t)64 << 20)

/* Applies a SET, DELETE, ADD or TRANSACTION, and adds its reply, in RESP 2, to
 * `out`. `*room` is how many bytes of stored values replies may still hold, and
 * is reduced. If it is too small, a SET that asks for the old value is applied
 * without a reply, and a transaction gets an error and is not applied. */
void keys_apply(struct map *map, struct batch_command *command, size_t *room,
                struct buffer *out);

#endif
