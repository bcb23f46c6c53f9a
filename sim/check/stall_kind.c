#include "sim/check/stall_kind.h"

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

/* Releases whose reports have no name of the kind printed these headlines. */
static const char *const released_headlines[SIM_STALL_KINDS] = {
    [SIM_STALL_NO_LEADER] = "No leader was elected in time",
    [SIM_STALL_NO_COMMIT] = "A leader committed nothing in time",
    [SIM_STALL_FOLLOWER_BEHIND] = "A follower did not catch up in time",
    [SIM_STALL_NEVER_CAUGHT_UP] = "never caught up with the leader",
    [SIM_STALL_NO_WRITE_SERVED] = "No write was answered with OK in time",
};

enum sim_stall_kind sim_stall_kind_read(const char *name, const char *headline)
{
    for (int kind = SIM_STALL_UNNAMED + 1; kind < SIM_STALL_KINDS; kind++) {
        const char *released = released_headlines[kind];
        if (name != NULL
                ? strcmp(name, kinds[kind].name) == 0
                : released != NULL && strstr(headline, released) != NULL) {
            return (enum sim_stall_kind)kind;
        }
    }
    return SIM_STALL_UNNAMED;
}
