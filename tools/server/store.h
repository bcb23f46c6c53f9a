/* raftkv's disk thread, which makes Raft's writes durable, in their order.
 * While one SQLite commit is in progress, further writes gather for the next.
 *
 * After an error nothing more is written: the server stops the store, and
 * restarts from what its data directory holds. */
#ifndef SERVER_STORE_H
#define SERVER_STORE_H

#include <uv.h>

#include "tools/server/folder.h"

struct store;

/* Starts the thread, which signals `progress` after each commit and each error.
 * The folder belongs to it until it is stopped. Ends the process if no thread
 * can be started. */
struct store *store_start(struct folder *folder, uv_async_t *progress);

/* Takes a copy of the write, except for the bytes of a snapshot: those stay
 * where they are until the write is reported as durable. */
void store_write(struct store *store, const struct raft_write *write);

/* Stores new metadata, in order with the writes. */
void store_metadata(struct store *store, const struct table_metadata *metadata);

struct store_status {
    uint64_t durable; /* the id of the latest durable write; 0: none */
    bool has_failed;  /* later writes may not be durable */
    char problem[PROBLEM_SIZE]; /* the error message, if it has failed */
    uint64_t busy_since_us;     /* when the current commit began; 0: idle */
};

/* Copies the thread's current status, without waiting for the disk. */
void store_poll(struct store *store, struct store_status *status);

/* Waits for the commit in progress, drops later writes, and frees the store. */
void store_stop(struct store *store);

#endif
