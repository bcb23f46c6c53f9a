#include "tools/command/triage/stepper/effect.h"

#include "sim/base/hash.h"

struct effect effect_of_send(const struct sim_output *send)
{
    size_t size = send->send.bytes != NULL ? send->send.size : 0;
    uint64_t hash =
        sim_hash_link(sim_hash_of(send->send.bytes, size), send->send.to);
    return (struct effect){.change = {SIM_STATE_CHANGE_SEND, hash}};
}

static bool is_in_hard_state(const struct effect *effect,
                             struct sim_hard_state state)
{
    return effect->change.kind == SIM_STATE_CHANGE_TERM
               ? state.term == effect->change.value
               : state.term == effect->term &&
                     state.vote == effect->change.value;
}

static bool shows(const struct effect *effect, uint32_t field)
{
    return (effect->shows & field) != 0;
}

bool effect_is_in_view(const struct effect *effect, const struct sim_view *view)
{
    uint64_t value = effect->change.value;
    bool is_last = sim_position_compare(view->last, effect->last) == 0;
    switch (effect->change.kind) {
    case SIM_STATE_CHANGE_TERM:
    case SIM_STATE_CHANGE_VOTE:
        return shows(effect, SIM_SHOWS_HARD_STATE) &&
               is_in_hard_state(effect, view->hard_state);
    case SIM_STATE_CHANGE_ROLE:
        return shows(effect, SIM_SHOWS_ROLE) && view->role == value;
    case SIM_STATE_CHANGE_APPEND:
        return shows(effect, SIM_SHOWS_LAST) && is_last;
    case SIM_STATE_CHANGE_TRUNCATE:
        return shows(effect, SIM_SHOWS_LAST) && !is_last;
    case SIM_STATE_CHANGE_COMMIT:
        return shows(effect, SIM_SHOWS_COMMIT_INDEX) &&
               view->commit_index == value;
    case SIM_STATE_CHANGE_SNAPSHOT:
        return shows(effect, SIM_SHOWS_SNAPSHOT) &&
               view->snapshot.index == value;
    case SIM_STATE_CHANGE_APPLY:
    case SIM_STATE_CHANGE_SEND:
    case SIM_STATE_CHANGE_RAISE:
    case SIM_STATE_CHANGE_RESPONSE:
    case SIM_STATE_CHANGE_KINDS:
        break;
    }
    return false;
}

static bool covers(uint64_t first_index, uint32_t count, uint64_t index)
{
    return index >= first_index && index - first_index < count;
}

static bool applies(const struct sim_output *output, uint64_t index)
{
    return (output->kind == SIM_OUTPUT_APPLY &&
            covers(output->apply.first_index, output->apply.n_entries,
                   index)) ||
           (output->kind == SIM_OUTPUT_RESTORE &&
            output->restore.position.index == index);
}

bool effect_is_in_output(const struct effect *effect,
                         const struct sim_output *output)
{
    uint64_t value = effect->change.value;
    const struct sim_write *write = &output->write;
    bool is_write = output->kind == SIM_OUTPUT_WRITE;
    switch (effect->change.kind) {
    case SIM_STATE_CHANGE_TERM:
    case SIM_STATE_CHANGE_VOTE:
        return is_write && write->has_hard_state &&
               is_in_hard_state(effect, write->hard_state);
    case SIM_STATE_CHANGE_APPEND:
        return is_write && covers(write->first_index, write->n_entries, value);
    case SIM_STATE_CHANGE_TRUNCATE:
        return is_write && write->truncate_from > 0 &&
               write->truncate_from <= value;
    case SIM_STATE_CHANGE_SNAPSHOT:
        return is_write && write->has_snapshot &&
               write->snapshot.position.index == value;
    case SIM_STATE_CHANGE_COMMIT:
        return !shows(effect, SIM_SHOWS_COMMIT_INDEX) && applies(output, value);
    case SIM_STATE_CHANGE_APPLY:
        return applies(output, value);
    case SIM_STATE_CHANGE_SEND:
        return output->kind == SIM_OUTPUT_SEND &&
               effect_of_send(output).change.value == value;
    case SIM_STATE_CHANGE_RESPONSE:
        return output->kind == SIM_OUTPUT_READY && output->ready.tag == value;
    case SIM_STATE_CHANGE_ROLE:
    case SIM_STATE_CHANGE_RAISE:
    case SIM_STATE_CHANGE_KINDS:
        break;
    }
    return false;
}
