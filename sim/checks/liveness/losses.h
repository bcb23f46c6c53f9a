/* Checks that a healthy cluster loses no request. This check needs the
 * scenario's "loses_no_request", and is made at the end of its duration. If the
 * clients are still busy then, the run goes on until they are not.
 *
 * A request is lost if it stays unanswered, or ends with an unknown outcome,
 * although a later one has succeeded and the clients have long been idle. So a
 * Raft that is only slow passes. It counts only if one leader has led a whole
 * cluster without a fault, from well before the request until the end.
 *
 * Clients that retry lost requests may never become idle. So the wait for that
 * has a bound, at which the requests from before the wait are checked.
 *
 * A node that does not lead may ignore a command, or fail it in a way that
 * cannot be told from an unknown outcome. A read has no outcome, so one that
 * fails within an election timeout counts as refused. */
#ifndef SIM_LOSSES_H
#define SIM_LOSSES_H

#include <stdint.h>

#include "sim/checks/liveness/progress.h"
#include "sim/engine/clients/outcomes.h"
#include "sim/engine/faults/operator.h"

/* All fields begin as zero. The owner frees `outcomes.open`. */
struct sim_losses {
    struct sim_outcomes outcomes;
    uint64_t changes;  /* The sum of all counts that show a disturbance. */
    uint64_t since_us; /* The cluster has been healthy and unchanged since. */
    uint64_t attempts_before; /* Those that were sent too early to count. */

    /* sim_losses_judge() sets these. */
    uint64_t ended_us; /* The time of its first call. */
    uint64_t wake_us;  /* It has queued an event for this time. */
    bool is_judged;
    const char *why_unchecked; /* NULL if requests were checked. */
    uint64_t n_checked;
};

/* Call it after each event. */
void sim_losses_look(struct sim_losses *losses,
                     const struct sim_progress *progress,
                     const struct sim_operator *op);

/* Reports the first lost request to the checker, if there is one. Call it at
 * the end of the duration. If it returns false, the run has to go on, and to
 * call it again after each event. */
bool sim_losses_judge(struct sim_losses *losses, struct sim_progress *progress);

#endif
