/* The code of the sim_adapter_...() functions of sim/library.h, which turn the
 * calls of a library into outputs. Nothing else here is for an adapter to use.
 */
#ifndef SIM_LIBRARY_H /* for tools that read this file alone */
#include "sim/library.h"
#endif

#ifndef SIM_LIBRARY_CALLS_H
#define SIM_LIBRARY_CALLS_H

#include <stdlib.h>
#include <string.h>

#include "sim/answers.h"
#include "sim/configuration.h"
#include "sim/library_members.h"
#include "sim/node.h"

/* NOLINTBEGIN(bugprone-reserved-identifier): two underscores mark an internal
 * name, as in the rest of raftsim. Only C++ reserves such names. */

#ifdef __cplusplus
extern "C" {
#endif

#define SIM_ADAPTER__HIDDEN __attribute__((visibility("hidden")))

extern SIM_ADAPTER__HIDDEN struct sim_adapter *sim_adapter__current;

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

/* --- writes --------------------------------------------------------------- */

/* A crash can separate the parts of a write, but their order is fixed (see
 * struct sim_write). So saves share a write only while they come in that order,
 * and nothing is sent or applied between them. */

/* Returns whether all nodes are voters for ever. Their number then follows the
 * library's own meta of each snapshot, in one byte. */
static inline bool sim_adapter__is_fixed(const struct sim_node_type *type)
{
    return (type->features & SIM_FEATURE_MEMBERS) == 0 &&
           (type->assumes & SIM_ASSUMES_FIRST_ENTRY) == 0;
}

static inline void sim_adapter__add_voters(struct sim_adapter *self,
                                           struct sim_snapshot *snapshot)
{
    uint8_t *meta = (uint8_t *)malloc(snapshot->meta_size + 1);
    if (meta == NULL) {
        abort();
    }
    if (snapshot->meta_size > 0) {
        memcpy(meta, snapshot->meta, snapshot->meta_size);
    }
    meta[snapshot->meta_size++] = (uint8_t)self->options.n_nodes;
    snapshot->meta = (const uint8_t *)sim_answers_own(&self->answers, meta);
}

static inline bool sim_adapter__read_voters(const uint8_t *meta, size_t size,
                                            struct sim_configuration *members)
{
    if (size == 0 || meta[size - 1] > SIM_MAX_NODES) {
        return false;
    }
    memset(members, 0, sizeof *members);
    for (uint32_t id = 1; id <= meta[size - 1]; id++) {
        sim_set_add(&members->voters, id);
    }
    return true;
}

/* Makes the saves so far an output, so that the next one begins a new write.
 * Writes stand before the step's other outputs. */
static inline void sim_adapter__end_write(struct sim_adapter *self)
{
    struct sim_answers *answers = &self->answers;
    if (!answers->has_write || !self->is_created) {
        return;
    }

    struct sim_write write = answers->write;
    write.n_entries = (uint32_t)answers->n_written;
    const void *entries = sim_answers__keep(
        answers, answers->written, answers->n_written * sizeof *write.entries);
    write.entries = (const struct sim_entry *)entries;
    if (write.has_snapshot && sim_adapter__is_fixed(self->base.type)) {
        sim_adapter__add_voters(self, &write.snapshot);
    }

    struct sim_output *at = sim_answers_add(answers, SIM_OUTPUT_WRITE);
    for (; at > answers->items && at[-1].kind != SIM_OUTPUT_WRITE; at--) {
        *at = at[-1];
    }
    at->kind = SIM_OUTPUT_WRITE;
    at->write = write;

    answers->has_write = false;
    answers->first_before = answers->first_index;
    answers->end_before = answers->end;
}

/* Returns whether the latest write has more than a term and a vote. */
static inline bool sim_adapter__writes_log(const struct sim_adapter *self)
{
    return self->answers.n_written > 0 || self->answers.write.has_snapshot ||
           self->answers.write.truncate_from > 0;
}

/* --- what the library's callbacks call ------------------------------------ */

static inline uint32_t sim_adapter_random(void *node)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    return (uint32_t)sim_answers_random(&self->random_state);
}

static inline void sim_adapter_set_timer(void *node, uint64_t delay_us)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    self->has_new_timer = true;
    self->timer_delay_us = delay_us;
}

