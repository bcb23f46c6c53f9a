/* Checks what a cluster has to do by itself, when no command drives it. These
 * checks need the scenario's "settles".
 *
 * A new command ends many stalls, also that of raftsim's probe. So a wait for
 * progress (progress.h) holds its probe back until each member has the entries
 * that were committed. If a member still lacks them at the deadline, and then
 * gets them at once with the probe, the entries have waited for a command. The
 * paper's Figure 2 has a leader send them in any case.
 *
 * A working majority without a leader also has to begin a new term within a few
 * election timeouts. Raft sets no limit for that, so a miss is only a remark.
 */
#ifndef SIM_REST_H
#define SIM_REST_H

#include "sim/checks/liveness/majority.h"

/* --- entries reach all members -------------------------------------------- */

/* The members catch up to `index` while the probe is held back. */
struct sim_settling {
    uint64_t index;    /* The commit index when the wait began. */
    uint64_t began_us; /* That moment. */
    uint32_t laggard;  /* The first member without that entry, or SIM_NONE. */
    /* That member, the end of its log and the leader are the same since then,
     * and no part of a snapshot has reached it. */
    uint64_t still_since_us;
    uint64_t laggard_last, laggard_parts, elections;
};

/* Returns the state when a wait begins. Call sim_settling_look() next. */
struct sim_settling sim_settling_begin(const struct sim_cluster *cluster);

/* Updates the state for the `members` that have to follow. Returns whether the
 * probe still has to wait. */
bool sim_settling_look(struct sim_settling *settling,
                       const struct sim_cluster *cluster,
                       const struct sim_set *members);

/* Returns whether one leader has left the laggard where it is for at least half
 * of the time since the wait began. */
bool sim_settling_is_stuck(const struct sim_settling *settling,
                           const struct sim_cluster *cluster);

/* Returns whether the probe, which was sent at `probe_us` and is now applied
 * everywhere, must be what has moved a laggard that was stuck. */
bool sim_settling_needed_probe(const struct sim_settling *settling,
                               const struct sim_cluster *cluster,
                               uint64_t probe_us);

/* --- a term begins in time ------------------------------------------------ */

struct sim_vacancy {
    /* The faults, the highest term and the leader are the same since then. */
    uint64_t since_us, term;
    uint32_t leader;
    uint64_t late_from_us, late_until_us; /* The first miss, or both 0. */
};

/* Call it after each event. `has_changed` says that a fault began or ended. */
void sim_vacancy_look(struct sim_vacancy *vacancy,
                      const struct sim_tolerance *tolerance, bool has_changed);

#endif
