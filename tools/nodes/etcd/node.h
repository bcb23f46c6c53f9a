/* etcd's Raft library as a node. The adapter has two halves:
 *
 *   node.c      the sim_node_type that raftsim loads
 *   wire.c      decodes messages and members for the checks and the trace
 *   library/    the library and what an application does around it, in Go: a
 *               shared object of its own
 *
 * A process cannot use the Go runtime that its parent started before it forked,
 * as 'raftsim shrink' does. So the other half is not linked with node.c: each
 * process loads its own when it creates its first node.
 */
#ifndef TOOLS_NODES_ETCD_NODE_H
#define TOOLS_NODES_ETCD_NODE_H

#include "sim/answers.h"

extern const struct sim_node_type raftsim_node_type;

/* A node's state, shared by C and Go. Go fills in `answers`, `view`, `members`
 * and `number`. */
struct etcd_adapter {
    struct sim_node base;
    struct sim_answers answers;
    struct sim_view view;
    struct sim_configuration members;
    uint64_t number; /* the node's handle in the Go half */
    /* The state machine, kept for the snapshots that the node sends. */
    const struct sim_state_machine_functions *functions;
    struct sim_state_machine *machine;
};

/* struct sim_input without its union, which Go cannot read. Fields that the
 * kind does not use are 0. */
struct etcd_input {
    enum sim_input_kind kind;
    uint64_t now_us;
    uint64_t tag;
    uint32_t peer;        /* the sender, or the target of a transfer */
    const uint8_t *bytes; /* a message, a command or an image */
    size_t size;
    uint64_t write_id;
    uint64_t index, keep_from;
    bool joint;
    const struct sim_configuration *members;
};

/* --- for Go, which cannot pass structs with pointers: report to raftsim --- */

static inline void etcd_append(struct sim_answers *answers, uint64_t term,
                               enum sim_entry_kind kind, const uint8_t *data,
                               uint32_t size)
{
    struct sim_entry entry = {
        .term = term, .data = data, .size = size, .kind = kind};
    sim_answers_append(answers, &entry);
}

static inline void etcd_apply(struct etcd_adapter *node, uint64_t term,
                              uint64_t index, enum sim_entry_kind kind,
                              const uint8_t *data, uint32_t size)
{
    struct sim_entry entry = {
        .term = term, .data = data, .size = size, .kind = kind};
    sim_answers_apply(&node->answers, &entry);
    node->functions->apply(node->machine, index, &entry);
}

/* Reports a stored snapshot. With `drop_before` 0, it replaces the log. */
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

static inline void etcd_restore(struct etcd_adapter *node, uint64_t term,
                                uint64_t index, const uint8_t *image,
                                size_t size)
{
    struct sim_position position = {term, index};
    sim_answers_restore(&node->answers, position, image, size);
    node->functions->restore(node->machine, image, size);
}

/* An image is the serialized state machine. */
static inline size_t etcd_image_size(const struct etcd_adapter *node)
{
    return node->functions->image_size(node->machine);
}

static inline void etcd_image(const struct etcd_adapter *node, uint8_t *bytes)
{
    node->functions->image(node->machine, bytes);
}

/* Sends a message once the write numbered `after_write` is durable. */
static inline void etcd_send(struct sim_answers *answers, uint32_t to,
                             uint64_t after_write, const uint8_t *bytes,
                             size_t size)
{
    sim_answers_send(answers, to, bytes, size);
    answers->items[answers->n_items - 1].send.after_write = after_write;
}

/* --- wire.c: functions of struct sim_node_type ---------------------------- */

size_t etcd_bootstrap(const struct sim_configuration *members, uint8_t *bytes);
bool etcd_configuration(const uint8_t *payload, size_t size,
                        struct sim_configuration *members);
bool etcd_snapshot_configuration(const uint8_t *meta, size_t size,
                                 struct sim_configuration *members);
void etcd_classify(const uint8_t *bytes, size_t size,
                   struct sim_message *message);
void etcd_describe(const uint8_t *bytes, size_t size, char *text);

#endif
