/* A whole adapter for a Raft library in C or C++. Fill in a `struct
 * sim_library`, and let the library's callbacks call the sim_adapter_...()
 * functions. 'raftsim help adapters' describes those, and 'raftsim init' writes
 * an example.
 *
 * All of it is inline: there is nothing to link with. Without memory, any
 * function here aborts. */
#ifndef SIM_LIBRARY_H
#define SIM_LIBRARY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/answers.h"
#include "sim/configuration.h"
#include "sim/node.h"

#ifdef __cplusplus
extern "C" {
#endif

enum sim_member_role { SIM_NON_MEMBER, SIM_LEARNER, SIM_VOTER };

/* A request for other members, in the two forms that libraries take. */
struct sim_change {
    uint32_t server; /* The one whose role changes; SIM_NONE if several do. */
    enum sim_member_role old_role, role;
    const struct sim_configuration *members; /* All members afterwards. */
    bool joint; /* By joint consensus; only with SIM_FEATURE_JOINT. */
};

/* What change() returns for a kind of change that the library lacks. */
#define SIM_UNSUPPORTED UINT64_MAX

/* One node, from a start to the next crash. The functions of `struct
 * sim_library` may read the first group of fields. */
struct sim_adapter {
    struct sim_node base;
    void *raft; /* What create() returned. */
    struct sim_node_options options;
    uint64_t now_us; /* The node's clock, which is 0 at each start. */
    /* The time between ticks, at least 1; create() may change it. It begins as
     * a fifth of the heartbeat interval, in whole milliseconds. */
    uint64_t tick_us;
    struct sim_answers answers; /* For the sim_answers_...() functions. */

    /* The rest is private. */
    const struct sim_library *library;
    bool is_created;
    struct sim_position loaded_snapshot; /* The one that create() was given. */
    uint64_t started_us, random_state;
    bool has_new_timer;
    uint64_t timer_delay_us;
    struct sim_hard_state saved; /* The latest term and vote, */
    uint64_t vote_write;         /* and the write that first held them. */
    uint64_t term_write;         /* The write that first held that term. */
    bool may_be_alone;           /* Whether it can be the only voter. */
    bool may_commit_early;       /* See sim_adapter__hold_commit(). */
    uint64_t commit_index, shown_commit_index, commit_write;
    bool hears_leader; /* Whether the step's input is a leader's request. */
    uint64_t applied_index; /* The last entry that was applied in order, */
    uint64_t applied_write; /* and the last write before that. */
    bool has_stray;         /* Whether an entry was applied out of order. */
    uint64_t stray_index;
    struct sim_entry stray; /* That entry, without its command. */
    uint8_t *draft;         /* The message that is being put together. */
    size_t draft_size, draft_capacity;
    const uint8_t *unread, *unread_end; /* The rest of the received message. */
    char error[SIM_DESCRIPTION_SIZE];   /* Empty if there is none. */
    bool has_stopped; /* Whether `error` is the reason for a stop. */
    size_t n_outputs_at_stop, n_reads_at_stop; /* Later ones do not count. */
    struct sim_calls *calls;
    bool may_fail; /* Whether `calls` is to be asked now. */
    struct sim_member_history *members; /* NULL without change(). */
};

/* How raftsim calls a library. Nodes and log indexes count from 1, and SIM_NONE
 * is no node. Arguments other than `node` are valid only during the call. */
struct sim_library {
    const char *name; /* At most 32 letters, digits, '-' and '.'. */

    /* Returns the library's object, loaded with the term, vote and entries of
     * `disk`; NULL if it refuses to start. It may set the timer. Only the
     * outcome of its saves is written; a later term or a longer log than the
     * disk's is an error, and so is an erased vote. */
    void *(*create)(struct sim_adapter *node, const struct sim_image *disk);
    /* Frees the object. This is a crash, so nothing is sent or saved. */
    void (*destroy)(struct sim_adapter *node);
    /* Delivers a message, which sim_adapter_get() and its sibling read. */
    void (*receive)(struct sim_adapter *node, uint32_t from);
    /* Offers a command, also to a node that does not lead. Returns the index of
     * its entry, or 0 if the library rejects it. */
    uint64_t (*propose)(struct sim_adapter *node, const void *command,
                        size_t size);
    /* Sets role, hard_state, leader and commit_index, and changes nothing. */
    void (*inspect)(const struct sim_adapter *node, struct sim_view *view);

    /* A library has exactly one of these two. */
    void (*timeout)(struct sim_adapter *node); /* Its timer has expired. */
    void (*tick)(struct sim_adapter *node);    /* `tick_us` have passed. */

    /* The rest is optional. */
    void (*start)(struct sim_adapter *node); /* Follows create(). */
    /* Reports that all writes up to this one are durable; after a save, its
     * number is `answers.last_write`. Without this function, the library is
     * taken to block in each save, so all that it does next waits for that.
     * With it, SIM_ASSUMES_LATE_MESSAGES is implied. */
    void (*written)(struct sim_adapter *node, uint64_t write_id);
    /* Takes the inputs of the features that `type` declares, and answers them
     * with the sim_answers_...() functions. */
    void (*request)(struct sim_adapter *node, const struct sim_input *input);
    /* Longer commands are rejected without a call; 0 means no limit. */
    size_t max_command_bytes;
    /* Further declarations: features, assumptions and promises. Set `shows` if
     * inspect() sets other fields than the four above. In a fixed cluster,
     * bootstrap() and snapshot_configuration() are not used. */
    struct sim_node_type type;

    /* Asks a leader for other members. Returns the index of the new entry, or 0
     * if the library rejects the request, which is then repeated later, or
     * SIM_UNSUPPORTED if it never makes such a change. This
     * function implies SIM_FEATURE_MEMBERS, and replaces bootstrap(),
     * configuration() and snapshot_configuration() of `type`. With
     * SIM_PERMITS_REQUESTS_AT_ANY_NODE, this function and transfer() are also
     * called on nodes that do not lead. */
    uint64_t (*change)(struct sim_adapter *node,
                       const struct sim_change *change);
    /* Adds the members that the library uses now to `members`, which is empty.
     * raftsim checks them at each start, and when those of the log change. */
    void (*members)(const struct sim_adapter *node,
                    struct sim_configuration *members);
    /* Asks a leader to transfer its leadership to another voter, or to one of
     * its choice if `to` is SIM_NONE. Returns whether the library has begun
     * that. This function implies SIM_FEATURE_TRANSFER. */
    bool (*transfer)(struct sim_adapter *node, uint32_t to);
};

/* Makes the shared object an adapter for `table`, a `struct sim_library`. Write
 * it once, outside of any function or namespace. It defines raftsim_node_type,
 * and a rand() that only this shared object sees. */
#define SIM_EXPORT_LIBRARY(table) SIM_ADAPTER__EXPORT(table)

/* --- what the library's callbacks call ------------------------------------ */

/* In these functions, `node` is the `struct sim_adapter`, as a library hands
 * back its user pointer. They copy what they are given. A call that breaks a
 * stated condition ends the run with an error that says so. */

/* Returns the node whose library is being called, for callbacks that have no
 * user pointer. Because of it, an adapter serves one thread at a time. */
static inline struct sim_adapter *sim_adapter_current(void);

/* Returns a number from 0 to 2^31 - 1 that follows from the run's seed. So do
 * rand() and random(), also in the libraries that the adapter is linked with.
 */
static inline uint32_t sim_adapter_random(void *node);

/* Asks for one call of timeout(), in place of any that was asked for before. */
static inline void sim_adapter_set_timer(void *node, uint64_t delay_us);

/* Saves the term, and the vote in it or SIM_NONE. */
static inline void sim_adapter_save_vote(void *node, uint64_t term,
                                         uint32_t vote);

/* Deletes the saved entries from `index` on, which is at least 1. */
static inline void sim_adapter_truncate(void *node, uint64_t index);

/* Saves an entry in place of all from `index` on, which must leave no gap. An
 * entry of size 0 is the library's own, such as a new leader's no-op. */
static inline void sim_adapter_save_entry(void *node, uint64_t index,
                                          uint64_t term, const void *command,
                                          size_t size);

/* Applies a committed entry. After each start, every entry has to be applied
 * once and in order, including those of size 0. */
static inline void sim_adapter_apply(void *node, uint64_t index, uint64_t term,
                                     const void *command, size_t size);

/* Saves a snapshot, and deletes the entries before `keep_from`, which is at
 * most the index after the snapshot. If it is 0, the whole log is deleted. */
static inline void
sim_adapter_save_snapshot(void *node, const struct sim_snapshot *snapshot,
                          uint64_t keep_from);

/* Loads a snapshot into the state machine. The next entry to apply is the one
 * after it. */
static inline void sim_adapter_restore(void *node,
                                       const struct sim_snapshot *snapshot);

/* --- messages ------------------------------------------------------------- */

/* A message is a sequence of numbers and byte strings. The sender puts them one
 * by one and calls sim_adapter_send(); receive() gets them in the same order.
 */

/* Adds a number to the next message. A negative one survives the casts. */
static inline void sim_adapter_put(void *node, uint64_t number);

/* Adds bytes to the next message. Pointers and a struct's padding must not be
 * among them, because they differ from run to run. */
static inline void sim_adapter_put_bytes(void *node, const void *bytes,
                                         size_t size);

/* Sends what was put to another node. The summary is for raftsim's checks and
 * traces; those of its fields that do not belong to its kind are ignored. */
static inline void sim_adapter_send(void *node, uint32_t to,
                                    const struct sim_message *summary);

/* Returns the next number of the message that is being received. */
static inline uint64_t sim_adapter_get(void *node);

/* Returns its next byte string, aligned as by malloc() and valid until
 * receive() returns; NULL if that is empty. Sets `*size` unless that is NULL.
 */
static inline void *sim_adapter_get_bytes(void *node, size_t *size);

/* --- members -------------------------------------------------------------- */

/* These functions are for a library with change(). An entry about members keeps
 * the library's own `data`, which may be empty. create() gets that back in an
 * entry of kind SIM_ENTRY_CONFIGURATION. Pass such an entry to
 * sim_adapter_apply() like any other; its data does not matter there. */

/* Saves an entry that gives one server, from 1 to `options.n_nodes`, a role. */
static inline void sim_adapter_save_change(void *node, uint64_t index,
                                           uint64_t term, uint32_t server,
                                           enum sim_member_role role,
                                           const void *data, size_t size);

/* Saves an entry that lists all voters, learners and, if joint, old voters. */
static inline void
sim_adapter_save_members(void *node, uint64_t index, uint64_t term,
                         const struct sim_configuration *members,
                         const void *data, size_t size);

/* Replaces sim_adapter_save_snapshot(). `members` are those after the
 * snapshot's last entry. */
static inline void sim_adapter_save_snapshot_with_members(
    void *node, const struct sim_snapshot *snapshot, uint64_t keep_from,
    const struct sim_configuration *members);

/* Returns the members after the entry at `index`, by what the node has saved.
 * For 0, or an index that its snapshot covers, they are those of that snapshot.
 * Without one they are the cluster's first members, also on a server that is
 * not among them. */
static inline struct sim_configuration sim_adapter_members(const void *node,
                                                           uint64_t index);

/* --- calls that fail ------------------------------------------------------ */

/* Each of these returns whether a fault fails the call that the library is
 * making. If so, return an error to the library, and do not save, send or
 * allocate. They need SIM_FEATURE_FAILED_SAVES, SIM_FEATURE_FAILED_SENDS and
 * SIM_FEATURE_FAILED_ALLOCATIONS. No call fails in create(), start() or
 * destroy(). A failed send discards what was put for it. */
static inline bool sim_adapter_save_fails(void *node);
static inline bool sim_adapter_send_fails(void *node, uint32_t to);
static inline bool sim_adapter_allocation_fails(void *node);

/* These are malloc(), calloc() and realloc(), but they return NULL if the
 * current node's allocation fails. Their memory is freed with free(). */
static inline void *sim_adapter_malloc(size_t size);
static inline void *sim_adapter_calloc(size_t count, size_t size);
static inline void *sim_adapter_realloc(void *memory, size_t size);

/* Stops the node, as a server exits on an error. The function returns, but
 * what the node saves, sends or applies from then on is ignored, and destroy()
 * follows. What it did before takes effect. The run fails with `reason` unless
 * a fault has failed a call or a write of the node since its start. */
static inline void sim_adapter_stop(void *node, const char *reason);

#ifdef __cplusplus
}
#endif

#include "sim/library_calls.h"    /* IWYU pragma: export */
#include "sim/library_internal.h" /* IWYU pragma: export */

#endif
