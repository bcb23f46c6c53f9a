/* An exemption relaxes a check of a property, or of a rule of Raft's algorithm,
 * because a correct Raft of some kind, or in some situation, would fail it. For
 * example, `hidden_vote` lets a node lead without visible votes. Each row of
 * exemptions.def, OF_TYPE or AFTER_EVENT, becomes a flag in a struct here.
 *
 * A property or a rule that cannot be checked at all is not an exemption: it is
 * reported as not checked (sim/checks/safety/properties.c,
 * sim/checks/rules/off.h). */
#ifndef SIM_EXEMPTIONS_H
#define SIM_EXEMPTIONS_H

#include <stdbool.h>

/* The exemptions of all nodes of a type. They are a part of its traits. */
struct sim_type_exemptions {
#define OF_TYPE(name, ...) bool name : 1;
#define AFTER_EVENT(...)
#include "sim/engine/node/exemptions.def"
#undef OF_TYPE
#undef AFTER_EVENT
};

/* The exemptions that events have given one node. */
struct sim_node_exemptions {
#define OF_TYPE(...)
#define AFTER_EVENT(name, ...) bool name : 1;
#include "sim/engine/node/exemptions.def"
#undef OF_TYPE
#undef AFTER_EVENT
};

#endif
