/* Keeps a copy of the entries of libraft's log that are not yet applied,
 * because libraft applies only commands, but raftsim needs each entry. */
#include <stdlib.h>
#include <string.h>

#include "tools/nodes/libraft.h"

/* Returns the kind of entry for one of libraft's types of entry. */
enum sim_entry_kind libraft_kind(unsigned short type)
{
    return type == RAFT_COMMAND  ? SIM_ENTRY_COMMAND
           : type == RAFT_CHANGE ? SIM_ENTRY_CONFIGURATION
                                 : SIM_ENTRY_INTERNAL;
}

static struct sim_position before_tail(const struct libraft *self)
{
    return self->lost_snapshot.index > 0 ? self->lost_snapshot : self->applied;
}

/* Appends a deep copy to `tail`; libraft's own log is not touched. */
void libraft_log_append(struct libraft *self, const struct sim_entry *entry)
{
    self->tail = sim_answers_grow(self->tail, &self->tail_capacity,
                                  self->n_tail, sizeof *self->tail);
    self->tail[self->n_tail] = *entry;
    self->tail[self->n_tail++].data =
        sim_answers_copy(entry->data, entry->size);
}

void libraft_log_truncate(struct libraft *self, uint64_t from)
{
    while (self->n_tail > 0 && before_tail(self).index + self->n_tail >= from) {
        free((void *)self->tail[--self->n_tail].data);
    }
}

/* Applies the copied entries through index `until` to the state machine, and
 * reports each to raftsim as an output of this step. */
void libraft_log_apply(struct libraft *self, uint64_t until)
{
    size_t n = 0;
    for (; n < self->n_tail && self->applied.index < until; n++) {
        const struct sim_entry *entry = &self->tail[n];
        self->applied.term = entry->term;
        self->applied.index++;
        self->options.state_machine->apply(self->machine, self->applied.index,
                                           entry);
        sim_answers_apply(&self->answers, entry);
        free((void *)entry->data);
    }
    if (n > 0) {
        self->n_tail -= n;
        memmove(self->tail, self->tail + n, self->n_tail * sizeof *self->tail);
    }
}

uint64_t libraft_log_term(const struct libraft *self, uint64_t index)
{
    struct sim_position base = before_tail(self);
    uint64_t behind = index - base.index;
    return index == base.index ? base.term
           : index > base.index && behind <= self->n_tail
               ? self->tail[behind - 1].term
           : index == self->next_snapshot.position.index
               ? self->next_snapshot.position.term
               : 0;
}
