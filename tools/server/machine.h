/* raftkv's replicated state machine: the keys with their values, the servers
 * with their addresses, and the latest replies of each client session. A log
 * entry holds a batch of commands. */
#ifndef SERVER_MACHINE_H
#define SERVER_MACHINE_H

#include "raft/raft.h"
#include "tools/server/keys.h"

#define MACHINE_MAX_SERVERS 9u /* in the cluster at one time */

/* A server that is, or was, one of the cluster. The first one has id 1, the
 * next one 2 and so on: no id is given twice. */
struct machine_server {
    uint64_t identity; /* a random number that identifies its data directory */
    char address[BATCH_MAX_ADDRESS];
    bool is_gone; /* asked to leave; it may still be a Raft member */
};

/* The replies to a session's latest batch, in case the batch is repeated. */
struct machine_session {
    uint64_t name;     /* its id: the index of the entry that opened it */
    uint64_t sequence; /* that batch's number in the session */
    struct buffer replies;
};

/* The whole state. A zeroed struct is empty. */
struct machine {
    struct map map;                 /* the keys and values */
    struct machine_server *servers; /* the one with id 1 first */
    size_t n_servers;
    uint64_t n_changes;               /* bumped when `servers` changes */
    struct machine_session *sessions; /* sorted by name */
    size_t n_sessions;
    struct buffer replies; /* scratch space for machine_apply() */
};

/* Applies an entry, and returns the replies to its commands, each with its size
 * in 4 bytes before it. A repeated entry gets its first replies, if still
 * stored. The replies are valid until the next call, and hold at most
 * BATCH_MAX_VALUE_BYTES of stored values; a reply without room is empty. */
struct slice machine_apply(struct machine *machine, uint64_t index,
                           const struct raft_entry *entry);

/* Returns the server with this id, or NULL if it is unknown or leaving. */
const struct machine_server *machine_server(const struct machine *machine,
                                            raft_id id);

/* Returns whether a server has joined, and is leaving or gone. */
bool machine_has_left(const struct machine *machine, raft_id id);

/* An image is the serialized state. machine_image() appends it to `out`. */
size_t machine_image_size(const struct machine *machine);
void machine_image(const struct machine *machine, struct buffer *out);

/* Replaces the state by that of an image. */
void machine_load(struct machine *machine, struct slice image);

void machine_free(struct machine *machine);

#endif