static inline void sim_adapter_save_vote(void *node, uint64_t term,
                                         uint32_t vote)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    struct sim_answers *answers = &self->answers;
    if (self->has_stopped) {
        return;
    }

    bool is_same_term = term == self->saved.term;
    if (is_same_term && vote == self->saved.vote) {
        if (!answers->has_write) { /* This still takes the disk's time. */
            sim_answers_hard_state(answers, term, vote);
        }
        return;
    }

    /* A new term shares its write with the vote that follows. It may have been
     * saved beside the old vote, which would count as a vote in that term. */
    if (!is_same_term || self->term_write != answers->last_write ||
        sim_adapter__writes_log(self)) {
        sim_adapter__end_write(self);
    }
    sim_answers_hard_state(answers, term, vote);
    self->saved = answers->write.hard_state;
    self->vote_write = answers->last_write;
    if (!is_same_term) {
        self->term_write = answers->last_write;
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

static inline void sim_adapter_truncate(void *node, uint64_t index)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    if (self->has_stopped) {
        return;
    }
    if (index == 0) {
        SIM_ADAPTER__FAIL(self, "it deleted entry 0, but indexes count from 1");
        return;
    }
    if (index <= self->answers.end &&
        (self->answers.n_written > 0 || self->answers.write.has_snapshot)) {
        sim_adapter__end_write(self);
    }
    if (self->members != NULL && index <= self->answers.end) {
        sim_members__drop(self->members, index, UINT64_MAX);
    }
    sim_answers_truncate(&self->answers, index);
}

static inline void sim_adapter__save(struct sim_adapter *self, uint64_t index,
                                     const struct sim_entry *entry)
{
    uint64_t next = self->answers.end + 1;
    if (index == 0 || index > next) {
        SIM_ADAPTER__FAIL(self,
                          "it saved entry %llu, but the next one on its disk "
                          "is %llu",
                          (unsigned long long)index, (unsigned long long)next);
    } else if (!self->has_stopped) {
        sim_adapter_truncate(self, index);
        sim_answers_append(&self->answers, entry);
    }
}

static inline void sim_adapter_save_entry(void *node, uint64_t index,
                                          uint64_t term, const void *command,
                                          size_t size)
{
    struct sim_entry entry = sim_adapter__entry(term, command, size);
    sim_adapter__save((struct sim_adapter *)node, index, &entry);
}

static inline void sim_adapter_apply(void *node, uint64_t index, uint64_t term,
                                     const void *command, size_t size)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    if (self->has_stray || self->has_stopped) {
        return;
    }
    if (index != self->answers.told + self->answers.n_applied + 1) {
        self->stray = sim_adapter__entry(term, NULL, 0);
        self->stray_index = index;
        self->has_stray = true;
        return;
    }

    struct sim_entry entry = sim_adapter__entry(term, command, size);
    const struct sim_members__change *change =
        sim_members__find(self->members, index);
    if (change != NULL && change->index == index &&
        change->entry.term == term) {
        entry = change->entry;
    }
    sim_adapter__end_write(self);
    sim_answers_apply(&self->answers, &entry);
    self->applied_index = index;
    self->applied_write = self->answers.last_write;
}

/* Returns false if the node has stopped, or if create() only saves again the
 * snapshot that it loads. */
static inline bool
sim_adapter__save_snapshot(struct sim_adapter *self,
                           const struct sim_snapshot *snapshot,
                           uint64_t keep_from)
{
    if (self->has_stopped) {
        return false;
    }
    if (!self->is_created &&
        sim_position_compare(snapshot->position, self->loaded_snapshot) == 0) {
        return false;
    }
    if (sim_adapter__writes_log(self)) {
        sim_adapter__end_write(self);
    }
    sim_answers_snapshot(&self->answers, snapshot, keep_from);
    return true;
}

static inline void
sim_adapter_save_snapshot(void *node, const struct sim_snapshot *snapshot,
                          uint64_t keep_from)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    if (self->members != NULL) {
        SIM_ADAPTER__FAIL(self, "with change(), it has to call "
                                "sim_adapter_save_snapshot_with_members()");
    }
    sim_adapter__save_snapshot(self, snapshot, keep_from);
}

static inline void sim_adapter_restore(void *node,
                                       const struct sim_snapshot *snapshot)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    if (!self->has_stopped) {
        sim_answers_restore(&self->answers, snapshot->position, snapshot->image,
                            snapshot->image_size);
    }
}

/* --- members -------------------------------------------------------------- */

