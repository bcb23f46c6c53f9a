/* The code behind SIM_EXPORT_LIBRARY() of sim/library.h, which turns inputs
 * into calls of a library. Nothing here is for an adapter to use. */
#ifndef SIM_LIBRARY_H /* for tools that read this file alone */
#include "sim/library.h"
#endif

#ifndef SIM_LIBRARY_INTERNAL_H
#define SIM_LIBRARY_INTERNAL_H

#include <stdlib.h>
#include <string.h>

#include "sim/answers.h"
#include "sim/configuration.h"
#include "sim/library_calls.h"
#include "sim/library_members.h"
#include "sim/node.h"

/* NOLINTBEGIN(bugprone-reserved-identifier): two underscores mark an internal
 * name, as in the rest of raftsim. Only C++ reserves such names. */

#ifdef __cplusplus
extern "C" {
#endif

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

/* A leader can count a copy that its disk does not have yet if it is a quorum
 * by itself, or sends entries before it saves them. Its new commit index then
 * waits for the disk. */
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

/* Returns the index of a request's entry, for which the library has returned
 * `index`. One that has stopped may return 0 after it has saved or sent it. */
static inline uint64_t sim_adapter__index_of(const struct sim_adapter *self,
                                             uint64_t index,
                                             uint64_t end_before)
{
    if (index != 0 || !self->has_stopped) {
        return index;
    }
    return self->answers.end > end_before ? self->answers.end : end_before + 1;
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

    uint64_t end_before = self->answers.end;
    uint64_t index = self->library->propose(self, input->proposal.data,
                                            input->proposal.size);
    struct sim_position position = {
        view.hard_state.term, sim_adapter__index_of(self, index, end_before)};
    if (position.index != 0) {
        sim_answers_accept(&self->answers, tag, position);
    } else if (view.role == SIM_LEADER) {
        sim_answers_reject(&self->answers, tag, SIM_LATER, SIM_NONE);
    } else {
        sim_answers_reject(&self->answers, tag, SIM_NOT_LEADER, view.leader);
    }
}

/* Rejects an operator's request, and returns true, unless the node leads and
 * has shown all that it has committed, or its library has to refuse by itself.
 */
static inline bool sim_adapter__puts_off(struct sim_adapter *self,
                                         const struct sim_view *view,
                                         uint64_t tag)
{
    if (!sim_adapter__may_lead(self, view)) {
        if ((self->base.type->permits & SIM_PERMITS_REQUESTS_AT_ANY_NODE) !=
            0) {
            return false;
        }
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

/* Rejects an operator's request for this reason if the node leads. */
static inline void sim_adapter__refuse(struct sim_adapter *self,
                                       const struct sim_view *view,
                                       uint64_t tag, enum sim_reason reason)
{
    if (sim_adapter__may_lead(self, view)) {
        sim_answers_reject(&self->answers, tag, reason, SIM_NONE);
    } else {
        sim_answers_reject(&self->answers, tag, SIM_NOT_LEADER, view->leader);
    }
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
    uint64_t end_before = self->answers.end;
    uint64_t index = self->library->change(self, &change);
    if (index == SIM_UNSUPPORTED) {
        sim_adapter__refuse(self, &view, tag, SIM_NEVER_SO);
        return;
    }
    struct sim_position position = {
        view.hard_state.term, sim_adapter__index_of(self, index, end_before)};
    if (position.index != 0) {
        sim_answers_accept(&self->answers, tag, position);
    } else {
        sim_adapter__refuse(self, &view, tag, SIM_LATER);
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
        sim_adapter__refuse(self, &view, tag, SIM_NEVER_SO);
    } else if (self->library->transfer(self, to)) {
        sim_answers_accept(&self->answers, tag, nowhere);
    } else {
        sim_adapter__refuse(self, &view, tag, SIM_LATER);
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

/* Drops the answers after the stop. If the node has done something for a
 * request, that still counts as accepted, or its entry would be unexplained. */
static inline void sim_adapter__cut_at_stop(struct sim_adapter *self)
{
    struct sim_answers *answers = &self->answers;
    size_t count = self->n_outputs_at_stop;
    for (size_t i = count; count > 0 && i < answers->n_items; i++) {
        if (answers->items[i].kind == SIM_OUTPUT_ACCEPTED) {
            answers->items[count++] = answers->items[i];
        }
    }
    answers->n_items = count;
    answers->n_reads = self->n_reads_at_stop;
    answers->has_write = false;
}

/* Shows the entries that the library had applied after its last saves. */
static inline enum sim_node_status
sim_adapter__after_stop(struct sim_adapter *self, const struct sim_input *input,
                        struct sim_outputs *outputs)
{
    if (input->kind == SIM_INPUT_WRITTEN) {
        sim_answers_begin(&self->answers);
        sim_answers_written(&self->answers, input->written.write_id);
        sim_adapter__answer(self, outputs);
    }
    return SIM_NODE_STOPPED;
}

static inline enum sim_node_status
sim_adapter__step(struct sim_node *base, const struct sim_input *input,
                  struct sim_outputs *outputs)
{
    struct sim_adapter *self = (struct sim_adapter *)base;
    if (self->error[0] != '\0') {
        return self->has_stopped ? sim_adapter__after_stop(self, input, outputs)
                                 : SIM_NODE_REFUSED;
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
        sim_adapter__cut_at_stop(self);
        sim_adapter__answer(self, outputs);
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
    self->may_commit_early = self->may_be_alone ||
                             (type->assumes & SIM_ASSUMES_COMMITS_ON_HALF) != 0;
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
