/* The code that adapters share, for C and C++. All of it is inline: there is
 * nothing to link with. An adapter need not use it.
 *
 * Most adapters need only the second half, from "a whole adapter" on: they fill
 * in a `struct sim_library`, and call the sim_adapter_...() functions. 'raftsim
 * help adapters' describes those, and 'raftsim init' writes an example.
 *
 * The first half puts together what a step answers: the outputs, the memory
 * that they point to, and the one write of the step.
 *
 * A library asks for things one by one, in any order and in its own memory; a
 * step answers with a list that stays valid until the next one. So each
 * function here copies what it is given, and what belongs to the disk becomes
 * one write, which stands before all else.
 *
 *     sim_answers_begin(&node->answers);
 *     ...                                      the library's callbacks, which
 *                                              call the functions below
 *     sim_answers_end(&node->answers, outputs);
 *
 * Many libraries wait for their disk: what they asked it for is durable when it
 * returns. A node here cannot wait; what comes to the same is that all they do
 * afterwards waits for the write. With `waits`, messages leave when the writes
 * asked for before them are durable, and entries are told to be applied then.
 * If the library must not even be called meanwhile, as no thread can that sits
 * in fsync(), give it what sim_answers_next() returns.
 *
 * Memory that is not given ends the process.
 */
#ifndef SIM_ANSWERS_H
#define SIM_ANSWERS_H

#include <stdlib.h>
#include <string.h>

#include "sim/node.h"

