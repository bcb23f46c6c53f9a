/* The state machine: what the log, applied in order, makes of an empty one. It
 * holds the keys with their values, the cluster's servers with their addresses,
 * and the latest answers of each session. An entry of the log is a batch. */
#ifndef SERVER_MACHINE_H
#define SERVER_MACHINE_H

#include "raft/raft.h"
#include "tools/server/keys.h"

#define MACHINE_MAX_SERVERS 9u

/* A server that is, or was, one of the cluster. The first one has id 1, the
 * next one 2 and so on: no id is given twice. */
struct machine_server {
    uint64_t identity; /* of its folder, which drew it at random */
    char address[BATCH_MAX_ADDRESS];
    bool is_gone;
};

/* The answers of a session's latest batch, for the case that it comes again. */
struct machine_session {
    uint64_t name;
    uint64_t sequence;
    struct buffer answers;
};

/* All zero is an empty one. */
struct machine {
    struct map map;
    struct machine_server *servers; /* the one with id 1 first */
    size_t n_servers;
    uint64_t n_changes;               /* of the servers, in this life */
    struct machine_session *sessions; /* by rising name */
    size_t n_sessions;
    struct buffer answers;
};

/* Applies an entry. Gives the answers of its commands, each with its size in 4
 * bytes before it; of a repeated one those of the first time, if they are
 * known. Valid until the next call. Whatever the entry, they hold no more than
 * BATCH_MAX_VALUE_BYTES of stored values; an answer without room is empty. */
struct slice machine_apply(struct machine *machine, uint64_t index,
                           const struct raft_entry *entry);

/* The server with this id if it is one of the cluster and not to go; or NULL.
 */
const struct machine_server *machine_server(const struct machine *machine,
                                            raft_id id);

/* The state as bytes, for a snapshot: adds exactly so many. */
size_t machine_image_size(const struct machine *machine);
void machine_image(const struct machine *machine, struct buffer *out);

/* The state becomes that of an image. */
void machine_load(struct machine *machine, struct slice image);

void machine_free(struct machine *machine);

#endif
