#include "tools/command/report/points.h"

uint64_t points_reached(const struct sim_run_result *result)
{
    uint64_t reached = POINT_BIT(POINT_NONE);
#define POINT(constant, text, is_reached)                                      \
    reached |= (is_reached) ? POINT_BIT(constant) : 0;
#include "tools/command/report/points.def"
#undef POINT
    return reached;
}

const char *point_text(enum point point)
{
    static const char *const texts[POINTS] = {
        [POINT_NONE] = "the situation",
#define POINT(constant, text, is_reached) [constant] = (text),
#include "tools/command/report/points.def"
#undef POINT
    };
    return texts[point];
}