#ifdef __cplusplus
extern "C" {
#endif

/* It waits until the state machine is told up to `index`. */
struct sim_answers_read {
    uint64_t tag, index;
};

struct sim_answers {
    bool waits;
    uint64_t first_index; /* of the log on the disk, all writes done */
    uint64_t end;         /* its last index */
    bool log_is_void;     /* what the disk has is not behind its snapshot: to be
                             treated as empty; the first write drops it */

    /* The rest is its own. */
    struct sim_output *items;
    size_t n_items, items_capacity;
    void **kept;
    size_t n_kept, kept_capacity;
    struct sim_write write;
    bool has_write;
    struct sim_entry *written;
    size_t n_written, written_capacity;
    uint64_t first_before, end_before; /* the same when the step began */
    uint64_t last_write, last_durable, last_hard_state; /* ids of writes */
    struct sim_entry *applied; /* from index `told` + 1 on */
    size_t n_applied, applied_capacity;
    uint64_t told;       /* the state machine is told up to here */
    uint64_t to_tell;    /* and is told up to here as soon as this write is */
    uint64_t told_after; /* durable */
    struct sim_answers_read *reads;
    size_t n_reads, reads_capacity;
    struct sim_input *held; /* inputs that wait for the disk, oldest first */
    size_t n_held, held_capacity;
    uint64_t now_us;
};

/* --- memory --------------------------------------------------------------- */

/* Room for one more item. */
static inline void *sim_answers_grow(void *array, size_t *capacity, size_t n,
                                     size_t size)
{
    if (n == *capacity) {
        *capacity = *capacity * 2 + 8;
        array = realloc(array, *capacity * size);
        if (array == NULL) {
            abort();
        }
    }
    return array;
}

/* Memory from malloc() that is freed when the next step begins. */
static inline void *sim_answers_own(struct sim_answers *answers, void *memory)
{
    answers->kept =
        (void **)sim_answers_grow(answers->kept, &answers->kept_capacity,
                                  answers->n_kept, sizeof(void *));
    return answers->kept[answers->n_kept++] = memory;
}

/* A copy, to be freed; NULL of no bytes. */
static inline uint8_t *sim_answers_copy(const void *bytes, size_t size)
{
    uint8_t *copy = size == 0 ? NULL : (uint8_t *)malloc(size);
    if (copy == NULL && size > 0) {
        abort();
    }
    return size == 0 ? NULL : (uint8_t *)memcpy(copy, bytes, size);
}

/* A copy that lives until the next step begins. */
static inline const uint8_t *sim_answers_keep(struct sim_answers *answers,
                                              const void *bytes, size_t size)
{
    return (const uint8_t *)sim_answers_own(answers,
                                            sim_answers_copy(bytes, size));
}

/* --- chance --------------------------------------------------------------- */

/* For a library that calls rand(): the next number, 0 to 2^31 - 1, of a stream
 * that begins with `*state` as options->random_seed. (SplitMix64) */
static inline int sim_answers_random(uint64_t *state)
{
    uint64_t x = *state += UINT64_C(0x9e3779b97f4a7c15);
    x = (x ^ x >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    x = (x ^ x >> 27) * UINT64_C(0x94d049bb133111eb);
    return (int)((x ^ x >> 31) >> 33);
}

/* --- a life --------------------------------------------------------------- */

/* Whether the log goes on from the snapshot, or has its last entry: it does
 * not, if a crash came between a leader's snapshot and what drops the log. */
static inline bool sim_answers_log_is_void(const struct sim_image *image)
{
    struct sim_position at = image->snapshot.position;
    return image->n_entries > 0 && at.index + 1 != image->first_index &&
           (at.index < image->first_index ||
            at.index - image->first_index >= image->n_entries ||
            image->entries[at.index - image->first_index].term != at.term);
}

/* A life begins: with all zero, and the image that create() was given. The
 * state machine has applied nothing. */
static inline void sim_answers_init(struct sim_answers *answers,
                                    const struct sim_image *image, bool waits)
{
    answers->waits = waits;
    answers->first_index = image->first_index;
    answers->log_is_void = sim_answers_log_is_void(image);
    answers->end = answers->log_is_void || image->n_entries == 0
                       ? image->snapshot.position.index
                       : image->first_index + image->n_entries - 1;
}

/* A step begins: what the last one answered is gone. */
static inline void sim_answers_begin(struct sim_answers *answers)
{
    while (answers->n_kept > 0) {
        free(answers->kept[--answers->n_kept]);
    }
    answers->n_items = 0;
    answers->has_write = false;
    answers->first_before = answers->first_index;
    answers->end_before = answers->end;
}

/* Of an input that is held, what is owned. */
static inline const uint8_t *sim_answers__bytes(const struct sim_input *input)
{
    return input->kind == SIM_INPUT_MESSAGE    ? input->message.bytes
           : input->kind == SIM_INPUT_SNAPSHOT ? input->snapshot.image
                                               : NULL;
}

/* A life ends. Nothing in it can be used any more. */
static inline void sim_answers_free(struct sim_answers *answers)
{
    sim_answers_begin(answers);
    for (size_t i = 0; i < answers->n_applied; i++) {
        free((void *)answers->applied[i].data);
    }
    for (size_t i = 0; i < answers->n_held; i++) {
        free((void *)sim_answers__bytes(&answers->held[i]));
    }
    free(answers->items);
    free(answers->kept);
    free(answers->written);
    free(answers->applied);
    free(answers->reads);
    free(answers->held);
}

/* --- outputs -------------------------------------------------------------- */

/* One more, all zero but for its kind; valid until the next is added. */
static inline struct sim_output *sim_answers_add(struct sim_answers *answers,
                                                 enum sim_output_kind kind)
{
    answers->items = (struct sim_output *)sim_answers_grow(
        answers->items, &answers->items_capacity, answers->n_items,
        sizeof *answers->items);
    struct sim_output *output = &answers->items[answers->n_items++];
    memset(output, 0, sizeof *output);
    output->kind = kind;
    return output;
}

/* Of those below, each adds the output of its name (see sim/node.h). */

static inline void sim_answers_send(struct sim_answers *answers, uint32_t to,
                                    const uint8_t *bytes, size_t size)
{
    const uint8_t *kept = sim_answers_keep(answers, bytes, size);
    struct sim_output *output = sim_answers_add(answers, SIM_OUTPUT_SEND);
    output->send.to = to;
    output->send.after_write = answers->waits ? answers->last_write : 0;
    output->send.bytes = kept;
    output->send.size = size;
}

static inline void sim_answers_timer(struct sim_answers *answers,
                                     uint64_t deadline_us)
{
    sim_answers_add(answers, SIM_OUTPUT_TIMER)->timer.deadline_us = deadline_us;
}

static inline void sim_answers_accept(struct sim_answers *answers, uint64_t tag,
                                      struct sim_position position)
{
    struct sim_output *output = sim_answers_add(answers, SIM_OUTPUT_ACCEPTED);
    output->accepted.tag = tag;
    output->accepted.position = position;
}

static inline void sim_answers_reject(struct sim_answers *answers, uint64_t tag,
                                      enum sim_reason reason, uint32_t leader)
{
    struct sim_output *output = sim_answers_add(answers, SIM_OUTPUT_REJECTED);
    output->rejected.tag = tag;
    output->rejected.reason = reason;
    output->rejected.leader = leader;
}

/* --- the disk ------------------------------------------------------------- */

/* The write of this step, begun with the first thing that is asked for. */
static inline struct sim_write *sim_answers_write(struct sim_answers *answers)
{
    if (!answers->has_write) {
        memset(&answers->write, 0, sizeof answers->write);
        answers->has_write = true;
        answers->n_written = 0;
        answers->write.id = ++answers->last_write;
    }
    return &answers->write;
}

/* The last one of a step counts. */
static inline void sim_answers_hard_state(struct sim_answers *answers,
                                          uint64_t term, uint32_t vote)
{
    struct sim_write *write = sim_answers_write(answers);
    write->has_hard_state = true;
    write->hard_state.term = term;
    write->hard_state.vote = vote;
    answers->last_hard_state = write->id;
}

/* Whether the disk holds the last hard state. A library that waits for it has
 * not gone on before: it does not lead yet by its own vote alone. */
static inline bool sim_answers_has_voted(const struct sim_answers *answers)
{
    return answers->last_durable >= answers->last_hard_state;
}

/* No entries from this index on, which is behind the snapshot. Nothing is
 * written if there are none. */
static inline void sim_answers_truncate(struct sim_answers *answers,
                                        uint64_t from)
{
    if (from > answers->end && !answers->log_is_void) {
        return;
    }
    struct sim_write *write = sim_answers_write(answers);
    if (answers->log_is_void) {
        write->truncate_from = answers->first_index;
        answers->first_index = answers->end + 1;
        answers->log_is_void = false;
    } else if (from <= answers->end_before && write->truncate_from == 0) {
        write->truncate_from = from;
    } else if (from < write->truncate_from) {
        write->truncate_from = from;
    }
    if (from <= answers->end) {
        uint64_t gone = answers->end + 1 - from;
        answers->n_written -=
            (size_t)(gone < answers->n_written ? gone : answers->n_written);
        answers->end = from - 1;
    }
}

/* The entry at the log's end; its index. */
static inline uint64_t sim_answers_append(struct sim_answers *answers,
                                          const struct sim_entry *entry)
{
    struct sim_write *write = sim_answers_write(answers);
    if (answers->log_is_void) {
        sim_answers_truncate(answers, answers->end + 1);
    }
    if (answers->n_written == 0) {
        write->first_index = answers->end + 1;
    }
    const uint8_t *data = sim_answers_keep(answers, entry->data, entry->size);
    answers->written = (struct sim_entry *)sim_answers_grow(
        answers->written, &answers->written_capacity, answers->n_written,
        sizeof *entry);
    answers->written[answers->n_written] = *entry;
    answers->written[answers->n_written++].data = data;
    return ++answers->end;
}

/* A snapshot. One of a leader takes the place of the whole log
 * (`drop_before` 0); one of the node's own state has its last entry in the log,
 * or just before it, and entries before `drop_before` go. */
static inline void sim_answers_snapshot(struct sim_answers *answers,
                                        const struct sim_snapshot *snapshot,
                                        uint64_t drop_before)
{
    struct sim_write *write = sim_answers_write(answers);
    write->has_snapshot = true;
    write->snapshot = *snapshot;
    write->snapshot.meta =
        sim_answers_keep(answers, snapshot->meta, snapshot->meta_size);
    write->snapshot.image =
        sim_answers_keep(answers, snapshot->image, snapshot->image_size);
    if (drop_before == 0) {
        answers->n_written = 0;
        answers->log_is_void = false;
        write->truncate_from = answers->first_before;
        answers->end = snapshot->position.index;
        answers->first_index = answers->end + 1;
    } else if (drop_before > answers->first_index) {
        write->drop_before = drop_before;
        answers->first_index = drop_before;
    }
}

/* Of SIM_INPUT_WRITTEN. */
static inline void sim_answers_written(struct sim_answers *answers,
                                       uint64_t write_id)
{
    answers->last_durable = write_id;
}

/* --- a library that is not called while it waits for its disk ------------- */

/* Whether a write is under way. */
static inline bool sim_answers_is_busy(const struct sim_answers *answers)
{
    return answers->last_durable < answers->last_write;
}

static inline void sim_answers__hold(struct sim_answers *answers,
                                     const struct sim_input *input)
{
    answers->held = (struct sim_input *)sim_answers_grow(
        answers->held, &answers->held_capacity, answers->n_held, sizeof *input);
    struct sim_input *held = &answers->held[answers->n_held++];
    *held = *input;
    if (input->kind == SIM_INPUT_MESSAGE) {
        held->message.bytes =
            sim_answers_copy(input->message.bytes, input->message.size);
    } else if (input->kind == SIM_INPUT_SNAPSHOT) {
        held->snapshot.image =
            sim_answers_copy(input->snapshot.image, input->snapshot.size);
    }
}

/* Whether the input must be answered in its own step. */
static inline bool sim_answers__asks_now(const struct sim_input *input,
                                         uint64_t *tag)
{
    switch (input->kind) {
    case SIM_INPUT_PROPOSAL:
        *tag = input->proposal.tag;
        return true;
    case SIM_INPUT_SESSION:
        *tag = input->session.tag;
        return true;
    case SIM_INPUT_CHANGE:
        *tag = input->change.tag;
        return true;
    case SIM_INPUT_TRANSFER:
        *tag = input->transfer.tag;
        return true;
    case SIM_INPUT_START:
    case SIM_INPUT_MESSAGE:
    case SIM_INPUT_TIMER:
    case SIM_INPUT_WRITTEN:
    case SIM_INPUT_READ:
    case SIM_INPUT_SNAPSHOT:
    case SIM_INPUT_FAILED:
        break;
    }
    return false;
}

/* The step's input; all but SIM_INPUT_FAILED. WRITTEN is taken care of. What
 * must be answered in this step, and cannot be while a write is under way, is
 * rejected as if no leader were known: clients ask another node, as they do
 * when a server hangs. */
static inline void sim_answers_take(struct sim_answers *answers,
                                    const struct sim_input *input)
{
    bool busy = sim_answers_is_busy(answers);
    uint64_t tag;
    answers->now_us = input->now_us;
    if (input->kind == SIM_INPUT_WRITTEN) {
        sim_answers_written(answers, input->written.write_id);
    } else if (busy && sim_answers__asks_now(input, &tag)) {
        sim_answers_reject(answers, tag, SIM_NOT_LEADER, SIM_NONE);
    } else {
        sim_answers__hold(answers, input);
    }
}

/* What the library is to be given now, valid until the next step begins; false
 * if there is nothing, or a write is under way:
 *
 *     struct sim_input next;
 *     sim_answers_take(&node->answers, input);
 *     while (sim_answers_next(&node->answers, &next)) {
 *         ...                                  the library's functions
 *     }
 */
static inline bool sim_answers_next(struct sim_answers *answers,
                                    struct sim_input *next)
{
    if (answers->n_held == 0 || sim_answers_is_busy(answers)) {
        return false;
    }
    *next = answers->held[0];
    next->now_us = answers->now_us;
    memmove(answers->held, answers->held + 1, --answers->n_held * sizeof *next);
    sim_answers_own(answers, (void *)sim_answers__bytes(next));
    return true;
}

/* --- the state machine ---------------------------------------------------- */

/* The next entry that is committed. */
static inline void sim_answers_apply(struct sim_answers *answers,
                                     const struct sim_entry *entry)
{
    answers->applied = (struct sim_entry *)sim_answers_grow(
        answers->applied, &answers->applied_capacity, answers->n_applied,
        sizeof *entry);
    answers->applied[answers->n_applied] = *entry;
    answers->applied[answers->n_applied++].data =
        sim_answers_copy(entry->data, entry->size);
}

/* The state machine becomes a snapshot's. What was applied before goes. */
static inline void sim_answers_restore(struct sim_answers *answers,
                                       struct sim_position position,
                                       const uint8_t *image, size_t size)
{
    while (answers->n_applied > 0) {
        free((void *)answers->applied[--answers->n_applied].data);
    }
    const uint8_t *kept = sim_answers_keep(answers, image, size);
    struct sim_output *output = sim_answers_add(answers, SIM_OUTPUT_RESTORE);
    output->restore.position = position;
    output->restore.image = kept;
    output->restore.size = size;
    answers->told = answers->to_tell = position.index;
}

/* The read is READY as soon as the state machine has applied the entry at
 * `index`: where the library has applied, or committed, when it allows it. */
static inline void sim_answers_ready(struct sim_answers *answers, uint64_t tag,
                                     uint64_t index)
{
    answers->reads = (struct sim_answers_read *)sim_answers_grow(
        answers->reads, &answers->reads_capacity, answers->n_reads,
        sizeof *answers->reads);
    answers->reads[answers->n_reads].tag = tag;
    answers->reads[answers->n_reads++].index = index;
}

static inline void sim_answers__tell_reads(struct sim_answers *answers)
{
    size_t left = 0;
    for (size_t i = 0; i < answers->n_reads; i++) {
        struct sim_answers_read read = answers->reads[i];
        if (read.index > answers->told) {
            answers->reads[left++] = read;
            continue;
        }
        struct sim_output *output = sim_answers_add(answers, SIM_OUTPUT_READY);
        output->ready.tag = read.tag;
        output->ready.index = read.index;
    }
    answers->n_reads = left;
}

static inline void sim_answers__tell(struct sim_answers *answers)
{
    size_t n = (size_t)(answers->to_tell - answers->told);
    if (n == 0 ||
        (answers->waits && answers->last_durable < answers->told_after)) {
        return;
    }
    struct sim_entry *entries = (struct sim_entry *)sim_answers_own(
        answers, sim_answers_copy(answers->applied, n * sizeof *entries));
    for (size_t i = 0; i < n; i++) {
        sim_answers_own(answers, (void *)entries[i].data);
    }
    struct sim_output *output = sim_answers_add(answers, SIM_OUTPUT_APPLY);
    output->apply.first_index = answers->told + 1;
    output->apply.entries = entries;
    output->apply.n_entries = (uint32_t)n;
    answers->told = answers->to_tell;
    answers->n_applied -= n;
    memmove(answers->applied, answers->applied + n,
            answers->n_applied * sizeof *entries);
}

/* --- all of it ------------------------------------------------------------ */

/* The step is over: `outputs` is its answer, valid until the next one begins.
 */
static inline void sim_answers_end(struct sim_answers *answers,
                                   struct sim_outputs *outputs)
{
    sim_answers__tell(answers);
    if (answers->told == answers->to_tell) {
        answers->to_tell = answers->told + answers->n_applied;
        answers->told_after = answers->last_write;
        sim_answers__tell(answers);
    }
    sim_answers__tell_reads(answers);
    if (answers->has_write) {
        answers->write.entries = answers->written;
        answers->write.n_entries = (uint32_t)answers->n_written;
        sim_answers_add(answers, SIM_OUTPUT_WRITE);
        memmove(answers->items + 1, answers->items,
                (answers->n_items - 1) * sizeof *answers->items);
        answers->items[0].kind = SIM_OUTPUT_WRITE;
        answers->items[0].write = answers->write;
    }
    outputs->items = answers->items;
    outputs->count = answers->n_items;
}

/* --- a whole adapter ------------------------------------------------------ */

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
    uint64_t started_us, random_state;
    bool has_new_timer;
    uint64_t timer_delay_us;
    struct sim_hard_state saved; /* The latest term and vote, */
    uint64_t vote_write;         /* and the write that first held them. */
    bool may_be_alone;           /* Whether it can be the only voter. */
    bool may_commit_early;       /* See sim_adapter__hold_commit(). */
    uint64_t commit_index, shown_commit_index, commit_write;
    uint8_t *draft; /* The message that is being put together. */
    size_t draft_size, draft_capacity;
    const uint8_t *unread, *unread_end; /* The rest of the received message. */
    char error[SIM_DESCRIPTION_SIZE];   /* Empty if there is none. */
};

/* How raftsim calls a library. Nodes and log indexes count from 1, and SIM_NONE
 * is no node. Arguments other than `node` are valid only during the call. */
struct sim_library {
    const char *name; /* At most 32 letters, digits, '-' and '.'. */

    /* Returns the library's object, loaded with the term, vote and entries of
     * `disk`; NULL if it refuses to start. It may set the timer. Saving what
     * the disk already has is ignored, and saving more is an error. */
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
     * taken to block in each save, so all that it does next waits for that. */
    void (*written)(struct sim_adapter *node, uint64_t write_id);
    /* Takes the inputs of the features that `type` declares, and answers them
     * with the sim_answers_...() functions. */
    void (*request)(struct sim_adapter *node, const struct sim_input *input);
    /* Longer commands are rejected without a call; 0 means no limit. */
    size_t max_command_bytes;
    /* Further declarations: features, assumptions, promises, and the functions
     * for members and snapshots. Set `shows` if inspect() sets other fields
     * than the four above. */
    struct sim_node_type type;
};

#define SIM_ADAPTER__HIDDEN __attribute__((visibility("hidden")))

extern SIM_ADAPTER__HIDDEN struct sim_adapter *sim_adapter__current;

/* Returns the node whose library is being called, for callbacks that have no
 * user pointer. Because of it, an adapter serves one thread at a time. */
static inline struct sim_adapter *sim_adapter_current(void)
{
    return sim_adapter__current;
}

/* Ends the run after this step, as a violation of the contract. The first
 * reason counts. This header avoids <stdio.h>, whose names adapters may use. */
#define SIM_ADAPTER__FAIL(self, ...)                                           \
    (void)((self)->error[0] == '\0' &&                                         \
           __builtin_snprintf((self)->error, sizeof(self)->error,              \
                              __VA_ARGS__))

/* --- what the library's callbacks call ------------------------------------ */

/* In these functions, `node` is the `struct sim_adapter`, as a library hands
 * back its user pointer. They copy what they are given. A call that breaks a
 * stated condition ends the run with an error that says so. */

/* Returns a number from 0 to 2^31 - 1 that follows from the run's seed. So does
 * rand(), in all code that is linked into the adapter's shared object. */
static inline uint32_t sim_adapter_random(void *node)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    return (uint32_t)sim_answers_random(&self->random_state);
}

