/* Applies clients' commands to the key-value map, and builds their replies. */
#ifndef SERVER_KEYS_H
#define SERVER_KEYS_H

#include "tools/server/batch.h"
#include "tools/server/map.h"

/* The limit for keys and values, with 64 bytes for each pair. A snapshot is
 * made between two steps of the node, and written between two commits: neither
 * may take as long as an election timeout. */
#define KEYS_MAX_BYTES ((size_t)64 << 20)

/* Applies a SET, DELETE, ADD or TRANSACTION, and adds its reply, in RESP 2, to
 * `out`. Stored values in the reply are taken from `room`, in bytes. Without
 * enough of it, a SET is applied and has no reply, and a transaction is not
 * applied. */
void keys_apply(struct map *map, struct batch_command *command, size_t *room,
                struct buffer *out);

#endif
