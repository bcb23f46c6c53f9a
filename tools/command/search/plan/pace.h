/* Tells the author of a slow Raft how long the floor will take, and why. */
#ifndef TOOLS_VERDICT_PACE_H
#define TOOLS_VERDICT_PACE_H

#include <stdint.h>

#include "tools/command/host/program/cost.h"

/* The required runs so far. */
struct test_pace {
    uint64_t runs, all_runs;
    uint64_t us;              /* The wall clock's time since they began. */
    struct program_cost cost; /* It is zero unless the node is a program. */
};

/* Returns the paragraph, to be freed. Returns NULL if the floor will take under
 * two minutes, or if it is too early to tell. */
char *test_pace_describe(const struct test_pace *pace);

#endif