/* Asks for one call of timeout(), in place of any that was asked for before. */
static inline void sim_adapter_set_timer(void *node, uint64_t delay_us)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    self->has_new_timer = true;
    self->timer_delay_us = delay_us;
}

/* Saves the term, and the vote in it or SIM_NONE. */
static inline void sim_adapter_save_vote(void *node, uint64_t term,
                                         uint32_t vote)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    if (!self->is_created && term <= self->saved.term) {
        return;
    }
    sim_answers_hard_state(&self->answers, term, vote);
    if (term != self->saved.term || vote != self->saved.vote) {
        self->saved = self->answers.write.hard_state;
        self->vote_write = self->answers.last_write;
    }
}

static inline struct sim_entry
sim_adapter__entry(uint64_t term, const void *command, size_t size)
{
    struct sim_entry entry;
    memset(&entry, 0, sizeof entry);
    entry.term = term;
    entry.kind = size > 0 ? SIM_ENTRY_COMMAND : SIM_ENTRY_INTERNAL;
    entry.data = (const uint8_t *)command;
    entry.size = (uint32_t)size;
    return entry;
}

/* Deletes the saved entries from `index` on, which is at least 1. */
static inline void sim_adapter_truncate(void *node, uint64_t index)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    if (index == 0) {
        SIM_ADAPTER__FAIL(self, "it deleted entry 0, but indexes count from 1");
        return;
    }
    sim_answers_truncate(&self->answers, index);
}

