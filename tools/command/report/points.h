/* The points of coverage that `raftsim test` asks of its runs. */
#ifndef TOOLS_POINTS_H
#define TOOLS_POINTS_H

#include <stdint.h>

#include "sim/engine/run/simulation.h"

enum point {
    POINT_NONE, /* Every run has reached this one. */
#define POINT(constant, text, is_reached) constant,
#include "tools/command/report/points.def"
#undef POINT
    POINTS /* The number of points. */
};

#define POINT_BIT(point) (UINT64_C(1) << (point))

/* Returns the POINT_BIT() of each point that a run has reached. */
uint64_t points_reached(const struct sim_run_result *result);

/* Returns words such as "a follower that catches up". */
const char *point_text(enum point point);

#endif
