/* Pins this process, and the children that alternate with it, to one core. Only
 * one of them runs at a time, but the system would wake each on an idle core,
 * which takes longer than most of their turns.
 *
 * The system chooses the core among the allowed ones, several times a second,
 * so two such groups do not share a core while another is idle. Where the
 * system refuses, or is not Linux, nothing changes. */
#ifndef TOOLS_AFFINITY_H
#define TOOLS_AFFINITY_H

#include <stdint.h>
#include <sys/types.h>

/* Pins this process. Call it while those children wait; `now_us` is the wall
 * clock. Returns a number that changes with the core, or 0 if not pinned. */
uint64_t affinity_pin_self(uint64_t now_us);

/* Moves `pid`, its threads and its descendants to this process's core. */
void affinity_pin_child(pid_t pid);

/* Gives this process all its cores back. */
void affinity_unpin(void);

#endif