/* Saves an entry in place of all from `index` on, which must leave no gap. An
 * entry of size 0 is the library's own, such as a new leader's no-op. */
static inline void sim_adapter_save_entry(void *node, uint64_t index,
                                          uint64_t term, const void *command,
                                          size_t size)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    uint64_t next = self->answers.end + 1;
    if (index == 0 || index > next) {
        SIM_ADAPTER__FAIL(self,
                          "it saved entry %llu, but the next one on its disk "
                          "is %llu",
                          (unsigned long long)index, (unsigned long long)next);
    } else if (self->is_created || index == next) {
        struct sim_entry entry = sim_adapter__entry(term, command, size);
        sim_answers_truncate(&self->answers, index);
        sim_answers_append(&self->answers, &entry);
    }
}

/* Applies a committed entry. After each start, every entry has to be applied
 * once and in order, including those of size 0. */
static inline void sim_adapter_apply(void *node, uint64_t index, uint64_t term,
                                     const void *command, size_t size)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    uint64_t next = self->answers.told + self->answers.n_applied + 1;
    if (index != next) {
        SIM_ADAPTER__FAIL(
            self, "it applied entry %llu, but the next one to apply is %llu",
            (unsigned long long)index, (unsigned long long)next);
        return;
    }
    struct sim_entry entry = sim_adapter__entry(term, command, size);
    sim_answers_apply(&self->answers, &entry);
}

