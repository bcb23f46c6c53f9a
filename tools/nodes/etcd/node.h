/* etcd's Raft library as a node. The adapter has two halves:
 *
 *   node.c      raftsim_node_type: the table of functions that raftsim loads
 *   wire.c      decodes messages and members for the checks and the trace
 *   library/    the library and what an application does around it, in Go: a
 *               shared object of its own
 *
 * A process cannot use the Go runtime that its parent started before it forked,
 * as 'raftsim shrink' does. So the Go half is not linked with node.c: each
 * process loads its own when it creates its first node.
 */
#ifndef TOOLS_NODES_ETCD_NODE_H
#define TOOLS_NODES_ETCD_NODE_H

#include "sim/answers.h"

extern const struct sim_node_type raftsim_node_type;

/* A node's state, shared by C and Go. */
struct etcd_adapter {
    struct sim_node base;             /* what raftsim knows the node by */
    struct sim_answers answers;       /* the outputs for the current input */
    struct sim_view view;             /* role, term and indexes, set by Go */
    struct sim_configuration members; /* the current members, set by Go */
    uint64_t number;                  /* the node's handle in the Go half */
    const struct sim_state_machine_functions *functions; /* machine's methods */
    struct sim_state_machine *machine; /* applied state, for snapshots */
};

/* struct sim_input without its union, which Go cannot read. Fields that the
 * kind does not use are 0. */
struct etcd_input {
    enum sim_input_kind kind;
    uint64_t now_us;      /* the node's clock */
    uint64_t tag;         /* identifies a request; its answer repeats it */
    uint32_t peer;        /* a message's sender, or a transfer's target */
    const uint8_t *bytes; /* a message, a command or a snapshot's data */
    size_t size;          /* the length of `bytes` */
    uint64_t write_id;    /* the write that has become durable */
    uint64_t index; /* a snapshot's last index; at a start, the commit index */
    uint64_t keep_from; /* with a snapshot: the first log index to keep */
    bool joint;         /* whether to change members by joint consensus */
    const struct sim_configuration *members; /* the requested members */
};

/* --- for Go, which cannot pass structs with pointers: report to raftsim --- */

/* Adds an entry to the end of the log, in the current disk write. */
static inline void etcd_append(struct sim_answers *answers, uint64_t term,
                               enum sim_entry_kind kind, const uint8_t *data,
                               uint32_t size)
{
    struct sim_entry entry = {
        .term = term, .data = data, .size = size, .kind = kind};
    sim_answers_append(answers, &entry);
}

/* Reports a committed entry as applied, and applies it to `machine`. */
static inline void etcd_apply(struct etcd_adapter *node, uint64_t term,
                              uint64_t index, enum sim_entry_kind kind,
                              const uint8_t *data, uint32_t size)
{
    struct sim_entry entry = {
        .term = term, .data = data, .size = size, .kind = kind};
    sim_answers_apply(&node->answers, &entry);
    node->functions->apply(node->machine, index, &entry);
}

/* Writes a snapshot up to `index`: `meta` has its members, `image` its state
 * machine. Drops the log before the index `drop_before`, or all of it for 0. */
static inline void etcd_snapshot(struct sim_answers *answers, uint64_t term,
                                 uint64_t index, const uint8_t *meta,
                                 size_t meta_size, const uint8_t *image,
                                 size_t image_size, uint64_t drop_before)
{
    struct sim_snapshot snapshot = {.position = {term, index},
                                    .meta = meta,
                                    .meta_size = meta_size,
                                    .image = image,
                                    .image_size = image_size};
    sim_answers_snapshot(answers, &snapshot, drop_before);
}

/* Replaces `machine` by a snapshot that ends at `index`, and reports that. */
static inline void etcd_restore(struct etcd_adapter *node, uint64_t term,
                                uint64_t index, const uint8_t *image,
                                size_t size)
{
    struct sim_position position = {term, index};
    sim_answers_restore(&node->answers, position, image, size);
    node->functions->restore(node->machine, image, size);
}

/* Returns the size in bytes of the image: the serialized state machine. */
static inline size_t etcd_image_size(const struct etcd_adapter *node)
{
    return node->functions->image_size(node->machine);
}

/* Writes the image to `bytes`, which has room for etcd_image_size(). */
static inline void etcd_image(const struct etcd_adapter *node, uint8_t *bytes)
{
    node->functions->image(node->machine, bytes);
}

/* Sends a message once disk write `after_write` is durable; at once for 0. */
static inline void etcd_send(struct sim_answers *answers, uint32_t to,
                             uint64_t after_write, const uint8_t *bytes,
                             size_t size)
{
    sim_answers_send(answers, to, bytes, size);
    answers->items[answers->n_items - 1].send.after_write = after_write;
}

/* --- wire.c: functions of struct sim_node_type ---------------------------- */

/* Encodes a new cluster's members to `bytes`, unless NULL. Returns the size. */
size_t etcd_bootstrap(const struct sim_configuration *members, uint8_t *bytes);
/* Decodes the members in a configuration entry; false if it is malformed. */
bool etcd_configuration(const uint8_t *payload, size_t size,
                        struct sim_configuration *members);
/* Decodes the members in a snapshot's metadata; false if it is malformed. */
bool etcd_snapshot_configuration(const uint8_t *meta, size_t size,
                                 struct sim_configuration *members);
/* Decodes an encoded message's kind, term and indexes into `message`. */
void etcd_classify(const uint8_t *bytes, size_t size,
                   struct sim_message *message);
/* Writes a line about a message to `text`, of SIM_DESCRIPTION_SIZE bytes. */
void etcd_describe(const uint8_t *bytes, size_t size, char *text);

#endif
