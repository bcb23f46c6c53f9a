/* An adapter for libraft, the C library under dqlite (Debian's package
 * libraft-dev 0.15 or 0.22), as the distribution ships it: see libraft.c for
 * how. This is what its files call of each other. */
#ifndef TOOLS_NODES_LIBRAFT_H
#define TOOLS_NODES_LIBRAFT_H

#include <raft.h>

#include "sim/answers.h"

/* Names that 0.22 has changed. It is the first that tells its version. */
#ifdef RAFT_VERSION_NUMBER
#define RAFT_IO_APPEND_ENTRIES RAFT_APPEND_ENTRIES
#define RAFT_IO_APPEND_ENTRIES_RESULT RAFT_APPEND_ENTRIES_RESULT
#define RAFT_IO_REQUEST_VOTE RAFT_REQUEST_VOTE
#define RAFT_IO_REQUEST_VOTE_RESULT RAFT_REQUEST_VOTE_RESULT
#define RAFT_IO_INSTALL_SNAPSHOT RAFT_INSTALL_SNAPSHOT
#define RAFT_IO_TIMEOUT_NOW RAFT_TIMEOUT_NOW
#define raft_tribool_true true
typedef bool raft_tribool;
#endif

/* --- memory: libraft_heap.c ----------------------------------------------- */

/* Each node has an allocator of its own, so that a crash frees all of it. */
struct heap {
    struct raft_heap functions;
    struct heap_block *blocks; /* a list of all that are in use */
};

void heap_init(struct heap *heap);

/* Frees whatever is in use: the power fails. */
void heap_drop(struct heap *heap);

/* --- bytes: libraft_bytes.c ----------------------------------------------- */

/* Bytes that grow; all zero is none. */
struct bytes {
    uint8_t *at;
    size_t size, capacity;
};

void bytes_put(struct bytes *bytes, const void *more, size_t size);
void bytes_put_number(struct bytes *bytes, uint64_t number);
void bytes_free(struct bytes *bytes);

/* Bytes that are read. `good` is false once too few are left: what is read
 * then is NULL, or 0. */
struct reader {
    const uint8_t *at;
    size_t left;
    bool good;
};

const uint8_t *bytes_get(struct reader *reader, size_t size);
uint64_t bytes_get_number(struct reader *reader);

/* --- members: libraft_members.c ------------------------------------------- */

/* A server's address is its number in decimal. */
#define WIRE_ADDRESS_SIZE 16u

void wire_put_configuration(const struct raft_configuration *configuration,
                            struct bytes *bytes);
bool wire_get_configuration(struct reader *reader,
                            struct raft_configuration *configuration);

/* A snapshot's meta: the configuration, and the index of its entry. */
void wire_put_meta(const struct raft_snapshot *snapshot, struct bytes *bytes);
bool wire_get_meta(const uint8_t *meta, size_t size,
                   struct raft_snapshot *snapshot);

/* Of struct sim_node_type. */
size_t wire_bootstrap(const struct sim_configuration *members, uint8_t *bytes);
bool wire_configuration(const uint8_t *payload, size_t size,
                        struct sim_configuration *members);
bool wire_snapshot_configuration(const uint8_t *meta, size_t size,
                                 struct sim_configuration *members);

/* --- messages: libraft_wire.c, libraft_words.c ---------------------------- */

/* A message's bytes are added. */
void wire_encode(const struct raft_message *message, struct bytes *bytes);

/* The message of these bytes but for who sent it, its parts in libraft's
 * memory, to be handed over to it; false if they are none. */
bool wire_decode(const uint8_t *bytes, size_t size,
                 struct raft_message *message);

/* Of struct sim_node_type. */
void wire_classify(const uint8_t *bytes, size_t size,
                   struct sim_message *message);
void wire_describe(const uint8_t *bytes, size_t size, char *text);

/* --- the node: libraft.c -------------------------------------------------- */

/* It takes snapshots when it is told to, and not by itself. */
#define SNAPSHOT_NEVER 1000000000u

/* A leader waits for an answer to a snapshot for so many election time-outs: 30
 * seconds of one second each, by default. */
#define SNAPSHOT_TIMEOUTS 30u

extern const struct sim_node_type raftsim_node_type;

/* A callback that is due once a write is durable. */
struct pending {
    uint64_t write_id;
    struct raft_io_append *append; /* one of the two */
    struct raft_io_snapshot_put *put;
};

/* A callback that is due when libraft has returned. */
struct due {
    struct raft_io_send *send; /* one of the two */
    struct raft_io_snapshot_get *get;
};

