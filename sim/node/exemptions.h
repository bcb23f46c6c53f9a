/* An exemption relaxes a check or a rule for some nodes, because a correct Raft
 * of their kind, or in their situation, would fail it. Each row of
 * exemptions.def becomes a field of one of the two structs here.
 *
 * A property or a rule that cannot be checked at all is not an exemption: it is
 * reported as not checked (sim/check/properties.c, sim/rules/off.h). */
#ifndef SIM_EXEMPTIONS_H
#define SIM_EXEMPTIONS_H

#include <stdbool.h>

/* The exemptions of all nodes of a type. They are a part of its traits. */
struct sim_type_exemptions {
#define OF_TYPE(name, ...) bool name : 1;
#define AFTER_EVENT(...)
#include "sim/node/exemptions.def"
#undef OF_TYPE
#undef AFTER_EVENT
};

/* The exemptions that events have given one node. */
struct sim_node_exemptions {
#define OF_TYPE(...)
#define AFTER_EVENT(name, ...) bool name : 1;
#include "sim/node/exemptions.def"
#undef OF_TYPE
#undef AFTER_EVENT
};

#endif
