/* Classifies a wrong read from a node's key-value service by comparing its
 * value with the writes in the clients' history. */
#ifndef SIM_CLIENTS_MISREAD_H
#define SIM_CLIENTS_MISREAD_H

#include "sim/engine/clients/clients.h"

enum sim_misread_kind {
    SIM_MISREAD_NONE,      /* None of the others is certain. */
    SIM_MISREAD_TWICE,     /* The value has an append twice. */
    SIM_MISREAD_REFUSED,   /* It has an append that was refused. */
    SIM_MISREAD_DIRTY,     /* It was set only by a refused write. */
    SIM_MISREAD_MISSING,   /* It lacks an append that was acknowledged. */
    SIM_MISREAD_CAME_BACK, /* A delete had removed it. */
};

struct sim_misread {
    enum sim_misread_kind kind;
    uint64_t value; /* The id of the value wrongly read or missed. */
    uint32_t write; /* The history's id of the set, append or delete. */
};

/* Classifies an answered operation. For a non-read, the kind is ..._NONE. */
struct sim_misread sim_misread_of(const struct sim_clients *clients,
                                  const struct sim_history_operation *read);

/* Returns whether a client has asked to append to the key. */
bool sim_clients_is_list(const struct sim_clients *clients, uint64_t key);

#endif