/* --- messages ------------------------------------------------------------- */

/* A message is a sequence of numbers and byte strings. The sender puts them one
 * by one and calls sim_adapter_send(); receive() gets them in the same order.
 *
 * Numbers travel as LEB128. The message's summary follows its contents, and the
 * last byte is the size of that summary. */

/* Lengthens the draft, and returns its new bytes. */
static inline uint8_t *sim_adapter__extend(struct sim_adapter *self,
                                           size_t size)
{
    while (self->draft_capacity < self->draft_size + size) {
        self->draft = (uint8_t *)sim_answers_grow(
            self->draft, &self->draft_capacity, self->draft_capacity, 1);
    }
    self->draft_size += size;
    return self->draft + self->draft_size - size;
}

/* Adds a number to the next message. A negative one survives the casts. */
static inline void sim_adapter_put(void *node, uint64_t number)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    for (; number >= 0x80; number >>= 7) {
        *sim_adapter__extend(self, 1) = (uint8_t)(number | 0x80);
    }
    *sim_adapter__extend(self, 1) = (uint8_t)number;
}

/* Adds bytes to the next message. Pointers and a struct's padding must not be
 * among them, because they differ from run to run. */
static inline void sim_adapter_put_bytes(void *node, const void *bytes,
                                         size_t size)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    sim_adapter_put(self, size);
    if (size > 0) {
        memcpy(sim_adapter__extend(self, size), bytes, size);
    }
}

/* Sends what was put to another node. The summary is for raftsim's checks and
 * traces; those of its fields that do not belong to its kind are ignored. */
static inline void sim_adapter_send(void *node, uint32_t to,
                                    const struct sim_message *summary)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    enum sim_message_kind kind = summary->kind;
    bool is_append = kind == SIM_MESSAGE_APPEND_REQUEST;
    bool is_install = kind == SIM_MESSAGE_INSTALL_REQUEST;
    bool has_position = is_append || is_install ||
                        kind == SIM_MESSAGE_VOTE_REQUEST ||
                        kind == SIM_MESSAGE_PRE_VOTE_REQUEST;
    bool acknowledges =
        summary->granted && (kind == SIM_MESSAGE_APPEND_RESPONSE ||
                             kind == SIM_MESSAGE_INSTALL_RESPONSE);

    size_t contents_size = self->draft_size;
    sim_adapter_put(self, (uint64_t)kind);
    sim_adapter_put(self, summary->term);
    sim_adapter_put(self, !is_append && !is_install && summary->granted);
    sim_adapter_put(self, acknowledges ? summary->match_index : 0);
    sim_adapter_put(self, is_append ? summary->n_entries : 0);
    sim_adapter_put(self, has_position ? summary->place.term : 0);
    sim_adapter_put(self, has_position ? summary->place.index : 0);
    sim_adapter_put(self, is_install ? summary->offset : 0);
    sim_adapter_put(self, is_install ? summary->chunk_size : 0);
    sim_adapter_put(self, is_append ? summary->commit_index : 0);
    sim_adapter_put(self, self->draft_size - contents_size);
    sim_answers_send(&self->answers, to, self->draft, self->draft_size);
    self->draft_size = 0;

    if (kind == SIM_MESSAGE_OTHER ||
        (is_append &&
         summary->place.index + summary->n_entries > self->answers.end)) {
        self->may_commit_early = true;
    }
}

static inline uint64_t sim_adapter__read(const uint8_t **at, const uint8_t *end)
{
    uint64_t number = 0;
    for (unsigned shift = 0; *at != end && shift < 64; shift += 7) {
        uint8_t byte = *(*at)++;
        number |= (uint64_t)(byte & 0x7f) << shift;
        if (byte < 0x80) {
            break;
        }
    }
    return number;
}

