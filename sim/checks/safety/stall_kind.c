#include "sim/checks/safety/stall_kind.h"

#include <string.h>

static const struct {
    const char *name, *headline;
} kinds[SIM_STALL_KINDS] = {
    [SIM_STALL_NO_LEADER] = {"no_leader",
                             "The cluster ends up without a leader"},
    [SIM_STALL_NO_COMMIT] = {"no_commit", "No new write succeeded in time"},
    [SIM_STALL_FOLLOWER_BEHIND] = {"follower_behind",
                                   "A follower did not catch up in time"},
    [SIM_STALL_NEVER_CAUGHT_UP] = {"never_caught_up",
                                   "never caught up with the leader"},
    [SIM_STALL_NO_WRITE_SERVED] = {"no_write_served",
                                   "No write was answered with OK in time"},
    [SIM_STALL_OLD_LEADER] = {"old_leader", "still leads an old term"},
    [SIM_STALL_KEEPS_EXITING] = {"keeps_exiting", "exits after each start"},
};

const char *sim_stall_kind_name(enum sim_stall_kind kind)
{
    return kinds[kind].name;
}

const char *sim_stall_kind_headline(enum sim_stall_kind kind)
{
    return kinds[kind].headline;
}

enum sim_stall_kind sim_stall_kind_named(const char *name)
{
    for (int kind = SIM_STALL_UNNAMED + 1; kind < SIM_STALL_KINDS; kind++) {
        if (strcmp(name, kinds[kind].name) == 0) {
            return (enum sim_stall_kind)kind;
        }
    }
    return SIM_STALL_UNNAMED;
}
