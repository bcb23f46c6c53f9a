/* What a step of an adapter answers, put together: the outputs, the memory that
 * they point to, and the one write of the step. All of it is inline: there is
 * nothing to link with. An adapter need not use it.
 *
 * Most adapters are shorter with sim/library.h, which is built on this header.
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
    void **kept; /* a sim_answers__block, and then what the step owns */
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

#define SIM_ANSWERS__BLOCK_SIZE 8192u

/* Room for the small copies of a step. */
struct sim_answers__block {
    uint8_t bytes[SIM_ANSWERS__BLOCK_SIZE];
    size_t used;
};

/* Returns the block, which is made at the first call. */
static inline struct sim_answers__block *
sim_answers__get_block(struct sim_answers *answers)
{
    if (answers->n_kept == 0) {
        void *block = calloc(1, sizeof(struct sim_answers__block));
        if (block == NULL) {
            abort();
        }
        answers->kept = (void **)sim_answers_grow(
            answers->kept, &answers->kept_capacity, 0, sizeof(void *));
        answers->kept[answers->n_kept++] = block;
    }
    return (struct sim_answers__block *)answers->kept[0];
}

/* Memory from malloc() that is freed when the next step begins. */
static inline void *sim_answers_own(struct sim_answers *answers, void *memory)
{
    sim_answers__get_block(answers);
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

/* The same for an output, mostly without an allocation. A library gets no such
 * copy, because a sanitizer could not see where it ends. */
static inline const uint8_t *sim_answers__keep(struct sim_answers *answers,
                                               const void *bytes, size_t size)
{
    struct sim_answers__block *block = sim_answers__get_block(answers);
    if (size == 0 || size > sizeof block->bytes - block->used) {
        return sim_answers_keep(answers, bytes, size);
    }
    uint8_t *copy = block->bytes + block->used;
    block->used += (size + 15) / 16 * 16; /* as malloc() aligns */
    return (const uint8_t *)memcpy(copy, bytes, size);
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
    while (answers->n_kept > 1) {
        free(answers->kept[--answers->n_kept]);
    }
    sim_answers__get_block(answers)->used = 0;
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
    free(answers->kept[0]);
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

/* Keeps a message. A leader often sends the same large one to each follower,
 * and one copy then serves them all. */
static inline const uint8_t *
sim_answers__keep_message(struct sim_answers *answers, const uint8_t *bytes,
                          size_t size)
{
    if (size > SIM_ANSWERS__BLOCK_SIZE / 4 && answers->n_items > 0) {
        const struct sim_output *last = &answers->items[answers->n_items - 1];
        if (last->kind == SIM_OUTPUT_SEND && last->send.size == size &&
            memcmp(last->send.bytes, bytes, size) == 0) {
            return last->send.bytes;
        }
    }
    return sim_answers__keep(answers, bytes, size);
}

/* Of those below, each adds the output of its name (see sim/node.h). */

static inline void sim_answers_send(struct sim_answers *answers, uint32_t to,
                                    const uint8_t *bytes, size_t size)
{
    const uint8_t *kept = sim_answers__keep_message(answers, bytes, size);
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
    const uint8_t *data = sim_answers__keep(answers, entry->data, entry->size);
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
    const void *kept = sim_answers__keep(answers, answers->applied,
                                         n * sizeof *answers->applied);
    const struct sim_entry *entries = (const struct sim_entry *)kept;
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

#ifdef __cplusplus
}
#endif

#endif