/* A snapshot as it is stored. */
struct stored {
    struct sim_position position; /* {0, 0}: none */
    struct bytes meta, image;
};

struct libraft {
    struct sim_node base;
    struct sim_answers answers;
    struct heap heap;
    struct raft raft;
    struct raft_io io;
    struct raft_fsm fsm;
    struct raft_tracer tracer; /* of 0.15 */
    struct sim_node_options options;
    bool started;
    bool is_in_step;
    uint64_t now_us;
    uint64_t random;
    uint64_t message_term; /* of the message of this step, or UINT64_MAX */

    /* What create() was given, until the start. */
    struct sim_hard_state hard_state; /* and what is durable since */
    struct sim_position last;
    struct raft_entry *entries; /* in libraft's memory, as load() hands over */
    size_t n_entries;

    /* Its clock. */
    raft_io_tick_cb tick;
    raft_io_recv_cb recv;
    uint64_t tick_us, next_tick_us;

    /* Its disk. */
    struct pending *pending;
    size_t n_pending, pending_capacity;
    struct stored snapshot, next_snapshot; /* durable; on its way */

    /* Its state machine. */
    struct sim_state_machine *machine;
    struct sim_position applied;

    /* A leader's snapshot whose write has failed, or {0, 0}. It has replaced
     * the log in memory all the same, so nothing is applied any more. */
    struct sim_position lost_snapshot;

    /* Its log after that, or else after `applied`. The payloads are copies. */
    struct sim_entry *tail;
    size_t n_tail, tail_capacity;

    struct due *dues;
    size_t n_dues, dues_capacity;
};

/* --- requests: libraft_requests.c ----------------------------------------- */

void libraft_take_proposal(struct libraft *self, const struct sim_input *input);
void libraft_take_change(struct libraft *self, const struct sim_input *input);
void libraft_take_transfer(struct libraft *self, const struct sim_input *input);
void libraft_take_snapshot(struct libraft *self, const struct sim_input *input);

/* --- disk and network: libraft_io.c --------------------------------------- */

void libraft_io_init(struct libraft *self);

/* Writes up to this one are durable. */
void libraft_io_written(struct libraft *self, uint64_t write_id);

/* No write that is pending becomes durable. */
void libraft_io_failed(struct libraft *self);

/* Makes the call, and returns false if the library has aborted in it. The node
 * can then only be destroyed (libraft_abort.c). */
bool libraft_survives(struct libraft *self, void (*call)(struct libraft *self));

/* Calls what is due, until nothing is. */
void libraft_io_settle(struct libraft *self);

/* --- state: libraft_state.c ----------------------------------------------- */

void libraft_fsm_init(struct libraft *self);

/* Tells of all that was applied, or restored, since the last time. */
void libraft_state_settle(struct libraft *self);

void libraft_inspect(const struct sim_node *node, struct sim_view *view);

/* --- the log: libraft_log.c ----------------------------------------------- */

enum sim_entry_kind libraft_kind(unsigned short type);

void libraft_log_append(struct libraft *self, const struct sim_entry *entry);

/* No entries from this index on. */
void libraft_log_truncate(struct libraft *self, uint64_t from);

/* The state machine applies the entries up to this one. */
void libraft_log_apply(struct libraft *self, uint64_t until);

/* Of the entry at an index from `applied` on, or of the snapshot that is being
 * written; else 0. */
uint64_t libraft_log_term(const struct libraft *self, uint64_t index);

/* --- versions: libraft_versions.c ----------------------------------------- */

/* After raft_init(). */
void libraft_version_init(struct libraft *self);

/* Passes on the limit for what is in flight, if the library has one. */
void libraft_version_limit_inflight(struct libraft *self);

/* Calls back for the requests that are done. */
void libraft_version_run_callbacks(struct libraft *self);

/* The last entry of its log, as far as it is written, or being written. */
uint64_t libraft_version_last(const struct libraft *self);

/* The term of that entry, whose index is `last`. */
uint64_t libraft_version_last_term(const struct libraft *self, uint64_t last);

/* These empty the queue in which the library makes its messages, if it has one,
 * and send what it has held since. */
void libraft_version_clear_queue(struct libraft *self);
void libraft_version_send_queue(struct libraft *self);

/* Its commit index, as far as that is about the log that is written. */
uint64_t libraft_version_commit_index(const struct libraft *self);

/* Before a message is sent. */
void libraft_version_send(const struct libraft *self,
                          struct raft_message *message);

#endif
