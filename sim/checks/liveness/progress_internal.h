/* What the files behind progress.h share. progress.c itself begins and ends the
 * waits. */
#ifndef SIM_PROGRESS_INTERNAL_H
#define SIM_PROGRESS_INTERNAL_H

#include "sim/checks/liveness/progress.h"

/* A program that exits so often in one wait, and has not stayed up since, does
 * not recover. */
#define PROGRESS_ENDLESS_EXITS 3u

/* --- progress_goal.c ------------------------------------------------------ */

/* Returns whether the node has to apply the probe's command. */
bool progress__has_to_follow(const struct sim_progress *progress,
                             uint32_t node);

/* Returns all nodes that have to apply the probe's command. */
struct sim_set progress__following(const struct sim_progress *progress);

/* Returns the first member that has not applied enough, or SIM_NONE. */
uint32_t progress__find_straggler(const struct sim_progress *progress);

/* Returns the first member that has not stayed up since its last exit, and has
 * exited at least so often in this wait, or SIM_NONE. */
uint32_t progress__find_exited(const struct sim_progress *progress,
                               uint32_t least);

/* Returns what a change of the members has left to do, or NULL. */
const char *progress__why_unconverged(const struct sim_progress *progress);

/* Returns how far all have to apply. A program may keep entries without a
 * command from its state machine, so for it that is as far as any node has. */
uint64_t progress__index_to_reach(const struct sim_cluster *cluster);

/* --- progress_pace.c ------------------------------------------------------ */

/* Returns whether there are more commands than the cluster can take: in the
 * last quarter of the wait, those before the probe's were still being
 * committed, or other clients' are answered and the probe's is not. */
bool progress__is_overloaded(const struct sim_progress *progress);

/* Returns whether a follower that has to catch up under load is slow, but has
 * applied more in the last quarter of the wait. */
bool progress__is_catching_up(const struct sim_progress *progress);

/* Returns whether a check that began at `since_us` gets more time, because a
 * follower has come nearer to the index `goal` since the sample. */
bool progress__has_come_nearer(const struct sim_progress *progress,
                               const struct sim_approach *sample, uint64_t goal,
                               uint64_t since_us);

/* Returns whether the wait may go on, because a follower has come nearer. */
bool progress__is_approaching(const struct sim_progress *progress);

/* Gives the wait another quarter of "progress_within". */
void progress__prolong(struct sim_progress *progress);

/* Samples answers and commits when the last quarter of the wait begins. */
void progress__look_at_time(struct sim_progress *progress);

/* --- progress_failure.c --------------------------------------------------- */

/* Reports that only the probe has moved a member that lacked entries. */
void progress__fail_for_needed_probe(struct sim_progress *progress);

/* Reports a wait that has ended without success and without an excuse. */
void progress__fail_wait(struct sim_progress *progress);

#endif
