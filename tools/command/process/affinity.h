/* Keeps this process, and the children that take turns with it, on one core.
 *
 * Only one of them runs at a time. The system would still wake each on an idle
 * core, which takes longer than most of their turns.
 *
 * The core is not fixed. The system chooses it, among those that this process
 * was allowed, and chooses again several times a second. So two such groups
 * do not stay on one core while another is idle. Where the system refuses, or
 * is not Linux, nothing changes.
 */
#ifndef TOOLS_AFFINITY_H
#define TOOLS_AFFINITY_H

#include <stdint.h>
#include <sys/types.h>

/* Call it before a turn, while those children wait. `now_us` is the wall clock.
 * Returns a number that changes whenever this process has got another core, and
 * is 0 while it has none. */
uint64_t affinity_pin_self(uint64_t now_us);

/* Moves a process to that core, with its threads and descendants. */
void affinity_pin_child(pid_t pid);

/* Gives this process all its cores back. */
void affinity_unpin(void);

#endif
