/* What raftsim has said of this incarnation: one node, from a start to its next
 * crash. The kit forks a process for each. */
#ifndef NATIVE_INCARNATION_H
#define NATIVE_INCARNATION_H

#include <stdbool.h>
#include <stdint.h>

struct incarnation {
    uint32_t generation; /* Number of times that the node was added again. */
    uint32_t members;    /* Members at the start, as bits 1 << node. */
    uint64_t started_ns; /* Time of the start, by the monotonic clock. */
    bool is_first;       /* The node has not run before. */
    bool is_removed;     /* The node may be no member, and so may exit. */
    bool is_upgraded;    /* It runs the command of the new version. */
    bool is_setup;       /* It runs the command that sets the disk up. */
    bool has_exited;     /* The program has exited, and awaits its restart. */
};

extern struct incarnation incarnation;

#endif
