/* Checks that one leader does not follow another once the faults have ended.
 * This check needs the scenario's "settles".
 *
 * Unlike served.h, it also counts while the cluster recovers. A correct Raft
 * may then need any number of elections: votes split, and without pre-vote, a
 * node that is behind deposes each leader until one has reconnected to it. Both
 * take a campaign that fails. So an election counts only if it is for the term
 * right after that of the previous leader, and has no other candidate.
 *
 * A miss is reported only when the run is over and nothing else has failed. So
 * a cluster that never recovers fails for that, which is worse. */
#ifndef SIM_SUCCESSION_H
#define SIM_SUCCESSION_H

#include "sim/checks/liveness/progress.h"

/* All fields begin as zero. */
struct sim_succession {
    uint64_t term;     /* The term of the latest leader. */
    uint64_t since_us; /* Nothing has changed since then. */
    uint64_t until_us; /* The time of the last election that counted. */
    uint64_t count;    /* The elections that counted in that time. */
};

/* Call it after each event in a cluster that is timely (majority.h). `since_us`
 * is when a fault, a restart or a request last gave a reason to elect. */
void sim_succession_look(struct sim_succession *succession,
                         const struct sim_progress *progress,
                         uint64_t since_us);

/* Reports the first miss to the checker, if there was one. */
void sim_succession_report(const struct sim_succession *succession,
                           struct sim_progress *progress);

#endif