static inline struct sim_configuration sim_adapter_members(const void *node,
                                                           uint64_t index)
{
    const struct sim_adapter *self = (const struct sim_adapter *)node;
    const struct sim_members__change *change =
        sim_members__find(self->members, index);
    struct sim_configuration members;
    if (change != NULL) {
        sim_members__read(change->entry.data, change->entry.size, &members);
    } else if (self->members != NULL) {
        members = self->members->of_snapshot;
    } else {
        uint8_t n_voters = (uint8_t)self->options.n_nodes;
        sim_adapter__read_voters(&n_voters, 1, &members);
    }
    return members;
}

/* Notes whether the node is the only voter of these members. */
static inline void
sim_adapter__note_voters(struct sim_adapter *self,
                         const struct sim_configuration *members)
{
    struct sim_set alone = {{0}};
    sim_set_add(&alone, self->options.id);
    if (memcmp(&members->voters, &alone, sizeof alone) == 0) {
        self->may_be_alone = true;
        self->may_commit_early = true;
    }
}

/* Returns whether the node may save these members, and takes note of them. */
static inline bool
sim_adapter__take_members(struct sim_adapter *self,
                          const struct sim_configuration *members)
{
    size_t highest = sim_members__write(members, NULL) - 1;
    if (self->has_stopped) {
        return false;
    }
    if (self->members == NULL) {
        SIM_ADAPTER__FAIL(self, "it saved members, but has no change()");
        return false;
    }
    if (highest > self->options.n_nodes) {
        SIM_ADAPTER__FAIL(self,
                          "it saved member %zu, but the nodes are 1 to %u",
                          highest, self->options.n_nodes);
        return false;
    }
    sim_adapter__note_voters(self, members);
    return true;
}

static inline void
sim_adapter_save_members(void *node, uint64_t index, uint64_t term,
                         const struct sim_configuration *members,
                         const void *data, size_t size)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    if (!sim_adapter__take_members(self, members)) {
        return;
    }
    data = sim_members__append(&self->answers, data, &size, members);
    struct sim_entry entry = sim_adapter__entry(term, data, size);
    entry.kind = SIM_ENTRY_CONFIGURATION;
    sim_adapter__save(self, index, &entry);
    sim_members__add(self->members, index, &entry);
}

static inline void sim_adapter_save_change(void *node, uint64_t index,
                                           uint64_t term, uint32_t server,
                                           enum sim_member_role role,
                                           const void *data, size_t size)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    if (server == SIM_NONE || server > self->options.n_nodes) {
        SIM_ADAPTER__FAIL(self, "it saved member %u, but the nodes are 1 to %u",
                          server, self->options.n_nodes);
        return;
    }
    struct sim_configuration members = sim_adapter_members(self, index - 1);
    sim_set_remove(&members.voters, server);
    sim_set_remove(&members.learners, server);
    if (role != SIM_NON_MEMBER) {
        sim_set_add(role == SIM_VOTER ? &members.voters : &members.learners,
                    server);
    }
    sim_adapter_save_members(self, index, term, &members, data, size);
}

static inline void sim_adapter_save_snapshot_with_members(
    void *node, const struct sim_snapshot *snapshot, uint64_t keep_from,
    const struct sim_configuration *members)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    if (!sim_adapter__take_members(self, members)) {
        return;
    }
    struct sim_snapshot whole = *snapshot;
    whole.meta = sim_members__append(&self->answers, whole.meta,
                                     &whole.meta_size, members);
    if (sim_adapter__save_snapshot(self, &whole, keep_from)) {
        self->members->of_snapshot = *members;
        sim_members__drop(self->members, 0,
                          keep_from == 0 ? UINT64_MAX : whole.position.index);
    }
}

static inline void sim_adapter__load_members(struct sim_adapter *self,
                                             struct sim_image *disk)
{
    self->members = sim_members__load(&self->answers, disk);
    sim_adapter__note_voters(self, &self->members->of_snapshot);
    for (size_t i = 0; i < self->members->n_changes; i++) {
        struct sim_configuration members =
            sim_adapter_members(self, self->members->changes[i].index);
        sim_adapter__note_voters(self, &members);
    }
}

/* --- calls that fail ------------------------------------------------------ */

static inline bool sim_adapter__fails(void *node, enum sim_call_kind kind,
                                      uint32_t to)
{
    const struct sim_adapter *self = (const struct sim_adapter *)node;
    return self != NULL && self->may_fail &&
           self->calls->fails(self->calls, kind, to);
}

