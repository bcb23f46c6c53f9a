/* A wrapper that gives the Raft of any adapter harmless habits. README.md lists
 * them. The outer node is the one that raftsim sees, and the inner node is the
 * wrapped Raft. */
#ifndef TESTS_HABITS_H
#define TESTS_HABITS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/engine/random/prng.h"
#include "sim/node.h"

enum habit {
    HABIT_EXTRA,
    HABIT_REPEAT,
    HABIT_JOIN,
    HABIT_HOLD,
    HABIT_LATE,
    HABIT_BATCH,
    HABIT_TWO_WRITES,
    HABIT_FAILED_WRITE,
    HABIT_COUNT
};

/* --- queue.c ------------------------------------------------------------- */

/* Outputs, with copies of all that they point to. All zero is empty. */
struct queue {
    struct sim_output *items;
    size_t count, capacity;
    void **copies;
    size_t n_copies, copies_capacity;
};

void queue_add(struct queue *queue, const struct sim_output *output);

/* Moves the outputs for which `leaves` is true, or all if that is NULL. */
void queue_move(struct queue *from, struct queue *to,
                bool (*leaves)(const struct sim_output *));

/* Frees what the queue holds, and leaves it empty. */
void queue_clear(struct queue *queue);

/* --- wrapper.c ----------------------------------------------------------- */

struct outer_node {
    struct sim_node base;
    struct sim_node *inner;
    struct sim_prng prng;
    struct sim_calls *calls;

    struct sim_input
        waiting;          /* A message for the next step, or an empty one. */
    struct queue made;    /* The inner node's outputs that are not shown yet. */
    struct queue held;    /* Messages that wait for a sync. */
    struct queue applied; /* What is applied and read in the next step. */
    struct queue shown;   /* The outputs of the latest step. */
    /* The latest message of each kind in the current role and term. */
    struct queue earlier[SIM_MESSAGE_KIND_COUNT];

    struct sim_view view;             /* What inspect() returns. */
    struct sim_view current;          /* The inner node's, when last shown. */
    struct sim_configuration members; /* The same for its members. */

    uint64_t *write_ids; /* For each write of the inner node, the outer id. */
    size_t n_writes, write_ids_capacity;
    uint64_t n_reported; /* The inner node knows that so many are durable. */
    uint64_t last_write_id, durable_write_id, saved_term;
    uint64_t deadline_us; /* The inner node's. */
};

const struct sim_node_type *inner_type(void);
bool has_habit(enum habit habit);

/* Returns whether the node follows the habit this time. */
bool follows_habit(struct outer_node *node, enum habit habit);

/* --- messages.c ---------------------------------------------------------- */

/* Adds the outer messages for the inner node's `sends` to `node->shown`. */
void messages_send(struct outer_node *node, const struct queue *sends);

/* Takes the next inner message off the outer one in `rest`. Returns false if
 * there is none left. */
bool messages_next(struct sim_input *rest, struct sim_input *message);

void messages_classify(const uint8_t *bytes, size_t size,
                       struct sim_message *message);
void messages_describe(const uint8_t *bytes, size_t size, char *text);

#endif
