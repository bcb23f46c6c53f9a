/* The code behind sim/library.h, which includes this file. Nothing here is for
 * an adapter to use. */
#ifndef SIM_LIBRARY_INTERNAL_H
#define SIM_LIBRARY_INTERNAL_H

#include <stdlib.h>
#include <string.h>

#include "sim/answers.h"
#include "sim/configuration.h"
#include "sim/library_members.h"
#include "sim/node.h"

#ifndef SIM_LIBRARY_H /* for tools that read this file alone */
#include "sim/library.h"
#endif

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
    } else {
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
    if (self->has_stray) {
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

/* Returns false if create() only saves again the snapshot that it loads. */
static inline bool
sim_adapter__save_snapshot(struct sim_adapter *self,
                           const struct sim_snapshot *snapshot,
                           uint64_t keep_from)
{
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
    sim_answers_restore(&self->answers, snapshot->position, snapshot->image,
                        snapshot->image_size);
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
    self->has_stopped = self->has_stopped || self->error[0] == '\0';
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

static inline bool sim_adapter__may_lead(const struct sim_adapter *self,
                                         const struct sim_view *view)
{
    return (self->base.type->shows & SIM_SHOWS_ROLE) != 0
               ? view->role == SIM_LEADER
               : self->saved.vote == self->options.id && !self->hears_leader;
}

/* A leader can count a copy that its disk does not have yet if it is the only
 * voter, or sends entries before it saves them. Its new commit index then waits
 * for the disk. */
static inline void sim_adapter__hold_commit(struct sim_adapter *self)
{
    struct sim_view view = sim_adapter__view(self);
    if (view.commit_index != self->commit_index) {
        bool is_early =
            self->may_commit_early && sim_adapter__may_lead(self, &view);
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
    return sim_adapter__may_lead(self, view) && self->may_be_alone &&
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
    if (self->answers.n_applied > 0) {
        view->last_applied = self->answers.told;
    }
}

static inline void sim_adapter__show_members(const struct sim_node *base,
                                             struct sim_configuration *members)
{
    const struct sim_adapter *self = (const struct sim_adapter *)base;
    if (self->error[0] != '\0') {
        *members = sim_adapter_members(self, UINT64_MAX);
        return;
    }
    sim_adapter__current = (struct sim_adapter *)base;
    memset(members, 0, sizeof *members);
    self->library->members(self, members);
}

/* Ends the step's answers. Applied entries wait only for the writes before the
 * last of them, and one that is out of order follows the others to the checker.
 */
static inline void sim_adapter__answer(struct sim_adapter *self,
                                       struct sim_outputs *outputs)
{
    struct sim_answers *answers = &self->answers;
    sim_adapter__end_write(self);
    sim_answers__tell(answers);
    if (answers->told == answers->to_tell &&
        answers->told + answers->n_applied == self->applied_index) {
        answers->to_tell = self->applied_index;
        answers->told_after = self->applied_write;
        sim_answers__tell(answers);
    }

    if (self->has_stray && answers->n_applied == 0) {
        struct sim_output *output = sim_answers_add(answers, SIM_OUTPUT_APPLY);
        output->apply.first_index = self->stray_index;
        output->apply.entries = &self->stray;
        output->apply.n_entries = 1;
        self->has_stray = false;
    }
    sim_answers_end(answers, outputs);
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
        uint8_t kind = *self->unread_end; /* The summary begins with it. */
        self->hears_leader = kind == SIM_MESSAGE_APPEND_REQUEST ||
                             kind == SIM_MESSAGE_INSTALL_REQUEST;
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

/* Rejects an operator's request, and returns true, unless the node leads and
 * has shown all that it has committed. */
static inline bool sim_adapter__puts_off(struct sim_adapter *self,
                                         const struct sim_view *view,
                                         uint64_t tag)
{
    if (!sim_adapter__may_lead(self, view)) {
        sim_answers_reject(&self->answers, tag, SIM_NOT_LEADER, view->leader);
        return true;
    }
    if (sim_adapter__leads_early(self, view) ||
        sim_adapter__waits_for(self, self->commit_write)) {
        sim_answers_reject(&self->answers, tag, SIM_LATER, SIM_NONE);
        return true;
    }
    return false;
}

static inline enum sim_member_role
sim_adapter__role(const struct sim_configuration *members, uint32_t id)
{
    return sim_set_has(&members->voters, id)     ? SIM_VOTER
           : sim_set_has(&members->learners, id) ? SIM_LEARNER
                                                 : SIM_NON_MEMBER;
}

static inline struct sim_change
sim_adapter__change_of(const struct sim_adapter *self,
                       const struct sim_input *input)
{
    struct sim_configuration old = sim_adapter_members(self, UINT64_MAX);
    struct sim_change change = {SIM_NONE, SIM_NON_MEMBER, SIM_NON_MEMBER,
                                input->change.members, input->change.joint};
    uint32_t n_changed = 0;
    for (uint32_t id = 1; id <= self->options.n_nodes; id++) {
        if (sim_adapter__role(&old, id) !=
            sim_adapter__role(change.members, id)) {
            change.server = n_changed++ == 0 ? id : SIM_NONE;
            change.old_role = sim_adapter__role(&old, id);
            change.role = sim_adapter__role(change.members, id);
        }
    }
    return change;
}

static inline void sim_adapter__change(struct sim_adapter *self,
                                       const struct sim_input *input)
{
    uint64_t tag = input->change.tag;
    struct sim_view view = sim_adapter__view(self);
    if (sim_adapter__puts_off(self, &view, tag)) {
        return;
    }

    struct sim_change change = sim_adapter__change_of(self, input);
    struct sim_position position = {view.hard_state.term,
                                    self->library->change(self, &change)};
    if (position.index != 0) {
        sim_answers_accept(&self->answers, tag, position);
    } else {
        sim_answers_reject(&self->answers, tag, SIM_LATER, SIM_NONE);
    }
}

static inline void sim_adapter__transfer(struct sim_adapter *self,
                                         const struct sim_input *input)
{
    const struct sim_position nowhere = {0, 0};
    uint64_t tag = input->transfer.tag;
    uint32_t to = input->transfer.to;
    struct sim_view view = sim_adapter__view(self);
    if (sim_adapter__puts_off(self, &view, tag)) {
        return;
    }

    struct sim_set others = sim_adapter_members(self, UINT64_MAX).voters;
    sim_set_remove(&others, self->options.id);
    if (to != SIM_NONE && !sim_set_has(&others, to)) {
        sim_answers_reject(&self->answers, tag, SIM_NEVER_SO, SIM_NONE);
    } else if (self->library->transfer(self, to)) {
        sim_answers_accept(&self->answers, tag, nowhere);
    } else {
        sim_answers_reject(&self->answers, tag, SIM_LATER, SIM_NONE);
    }
}

static inline void sim_adapter__request(struct sim_adapter *self,
                                        const struct sim_input *input)
{
    const struct sim_library *library = self->library;
    if (input->kind == SIM_INPUT_CHANGE && library->change != NULL) {
        sim_adapter__change(self, input);
    } else if (input->kind == SIM_INPUT_TRANSFER && library->transfer != NULL) {
        sim_adapter__transfer(self, input);
    } else if (library->request != NULL) {
        library->request(self, input);
    } else {
        SIM_ADAPTER__FAIL(self, "its features need request()");
    }

    /* A library that blocks has already taken that save for a success. */
    if (input->kind == SIM_INPUT_FAILED && library->written == NULL) {
        sim_adapter_stop(self, "a write failed");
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
        sim_adapter__request(self, input);
        break;
    }
}

static inline enum sim_node_status
sim_adapter__step(struct sim_node *base, const struct sim_input *input,
                  struct sim_outputs *outputs)
{
    struct sim_adapter *self = (struct sim_adapter *)base;
    if (self->error[0] != '\0') {
        return self->has_stopped ? SIM_NODE_STOPPED : SIM_NODE_REFUSED;
    }
    sim_adapter__current = self;
    if (input->kind == SIM_INPUT_START) { /* Its answers began in create(). */
        self->started_us = input->now_us;
        self->calls = input->start.calls;
    } else {
        self->may_fail = self->calls != NULL;
        sim_answers_begin(&self->answers);
    }
    self->now_us = input->now_us - self->started_us;
    self->hears_leader = false;

    sim_adapter__dispatch(self, input);
    self->may_fail = false;
    if (self->has_stopped) {
        outputs->count = 0;
        return SIM_NODE_STOPPED;
    }

    if (self->has_new_timer) {
        sim_answers_timer(&self->answers, input->now_us + self->timer_delay_us);
        self->has_new_timer = false;
    }
    sim_adapter__answer(self, outputs);
    sim_adapter__hold_commit(self);
    return self->error[0] == '\0' ? SIM_NODE_OK : SIM_NODE_REFUSED;
}

static inline const char *sim_adapter__reason(const struct sim_node *base)
{
    return ((const struct sim_adapter *)base)->error;
}

/* --- starts and crashes --------------------------------------------------- */

/* Returns what the library lacks, or NULL. */
static inline const char *sim_adapter__lack(const struct sim_library *library)
{
    bool has_one_timer = (library->timeout == NULL) != (library->tick == NULL);
    uint32_t shows = library->type.shows;
    if (library->change != NULL && shows != 0 &&
        (shows & SIM_SHOWS_ROLE) == 0) {
        return "SIM_SHOWS_ROLE for change()"; /* A sole voter sends nothing. */
    }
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

static inline bool sim_adapter__is_on_disk(const struct sim_image *disk,
                                           uint64_t index,
                                           const struct sim_entry *entry)
{
    if (index < disk->first_index ||
        index - disk->first_index >= disk->n_entries) {
        return false;
    }
    const struct sim_entry *old = &disk->entries[index - disk->first_index];
    return old->term == entry->term && old->size == entry->size &&
           (old->size == 0 || memcmp(old->data, entry->data, old->size) == 0);
}

/* A library may save its state again while it is loaded. This removes from the
 * write of create() what the disk has already, lest a crash lose that. */
static inline void sim_adapter__trim_write(struct sim_adapter *self,
                                           const struct sim_image *disk)
{
    struct sim_answers *answers = &self->answers;
    struct sim_write *write = &answers->write;
    size_t n_same = 0;
    while (n_same < answers->n_written &&
           sim_adapter__is_on_disk(disk, write->first_index + n_same,
                                   &answers->written[n_same])) {
        n_same++;
    }
    if (n_same > 0) {
        answers->n_written -= n_same;
        memmove(answers->written, answers->written + n_same,
                answers->n_written * sizeof *answers->written);
        write->first_index += n_same;
        write->truncate_from =
            write->first_index <= answers->end_before ? write->first_index : 0;
    }
}

/* Reports mistakes of the adapter that would look like bugs of the library, and
 * saves that no start may make. */
static inline void sim_adapter__check(struct sim_adapter *self,
                                      const struct sim_image *disk)
{
    const char *unset =
        self->library->type.shows == 0 ? sim_adapter__unset(self) : NULL;
    if (unset != NULL) {
        SIM_ADAPTER__FAIL(self, "inspect() has to set view->%s", unset);
    } else if (self->saved.term > disk->hard_state.term ||
               self->answers.end > self->answers.end_before) {
        SIM_ADAPTER__FAIL(self,
                          "create() adds to the disk; do that in start()");
    } else if (self->saved.term == disk->hard_state.term &&
               self->saved.vote == SIM_NONE &&
               disk->hard_state.vote != SIM_NONE) {
        SIM_ADAPTER__FAIL(self, "create() erases the saved vote, so the node "
                                "could vote again after another restart");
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
    sim_members__free(self->members);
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
    self->may_be_alone = options->n_nodes == 1 ||
                         (type->bootstrap != NULL && library->change == NULL);
    self->may_commit_early = self->may_be_alone;
    sim_answers_init(&self->answers, image, library->written == NULL);
    sim_answers_begin(&self->answers);

    const char *lack = sim_adapter__lack(library);
    if (lack != NULL) { /* Only a step can give a reason. */
        SIM_ADAPTER__FAIL(self, "its struct sim_library needs %s", lack);
        return &self->base;
    }

    struct sim_image disk = *image;
    if (library->change != NULL) {
        sim_adapter__load_members(self, &disk);
    } else if (sim_adapter__is_fixed(type) && disk.snapshot.meta_size > 0) {
        disk.snapshot.meta_size--;
    }
    self->loaded_snapshot = disk.snapshot.position;
    sim_adapter__current = self;
    self->raft = library->create(self, &disk);
    if (self->raft == NULL) {
        sim_adapter__destroy(&self->base);
        return NULL;
    }
    self->is_created = true;
    sim_adapter__check(self, image);
    sim_adapter__trim_write(self, image);
    sim_adapter__end_write(self);
    return &self->base;
}

/* --- the shared object ---------------------------------------------------- */

static inline void sim_adapter__declare_members(struct sim_node_type *type)
{
    type->features |= SIM_FEATURE_MEMBERS;
    type->assumes |= SIM_ASSUMES_KNOWN_FIRST_MEMBERS;
    if ((type->features & SIM_FEATURE_JOINT) == 0) {
        type->assumes |= SIM_ASSUMES_SINGLE_CHANGES;
    }
    type->bootstrap = sim_members__write;
    type->configuration = sim_members__read;
    type->snapshot_configuration = sim_members__read;
}

/* Returns the library's node type, without create(). */
static inline struct sim_node_type
sim_adapter__type(const struct sim_library *library)
{
    struct sim_node_type type = library->type;
    type.abi = SIM_NODE_ABI;
    type.size = sizeof type;
    type.name = library->name;
    type.assumes |= SIM_ASSUMES_SEVERAL_WRITES | SIM_ASSUMES_OWN_APPLY_ORDER;
    if (library->tick != NULL) {
        type.assumes |= SIM_ASSUMES_TICKS;
    }
    if (library->written != NULL) {
        type.assumes |= SIM_ASSUMES_LATE_MESSAGES | SIM_ASSUMES_SUPERVISOR;
    }
    if (library->change != NULL) {
        sim_adapter__declare_members(&type);
    }
    if (library->members != NULL) {
        type.members = sim_adapter__show_members;
    }
    if (library->transfer != NULL) {
        type.features |= SIM_FEATURE_TRANSFER;
    }
    if (sim_adapter__is_fixed(&type)) {
        type.bootstrap = NULL;
        type.snapshot_configuration = sim_adapter__read_voters;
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

#define SIM_ADAPTER__EXPORT(table)                                             \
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

/* NOLINTEND(bugprone-reserved-identifier) */

#endif