static inline bool sim_adapter_save_fails(void *node)
{
    return sim_adapter__fails(node, SIM_CALL_SAVE, SIM_NONE);
}

static inline bool sim_adapter_send_fails(void *node, uint32_t to)
{
    bool fails = sim_adapter__fails(node, SIM_CALL_SEND, to);
    if (fails) {
        ((struct sim_adapter *)node)->draft_size = 0;
    }
    return fails;
}

static inline bool sim_adapter_allocation_fails(void *node)
{
    return sim_adapter__fails(node, SIM_CALL_ALLOCATION, SIM_NONE);
}

static inline void *sim_adapter_malloc(size_t size)
{
    return sim_adapter_allocation_fails(sim_adapter_current()) ? NULL
                                                               : malloc(size);
}

static inline void *sim_adapter_calloc(size_t count, size_t size)
{
    return sim_adapter_allocation_fails(sim_adapter_current())
               ? NULL
               : calloc(count, size);
}

/* A size of 0 frees the memory, which cannot fail. */
static inline void *sim_adapter_realloc(void *memory, size_t size)
{
    return size > 0 && sim_adapter_allocation_fails(sim_adapter_current())
               ? NULL
               : realloc(memory, size);
}

static inline void sim_adapter_stop(void *node, const char *reason)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    bool has_reason = reason != NULL && reason[0] != '\0';
    if (self->error[0] == '\0') {
        sim_adapter__end_write(self);
        self->has_stopped = true;
        self->n_outputs_at_stop = self->answers.n_items;
        self->n_reads_at_stop = self->answers.n_reads;
    }
    self->may_fail = false;
    SIM_ADAPTER__FAIL(self, "%.150s",
                      has_reason ? reason : "no reason is given");
}

/* --- messages ------------------------------------------------------------- */

/* Numbers travel as LEB128. The message's summary follows its contents, and the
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

#define SIM_ADAPTER__MAX_NUMBER_SIZE ((size_t)10)

/* Writes a number, and returns its end. */
static inline uint8_t *sim_adapter__write(uint8_t *at, uint64_t number)
{
    for (; number >= 0x80; number >>= 7) {
        *at++ = (uint8_t)(number | 0x80);
    }
    *at = (uint8_t)number;
    return at + 1;
}

static inline void sim_adapter_put(void *node, uint64_t number)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    uint8_t *at = sim_adapter__extend(self, SIM_ADAPTER__MAX_NUMBER_SIZE);
    self->draft_size = (size_t)(sim_adapter__write(at, number) - self->draft);
}

static inline void sim_adapter_put_bytes(void *node, const void *bytes,
                                         size_t size)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    sim_adapter_put(self, size);
    if (size > 0) {
        memcpy(sim_adapter__extend(self, size), bytes, size);
    }
}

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

    /* The summary has ten numbers, and its size follows. */
    uint8_t *start =
        sim_adapter__extend(self, 10 * SIM_ADAPTER__MAX_NUMBER_SIZE + 1);
    uint8_t *at = start;
    at = sim_adapter__write(at, (uint64_t)kind);
    at = sim_adapter__write(at, summary->term);
    at = sim_adapter__write(
        at, !is_append && !is_install && summary->granted ? 1 : 0);
    at = sim_adapter__write(at, acknowledges ? summary->match_index : 0);
    at = sim_adapter__write(at, is_append ? summary->n_entries : 0);
    at = sim_adapter__write(at, has_position ? summary->place.term : 0);
    at = sim_adapter__write(at, has_position ? summary->place.index : 0);
    at = sim_adapter__write(at, is_install ? summary->offset : 0);
    at = sim_adapter__write(at, is_install ? summary->chunk_size : 0);
    at = sim_adapter__write(at, is_append ? summary->commit_index : 0);
    at = sim_adapter__write(at, (uint64_t)(at - start));
    sim_adapter__end_write(self);
    sim_answers_send(&self->answers, to, self->draft,
                     (size_t)(at - self->draft));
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

static inline uint64_t sim_adapter_get(void *node)
{
    struct sim_adapter *self = (struct sim_adapter *)node;
    return sim_adapter__can_get(self, 1)
               ? sim_adapter__read(&self->unread, self->unread_end)
               : 0;
}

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

#ifdef __cplusplus
}
#endif

/* NOLINTEND(bugprone-reserved-identifier) */

#endif
