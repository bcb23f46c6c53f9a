/* The state machine behind libraft, and what is told of the library's own
 * state. libraft takes a snapshot when it has applied enough, and wants the
 * state at that moment: so the adapter keeps a state machine of its own, which
 * applies what the simulator's is about to. */
#include <stdlib.h>
#include <string.h>

#include "tools/nodes/libraft.h"

void libraft_state_settle(struct libraft *self)
{
    if (self->started) {
        libraft_log_apply(self, self->raft.last_applied);
    }
}

/* --- what libraft calls --------------------------------------------------- */

static struct libraft *self_of(struct raft_fsm *fsm)
{
    return fsm->data;
}

static int fsm_apply(struct raft_fsm *fsm, const struct raft_buffer *buf,
                     void **result)
{
    (void)fsm;
    (void)buf;
    *result = NULL;
    return 0;
}

/* A write stores its snapshot before its entries, so the snapshot must not
 * cover any of them. libraft asks for it again at its next event. */
static bool must_delay_snapshot(const struct libraft *self)
{
    const struct sim_answers *answers = &self->answers;
    return answers->has_write && answers->n_written > 0 &&
           self->applied.index >= answers->write.first_index;
}

static int fsm_snapshot(struct raft_fsm *fsm, struct raft_buffer *bufs[],
                        unsigned *n_bufs)
{
    struct libraft *self = self_of(fsm);
    const struct sim_state_machine_functions *functions =
        self->options.state_machine;
    libraft_log_apply(self, self->raft.last_applied);
    if (self->applied.index != self->raft.last_applied ||
        must_delay_snapshot(self)) {
        return RAFT_BUSY;
    }
    struct raft_buffer *one = raft_malloc(sizeof *one);
    one->len = functions->image_size(self->machine);
    one->base = raft_malloc(one->len + 1);
    functions->image(self->machine, one->base);
    *bufs = one;
    *n_bufs = 1;
    raft_set_snapshot_threshold(&self->raft, SNAPSHOT_NEVER);
    return 0;
}

/* The image is libraft's snapshot. It owns the buffer no longer. */
static int fsm_restore(struct raft_fsm *fsm, struct raft_buffer *buf)
{
    struct libraft *self = self_of(fsm);
    const struct stored *stored = &self->snapshot;
    sim_answers_restore(&self->answers, stored->position, buf->base, buf->len);
    bool good = self->options.state_machine->restore(self->machine, buf->base,
                                                     buf->len);
    raft_free(buf->base);
    self->applied = stored->position;
    return good ? 0 : RAFT_CORRUPT;
}

void libraft_fsm_init(struct libraft *self)
{
    self->fsm = (struct raft_fsm){.version = 1,
                                  .data = self,
                                  .apply = fsm_apply,
                                  .snapshot = fsm_snapshot,
                                  .restore = fsm_restore};
}

/* --- what it shows -------------------------------------------------------- */

static enum sim_role role_of(const struct raft *raft)
{
    switch (raft->state) {
    case RAFT_LEADER:
        return SIM_LEADER;
    case RAFT_CANDIDATE:
        return raft->candidate_state.in_pre_vote ? SIM_PRE_CANDIDATE
                                                 : SIM_CANDIDATE;
    default:
        return SIM_FOLLOWER;
    }
}

void libraft_inspect(const struct sim_node *node, struct sim_view *view)
{
    const struct libraft *self = (const struct libraft *)node;
    const struct raft *raft = &self->raft;
    if (!self->started) {
        view->role = SIM_FOLLOWER;
        view->hard_state = self->hard_state;
        view->last = self->last;
        view->commit_index = self->snapshot.position.index;
        view->last_applied = 0;
        return;
    }
    /* One that has given up for good, after an error, has no log any more. */
    uint64_t last = raft->state == RAFT_UNAVAILABLE
                        ? self->answers.end
                        : libraft_version_last(self);
    view->role = role_of(raft);
    view->hard_state.term = raft->current_term;
    view->hard_state.vote = (uint32_t)raft->voted_for;
    view->last =
        (struct sim_position){libraft_version_last_term(self, last), last};
    view->commit_index = libraft_version_commit_index(self);
    view->last_applied = raft->last_applied;
    view->leader = SIM_NONE;
    if (raft->state == RAFT_LEADER) {
        view->leader = (uint32_t)raft->id;
    } else if (raft->state == RAFT_FOLLOWER) {
        view->leader = (uint32_t)raft->follower_state.current_leader.id;
    }
}
