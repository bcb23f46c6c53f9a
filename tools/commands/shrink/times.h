/* Less time: a shorter run, and the steps of a script closer together. Each
 * pass returns true if it changed the best. */
#ifndef TOOLS_SHRINK_TIMES_H
#define TOOLS_SHRINK_TIMES_H

#include "tools/commands/shrink/shrink.h"

/* Sets the duration, and leaves out what would come after it. */
void shrink_end_at(struct cJSON *scenario, uint64_t duration_us);

/* The shortest round duration that does. */
bool times_cut(struct shrink *shrink, uint64_t unused);

/* A round time before the best's failure, but not long before. */
uint64_t times_draw_end_us(struct shrink *shrink);

/* The moments of a script are those at which a step begins or ends, and its
 * end. A longer gap between two becomes `most_us`; with 0, half as long. */
bool times_close_gaps(struct shrink *shrink, uint64_t most_us);

/* The script, which is taken over, with some gaps half as long: each has this
 * chance. */
struct cJSON *times_draw_gaps(struct shrink *shrink, struct cJSON *script,
                              uint32_t ppm);

/* Each gap becomes the nearest multiple of `grid_us`, but none 0. */
bool times_round_gaps(struct shrink *shrink, uint64_t grid_us);

/* A client that asks before there is a leader asks again and again: each step
 * of a short script is tried directly behind each later one. */
bool times_move_steps(struct shrink *shrink, uint64_t unused);

#endif
