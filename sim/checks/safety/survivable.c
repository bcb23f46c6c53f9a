#include "sim/checks/safety/survivable.h"

#include <assert.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"
#include "sim/checks/safety/internal.h"

/* checker__violate() returns true for a check that is survived. So before you
 * add a row, make sure that its callers then record the step like any other. */
static const enum sim_check survivable[] = {
    SIM_CHECK_EARLIER_CHANGE_UNCOMMITTED,
    SIM_CHECK_NOTHING_COMMITTED_IN_OWN_TERM,
    SIM_CHECK_VOTE_NOT_DURABLE,
    SIM_CHECK_TERM_NOT_DURABLE,
    SIM_CHECK_ENTRIES_NOT_DURABLE,
    SIM_CHECK_COMMITTED_BY_MINORITY,
    SIM_CHECK_TIMEOUT_TOO_SHORT,
    SIM_CHECK_TIMEOUT_TOO_LONG,
    SIM_CHECK_HEARTBEAT_LATE,
    SIM_CHECK_PRE_VOTE_IGNORED,
    SIM_CHECK_PRE_VOTE_DISTURBS,
    SIM_CHECK_PRE_VOTE_MISLEADS,
    SIM_CHECK_QUORUM_NOT_CHECKED,
    SIM_CHECK_LEADS_WITHOUT_DISK,
    SIM_CHECK_STEPS_DOWN_WITHOUT_CAUSE,
    SIM_CHECK_VOTER_NOT_CAUGHT_UP,
    SIM_CHECK_MESSAGE_TOO_LARGE,
    SIM_CHECK_TOO_MUCH_IN_FLIGHT,
    SIM_CHECK_TOO_MUCH_UNCOMMITTED,
    SIM_CHECK_TOO_MANY_READS,
    SIM_CHECK_TOO_MANY_SESSIONS,
    SIM_CHECK_LEASE_TOO_LONG,
    SIM_CHECK_TRANSFER_TO_ANOTHER,
};

#define N_SURVIVABLE (sizeof survivable / sizeof *survivable)

_Static_assert(N_SURVIVABLE <= 32, "a set of them is a uint32_t");

const char *sim_survivable_name(size_t bit)
{
    return bit < N_SURVIVABLE ? sim_check_name(survivable[bit]) : NULL;
}

uint32_t sim_survivable_mask(enum sim_check check)
{
    for (size_t bit = 0; bit < N_SURVIVABLE; bit++) {
        if (survivable[bit] == check) {
            return UINT32_C(1) << bit;
        }
    }
    return 0;
}

bool sim_survivable_has_property(uint32_t checks, enum sim_property property)
{
    for (size_t bit = 0; bit < N_SURVIVABLE; bit++) {
        if ((checks >> bit & 1) != 0 &&
            sim_check_property(survivable[bit]) == property) {
            return true;
        }
    }
    return false;
}

uint32_t sim_message_mask(const char *name)
{
    for (enum sim_message_kind kind = 0; kind < SIM_MESSAGE_KIND_COUNT;
         kind++) {
        if (name != NULL && strcmp(name, sim_message_kind_name(kind)) == 0) {
            return UINT32_C(1) << kind;
        }
    }
    return 0;
}

void sim_survived_add(struct sim_survived *survived, enum sim_check check,
                      uint64_t step)
{
    assert(survived->n_steps == 0 ||
           survived->steps[survived->n_steps - 1] <= step);
    survived->checks |= sim_survivable_mask(check);
    SIM_PUSH(survived->steps, survived->n_steps, survived->capacity, step);
}

bool sim_survived_has_step(const struct sim_survived *survived, uint64_t step)
{
    if (survived == NULL) {
        return false;
    }
    size_t at;
    SIM_BISECT(at, 0, survived->n_steps, survived->steps[at] < step);
    return at < survived->n_steps && survived->steps[at] == step;
}

const struct sim_survived *
sim_checker_survive(struct sim_checker *checker,
                    struct sim_continuation continuation)
{
    checker->continuation = continuation;
    return &checker->survived;
}
