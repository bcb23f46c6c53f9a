/* The shrinker's passes that shorten the run, and move the actions (timed
 * faults and requests) of a script, a scenario of such actions, closer
 * together. A bool result says whether they changed `shrink->best`, the
 * scenario being reduced. */
#ifndef TOOLS_SHRINK_TIMES_H
#define TOOLS_SHRINK_TIMES_H

#include <stdint.h>

#include "tools/command/triage/shrink/shrink.h"

/* Virtual time left after an action, for its effects on a fast network. */
#define BEAT_US UINT64_C(10000)

/* Sets the duration, and leaves out what would come after it. */
void shrink_end_at(struct cJSON *scenario, uint64_t duration_us);

/* Cuts the run to the shortest round duration that still fails. */
bool times_cut(struct shrink *shrink);

/* Shortens each gap between two instants of a script to `max_us`, or with 0 to
 * half. The instants are each action's start and end, and the script's end. */
bool times_close_gaps(struct shrink *shrink, uint64_t max_us);

/* Takes over the script, and returns it with each gap halved with a chance of
 * `ppm` in a million. */
struct cJSON *times_draw_gaps(struct shrink *shrink, struct cJSON *script,
                              uint32_t ppm);

/* Rounds each gap to the nearest multiple of `grid_us` above 0. */
bool times_round_gaps(struct shrink *shrink, uint64_t grid_us);

/* Tries moving each action of a short script behind each later one. This saves
 * the retries of a client that asks before there is a leader. */
bool times_move_steps(struct shrink *shrink);

#endif