static inline bool sim_adapter__can_get(struct sim_adapter *self, uint64_t size)
{
    if (size > (uint64_t)(self->unread_end - self->unread)) {
        SIM_ADAPTER__FAIL(self, "receive() gets more from a message than its "
                                "sender has put");
        return false;
    }
    return true;
}

/* Returns the next number of the message that is being received. */
static inline uint64_t sim_adapter_get(void *node)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    return sim_adapter__can_get(self, 1)
               ? sim_adapter__read(&self->unread, self->unread_end)
               : 0;
}

/* Returns its next byte string, aligned as by malloc() and valid until
 * receive() returns; NULL if that is empty. Sets `*size` unless that is NULL.
 */
static inline void *sim_adapter_get_bytes(void *node, size_t *size)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    uint64_t wanted = sim_adapter_get(self);
    size_t n_bytes = sim_adapter__can_get(self, wanted) ? (size_t)wanted : 0;
    uint8_t *copy = sim_answers_copy(self->unread, n_bytes);
    self->unread += n_bytes;
    if (size != NULL) {
        *size = n_bytes;
    }
    return sim_answers_own(&self->answers, copy);
}

/* Returns where the summary of a message begins, or NULL if it has none. */
static inline const uint8_t *sim_adapter__summary(const uint8_t *bytes,
                                                  size_t size)
{
    return size > 0 && bytes[size - 1] < size
               ? bytes + size - 1 - bytes[size - 1]
               : NULL;
}

static inline void sim_adapter__classify(const uint8_t *bytes, size_t size,
                                         struct sim_message *summary)
{
    const uint8_t *at = sim_adapter__summary(bytes, size);
    memset(summary, 0, sizeof *summary);
    if (at == NULL || *at >= SIM_MESSAGE_KIND_COUNT) {
        return;
    }
    const uint8_t *end = bytes + size - 1;
    summary->kind = (enum sim_message_kind)sim_adapter__read(&at, end);
    summary->term = sim_adapter__read(&at, end);
    summary->granted = sim_adapter__read(&at, end) != 0;
    summary->match_index = sim_adapter__read(&at, end);
    summary->n_entries = (uint32_t)sim_adapter__read(&at, end);
    summary->place.term = sim_adapter__read(&at, end);
    summary->place.index = sim_adapter__read(&at, end);
    summary->offset = sim_adapter__read(&at, end);
    summary->chunk_size = (uint32_t)sim_adapter__read(&at, end);
    summary->commit_index = sim_adapter__read(&at, end);
}

static inline void sim_adapter__describe(const uint8_t *bytes, size_t size,
                                         char *text)
{
    struct sim_message summary;
    sim_adapter__classify(bytes, size, &summary);
    unsigned long long entry_term = summary.place.term;
    unsigned long long entry_index = summary.place.index;
    int used = __builtin_snprintf(text, SIM_DESCRIPTION_SIZE, "term %llu",
                                  (unsigned long long)summary.term);
    char *rest = text + used;
    size_t room = SIM_DESCRIPTION_SIZE - (size_t)used;

    switch (summary.kind) {
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
    case SIM_MESSAGE_VOTE_REQUEST:
    case SIM_MESSAGE_INSTALL_REQUEST:
        __builtin_snprintf(rest, room, ", last %llu/%llu", entry_term,
                           entry_index);
        break;
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
    case SIM_MESSAGE_VOTE_RESPONSE:
        __builtin_snprintf(rest, room,
                           summary.granted ? ", granted" : ", refused");
        break;
    case SIM_MESSAGE_APPEND_REQUEST:
        __builtin_snprintf(rest, room, ", prev %llu/%llu, %u %s, commit %llu",
                           entry_term, entry_index, summary.n_entries,
                           summary.n_entries == 1 ? "entry" : "entries",
                           (unsigned long long)summary.commit_index);
        break;
    case SIM_MESSAGE_APPEND_RESPONSE:
    case SIM_MESSAGE_INSTALL_RESPONSE:
        __builtin_snprintf(rest, room,
                           summary.granted ? ", match %llu" : ", refused",
                           (unsigned long long)summary.match_index);
        break;
    case SIM_MESSAGE_TIMEOUT_NOW:
    case SIM_MESSAGE_READ_REQUEST:
    case SIM_MESSAGE_READ_RESPONSE:
    case SIM_MESSAGE_OTHER:
    case SIM_MESSAGE_KIND_COUNT:
        break;
    }
}

/* --- the state that is shown ---------------------------------------------- */

/* A library that blocks in a save runs ahead of its disk here, because the save
 * returns at once. What it could not have done yet is not shown yet. */

static inline bool sim_adapter__waits_for(const struct sim_adapter *self,
                                          uint64_t write_id)
{
    return self->answers.waits && self->answers.last_durable < write_id;
}

/* Returns the state as the library has it. */
static inline struct sim_view sim_adapter__view(const struct sim_adapter *self)
{
    struct sim_view view;
    memset(&view, 0, sizeof view);
    view.hard_state = self->saved;
    self->library->inspect(self, &view);
    return view;
}

/* A leader can count a copy that its disk does not have yet if it is the only
 * voter, or sends entries before it saves them. Its new commit index then waits
 * for the disk. */
static inline void sim_adapter__hold_commit(struct sim_adapter *self)
{
    struct sim_view view = sim_adapter__view(self);
    if (view.commit_index != self->commit_index) {
        bool is_early = self->may_commit_early && view.role == SIM_LEADER;
        self->commit_index = view.commit_index;
        self->commit_write = is_early ? self->answers.last_write : 0;
    }
    if (!sim_adapter__waits_for(self, self->commit_write)) {
        self->shown_commit_index = view.commit_index;
    } else if (self->answers.told > self->shown_commit_index) {
        self->shown_commit_index = self->answers.told;
    }
}

