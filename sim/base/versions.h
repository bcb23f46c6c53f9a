/* The versions of the machine that raftsim simulates for kits, and for the
 * adapters that it ships. A run repeats only on the same version, so saved
 * failures and shrunk scenarios record it, and raftsim imitates it for them.
 *
 * versions.def lists what has changed. sim/scenario/version.h turns the number
 * in a file into the version of a run, in which 0 stands for the latest. */
#ifndef SIM_BASE_VERSIONS_H
#define SIM_BASE_VERSIONS_H

#include <stdbool.h>
#include <stdint.h>

/* The value of each change is the first version that has it. */
enum sim_since {
#define CHANGE(name, since, part, stored) SIM_SINCE_##name = (since),
#include "sim/base/versions.def"
#undef CHANGE
    SIM_AFTER_LAST_CHANGE
};

#define SIM_LATEST_VERSION ((uint32_t)SIM_AFTER_LAST_CHANGE - 1)

#define CHANGE(name, since, part, stored)                                      \
    _Static_assert((since) <= SIM_LATEST_VERSION, "new rows come last");
#include "sim/base/versions.def"
#undef CHANGE

/* The table does not say how the versions before this one differed. */
#define SIM_FIRST_LISTED_VERSION 3u

/* Returns whether a run of this version has the change. */
static inline bool sim_version_has(uint32_t version, enum sim_since change)
{
    return version == 0 || version >= (uint32_t)change;
}

#endif
