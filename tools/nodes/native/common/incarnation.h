/* Facts about the current incarnation: one node of the cluster, from a start of
 * its server to the next crash. Each incarnation runs in its own process. */
#ifndef NATIVE_INCARNATION_H
#define NATIVE_INCARNATION_H

#include <stdbool.h>
#include <stdint.h>

struct incarnation {
    uint32_t
        node; /* The value of {node}: a client program has to choose one. */
    uint32_t generation; /* How often the node was removed and re-added. */
    uint32_t members;    /* Voters at the start, as bits 1 << node. */
    uint64_t started_ns; /* Time of the start, by the monotonic clock. */
    bool is_first;       /* The node has not run before. */
    bool is_removed;     /* Joining or maybe removed, says raftsim: may exit. */
    bool is_upgraded;    /* It runs the "upgrade" command of the settings. */
    bool is_setup;       /* It runs their "setup" command, not the server. */
    bool has_exited;     /* The server has exited, and awaits its restart. */
};

extern struct incarnation incarnation;

#endif