/* Returns whether the only voter leads by a vote that is not durable yet. */
static inline bool sim_adapter__leads_early(const struct sim_adapter *self,
                                            const struct sim_view *view)
{
    return view->role == SIM_LEADER && self->may_be_alone &&
           sim_adapter__waits_for(self, self->vote_write);
}

static inline void sim_adapter__inspect(const struct sim_node *base,
                                        struct sim_view *view)
{
    const struct sim_adapter *self = (const struct sim_adapter *)base;
    if (self->error[0] != '\0') {
        return;
    }
    sim_adapter__current = (struct sim_adapter *)base;
    self->library->inspect(self, view);
    if (sim_adapter__leads_early(self, view)) {
        view->role = SIM_CANDIDATE;
        view->leader = SIM_NONE;
    }
    if (sim_adapter__waits_for(self, self->commit_write)) {
        view->commit_index = self->shown_commit_index;
    }
}

/* --- steps ---------------------------------------------------------------- */

static inline void sim_adapter__start(struct sim_adapter *self)
{
    if (self->library->tick != NULL) { /* Machines do not tick in unison. */
        sim_adapter_set_timer(self, sim_adapter_random(self) % self->tick_us);
    }
    if (self->library->start != NULL) {
        self->library->start(self);
    }
}

static inline void sim_adapter__receive(struct sim_adapter *self,
                                        const struct sim_input *input)
{
    self->unread = input->message.bytes;
    self->unread_end = sim_adapter__summary(self->unread, input->message.size);
    if (self->unread_end != NULL) {
        self->library->receive(self, input->message.from);
    } else {
        SIM_ADAPTER__FAIL(self, "a message is not from sim_adapter_send()");
    }
    self->unread_end = self->unread;
}

static inline void sim_adapter__propose(struct sim_adapter *self,
                                        const struct sim_input *input)
{
    uint64_t tag = input->proposal.tag;
    size_t limit = self->library->max_command_bytes;
    struct sim_view view = sim_adapter__view(self);
    if (limit != 0 && input->proposal.size > limit) {
        sim_answers_reject(&self->answers, tag, SIM_NEVER_SO, SIM_NONE);
        return;
    }
    if (sim_adapter__leads_early(self, &view)) {
        sim_answers_reject(&self->answers, tag, SIM_NOT_LEADER, SIM_NONE);
        return;
    }

    struct sim_position position;
    position.term = view.hard_state.term;
    position.index = self->library->propose(self, input->proposal.data,
                                            input->proposal.size);
    if (position.index != 0) {
        sim_answers_accept(&self->answers, tag, position);
    } else if (view.role == SIM_LEADER) {
        sim_answers_reject(&self->answers, tag, SIM_LATER, SIM_NONE);
    } else {
        sim_answers_reject(&self->answers, tag, SIM_NOT_LEADER, view.leader);
    }
}

static inline void sim_adapter__dispatch(struct sim_adapter *self,
                                         const struct sim_input *input)
{
    const struct sim_library *library = self->library;
    switch (input->kind) {
    case SIM_INPUT_START:
        sim_adapter__start(self);
        break;
    case SIM_INPUT_MESSAGE:
        sim_adapter__receive(self, input);
        break;
    case SIM_INPUT_TIMER:
        if (library->tick != NULL) {
            library->tick(self);
            sim_adapter_set_timer(self, self->tick_us);
        } else {
            library->timeout(self);
        }
        break;
    case SIM_INPUT_WRITTEN:
        sim_answers_written(&self->answers, input->written.write_id);
        if (library->written != NULL) {
            library->written(self, input->written.write_id);
        }
        break;
    case SIM_INPUT_PROPOSAL:
        sim_adapter__propose(self, input);
        break;
    case SIM_INPUT_SESSION:
    case SIM_INPUT_CHANGE:
    case SIM_INPUT_TRANSFER:
    case SIM_INPUT_READ:
    case SIM_INPUT_SNAPSHOT:
    case SIM_INPUT_FAILED:
        if (library->request != NULL) {
            library->request(self, input);
        } else {
            SIM_ADAPTER__FAIL(self, "its features need request()");
        }
        break;
    }
}

static inline enum sim_node_status
sim_adapter__step(struct sim_node *base, const struct sim_input *input,
                  struct sim_outputs *outputs)
{
    struct sim_adapter *self = (struct sim_adapter *)base;
    if (self->error[0] != '\0') {
        return SIM_NODE_REFUSED;
    }
    sim_adapter__current = self;
    if (input->kind == SIM_INPUT_START) { /* Its answers began in create(). */
        self->started_us = input->now_us;
    } else {
        sim_answers_begin(&self->answers);
    }
    self->now_us = input->now_us - self->started_us;

    sim_adapter__dispatch(self, input);

    if (self->has_new_timer) {
        sim_answers_timer(&self->answers, input->now_us + self->timer_delay_us);
        self->has_new_timer = false;
    }
    sim_answers_end(&self->answers, outputs);
    sim_adapter__hold_commit(self);
    return self->error[0] == '\0' ? SIM_NODE_OK : SIM_NODE_REFUSED;
}

static inline const char *sim_adapter__reason(const struct sim_node *base)
{
    return ((const struct sim_adapter *)base)->error;
}

/* --- starts and crashes --------------------------------------------------- */

/* Returns the function that the library lacks, or NULL. */
static inline const char *sim_adapter__lack(const struct sim_library *library)
{
    bool has_one_timer = (library->timeout == NULL) != (library->tick == NULL);
    return library->create == NULL    ? "create()"
           : library->destroy == NULL ? "destroy()"
           : library->receive == NULL ? "receive()"
           : library->propose == NULL ? "propose()"
           : library->inspect == NULL ? "inspect()"
           : !has_one_timer           ? "either timeout() or tick()"
                                      : NULL;
}

