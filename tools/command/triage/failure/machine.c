#include "tools/command/triage/failure/machine.h"

#include <string.h>

#include "sim/engine/node/traits.h"
#include "tools/command/host/load/node.h"

/* The releases 1.3.0 and 1.4.0 have this label, and today's machine. But they
 * ran a scenario that has an earlier label on the earlier machine. */
constexpr uint32_t OLDEST_SAME_VERSION = 9;

bool machine_is_labelled(const struct sim_node_type *type)
{
    const char *name =
        type != nullptr && type->name != nullptr ? type->name : "";
    return sim_traits_of(type).makes_calls || strcmp(name, "etcd") == 0 ||
           strcmp(name, "libraft") == 0;
}

bool machine_differs_for_scenario(const struct sim_scenario *scenario,
                                  const struct sim_node_type *type)
{
    if (scenario->machine_version != 0) {
        return scenario->machine_version < OLDEST_SAME_VERSION;
    }
    /* It was shrunk before there were labels. */
    return scenario->shrunk_with != nullptr &&
           !node_is_builtin(scenario->shrunk_with) && machine_is_labelled(type);
}

bool machine_differs_for_failure(uint64_t saved,
                                 const struct sim_scenario *scenario,
                                 const struct sim_node_type *type)
{
    return saved == OLDEST_SAME_VERSION
               ? machine_differs_for_scenario(scenario, type)
               : saved != MACHINE_VERSION;
}

bool machine_may_be_mended(uint64_t saved, const struct sim_node_type *type)
{
    return saved < MACHINE_VERSION && machine_is_labelled(type);
}
