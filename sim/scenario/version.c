#include "sim/scenario/version.h"

#include <string.h>

#include "sim/base/numbers.h"
#include "sim/base/versions.h"
#include "sim/node.h"
#include "sim/node/traits.h"
#include "sim/scenario/scenario.h"

/* The shipped adapters were the same in all versions up to this one, and the
 * scenarios that were shrunk with them got no number. */
#define LAST_UNNUMBERED 6u

/* Returns the version that imitates a file's number best. The kits cannot
 * imitate an unlisted one, so it is chosen for the adapters. */
static uint32_t imitation_of(uint64_t number)
{
    return number < SIM_FIRST_LISTED_VERSION
               ? LAST_UNNUMBERED
               : (uint32_t)sim_min(number, SIM_LATEST_VERSION);
}

static bool is_listed(const struct sim_node_type *type)
{
    static const char *const parts[] = {
#define CHANGE(name, since, part, stored) part,
#include "sim/base/versions.def"
#undef CHANGE
    };
    const char *name = type != NULL && type->name != NULL ? type->name : "";
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        if (strcmp(name, parts[i]) == 0) {
            return true;
        }
    }
    return false;
}

static uint32_t number_of(const struct sim_scenario *scenario,
                          const struct sim_node_type *type)
{
    if (scenario->machine_version != 0) {
        return imitation_of(scenario->machine_version);
    }
    bool is_old = scenario->shrunk_with != NULL && is_listed(type) &&
                  !sim_traits_of(type).makes_calls;
    return is_old ? LAST_UNNUMBERED : SIM_LATEST_VERSION;
}

uint32_t sim_version_of(const struct sim_scenario *scenario,
                        const struct sim_node_type *type)
{
    return sim_version_of_failure(scenario, type, SIM_LATEST_VERSION);
}

uint32_t sim_version_of_failure(const struct sim_scenario *scenario,
                                const struct sim_node_type *type,
                                uint64_t saved)
{
    /* The raftsim that saved it may have imitated an earlier version itself. */
    uint64_t number = sim_min(number_of(scenario, type), imitation_of(saved));
    return number < SIM_LATEST_VERSION ? (uint32_t)number : 0;
}

uint32_t sim_version_to_record(const struct sim_scenario *scenario,
                               const struct sim_node_type *type)
{
    if (!sim_traits_of(type).makes_calls && !is_listed(type)) {
        return 0;
    }
    /* Every run has this change, whichever version it imitates. */
    return (uint32_t)sim_max(number_of(scenario, type), SIM_SINCE_LAB_SERVICE);
}