/* Returns a field that inspect() has to set but leaves alone, or NULL. */
static inline const char *sim_adapter__unset(const struct sim_adapter *self)
{
    const uint32_t unset = 0xa5a5a5a5;
    struct sim_view view;
    memset(&view, 0xa5, sizeof view);
    self->library->inspect(self, &view);
    return memcmp(&view.role, &unset, sizeof view.role) == 0 ? "role"
           : (uint32_t)view.hard_state.term == unset         ? "hard_state.term"
           : view.hard_state.vote == unset                   ? "hard_state.vote"
           : view.leader == unset                            ? "leader"
           : (uint32_t)view.commit_index == unset            ? "commit_index"
                                                             : NULL;
}

/* Reports mistakes of the adapter that would look like bugs of the library. */
static inline void sim_adapter__check(struct sim_adapter *self)
{
    const char *unset =
        self->library->type.shows == 0 ? sim_adapter__unset(self) : NULL;
    if (unset != NULL) {
        SIM_ADAPTER__FAIL(self, "inspect() has to set view->%s", unset);
    } else if (self->answers.has_write) {
        SIM_ADAPTER__FAIL(self,
                          "create() changes the disk; do that in start()");
    } else if (self->tick_us == 0) {
        SIM_ADAPTER__FAIL(self, "tick_us has to be at least 1");
    }
}

static inline void sim_adapter__destroy(struct sim_node *base)
{
    struct sim_adapter *self = (struct sim_adapter *)base;
    sim_adapter__current = self;
    if (self->raft != NULL) {
        self->library->destroy(self);
    }
    sim_adapter__current = NULL;
    sim_answers_free(&self->answers);
    free(self->draft);
    free(self);
}

static inline struct sim_node *sim_adapter__create(
    const struct sim_node_type *type, const struct sim_library *library,
    const struct sim_node_options *options, const struct sim_image *image)
{
    struct sim_adapter *self = (struct sim_adapter *)calloc(1, sizeof *self);
    if (self == NULL) {
        return NULL;
    }
    uint64_t tick_ms = options->heartbeat_interval_us / 5 / 1000;
    self->base.type = type;
    self->library = library;
    self->options = *options;
    self->tick_us = (tick_ms > 0 ? tick_ms : 1) * 1000;
    self->random_state = options->random_seed;
    self->saved = image->hard_state;
    self->may_be_alone = options->n_nodes == 1 || type->bootstrap != NULL;
    self->may_commit_early = self->may_be_alone;
    sim_answers_init(&self->answers, image, library->written == NULL);
    sim_answers_begin(&self->answers);

    const char *lack = sim_adapter__lack(library);
    if (lack != NULL) { /* Only a step can give a reason. */
        SIM_ADAPTER__FAIL(self, "its struct sim_library needs %s", lack);
        return &self->base;
    }

    sim_adapter__current = self;
    self->raft = library->create(self, image);
    if (self->raft == NULL) {
        sim_adapter__destroy(&self->base);
        return NULL;
    }
    self->is_created = true;
    sim_adapter__check(self);
    return &self->base;
}

/* --- the shared object ---------------------------------------------------- */

/* Returns the library's node type, without create(). */
static inline struct sim_node_type
sim_adapter__type(const struct sim_library *library)
{
    struct sim_node_type type = library->type;
    type.abi = SIM_NODE_ABI;
    type.size = sizeof type;
    type.name = library->name;
    if (library->tick != NULL) {
        type.assumes |= SIM_ASSUMES_TICKS;
    }
    if (type.shows == 0) {
        type.shows = SIM_SHOWS_ROLE | SIM_SHOWS_HARD_STATE | SIM_SHOWS_LEADER |
                     SIM_SHOWS_COMMIT_INDEX;
    }
    type.step = sim_adapter__step;
    type.inspect = sim_adapter__inspect;
    type.destroy = sim_adapter__destroy;
    type.classify = sim_adapter__classify;
    type.describe = sim_adapter__describe;
    type.reason = sim_adapter__reason;
    return type;
}

/* C++ runs initializers in the order of their file, so there the table may be
 * computed by a function. */
#ifdef __cplusplus
#define SIM_ADAPTER__ON_LOAD(function)                                         \
    static const bool sim_adapter__is_loaded = (function(), true)
#else
#define SIM_ADAPTER__ON_LOAD(function)                                         \
    __attribute__((constructor)) static void sim_adapter__on_load(void)        \
    {                                                                          \
        function();                                                            \
    }                                                                          \
    struct sim_adapter /* This takes the caller's semicolon. */
#endif

/* Makes the shared object an adapter for `table`, a `struct sim_library`. Write
 * it once, outside of any function or namespace. It defines raftsim_node_type,
 * and a rand() that only this shared object sees. */
#define SIM_EXPORT_LIBRARY(table)                                              \
    struct sim_adapter *sim_adapter__current;                                  \
    __attribute__((                                                            \
        visibility("default"))) struct sim_node_type raftsim_node_type;        \
    __attribute__((weak)) SIM_ADAPTER__HIDDEN int sim_adapter__rand(           \
        void) __asm__("rand");                                                 \
    int sim_adapter__rand(void)                                                \
    {                                                                          \
        struct sim_adapter *node = sim_adapter_current();                      \
        return node != NULL ? (int)sim_adapter_random(node) : 0;               \
    }                                                                          \
    static struct sim_node *sim_adapter__new(                                  \
        const struct sim_node_options *options, const struct sim_image *image) \
    {                                                                          \
        return sim_adapter__create(&raftsim_node_type, &(table), options,      \
                                   image);                                     \
    }                                                                          \
    static void sim_adapter__export(void)                                      \
    {                                                                          \
        raftsim_node_type = sim_adapter__type(&(table));                       \
        raftsim_node_type.create = sim_adapter__new;                           \
    }                                                                          \
    SIM_ADAPTER__ON_LOAD(sim_adapter__export)

#ifdef __cplusplus
}
#endif

#endif
