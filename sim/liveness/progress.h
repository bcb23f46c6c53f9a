/* Waits until the cluster commits a new command and applies it everywhere.
 *
 * A wait begins when all is well (see sim_faults_is_calm()): the probe proposes
 * a command. It is reached when there is a leader, the command is committed,
 * and every member by the leader's log has applied it: voters, old ones
 * included, learners and witnesses, but no node that is a non-member or is down
 * for good. It is missed when the scenario's progress_within is over, or in a
 * livelock (livelock.h). A fault ends it without a result; the next good moment
 * begins another. So does a change of the members that the operator got
 * accepted: a new member has to catch up first. When the scenario's duration is
 * over there is a last wait, though nothing was wrong.
 *
 * A wait also ends without a result if the time was too short for the load: in
 * its last quarter, entries were still being committed that were there before
 * the probe's command, or other clients' commands were answered, but not the
 * probe's.
 *
 * With "despite_faults", the last wait may take place while faults stay
 * (majority.h). It then also ends without a result if a follower is still
 * catching up.
 *
 * A wait in which a host was late is never missed, but begins anew. Hosts do
 * not become late after the duration, and the last wait outlasts what is left.
 */
#ifndef SIM_PROGRESS_H
#define SIM_PROGRESS_H

#include "sim/clients/clients.h"
#include "sim/faults/faults.h"
#include "sim/liveness/livelock.h"
#include "sim/liveness/majority.h"
#include "sim/stall/backlog.h"
#include "sim/stall/stall.h"
#include "sim/world/cluster.h"

/* The owner sets the pointers; the other fields begin as zero. */
struct sim_progress {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct sim_faults *faults;
    struct sim_tolerance tolerance;
    bool waits;              /* A wait is under way. */
    uint64_t number;         /* Number of the latest wait, from 1. */
    bool committed;          /* The probe's command is committed. */
    uint64_t needs_index;    /* What every member then has to apply. */
    uint64_t seen_elections; /* Number of elections at that commit. */
    uint32_t repeats;  /* Probe's retries. Invariant: repeats <= MAX_REPEATS. */
    uint64_t since_us; /* Start of the wait. Invariant: since_us <= now. */
    uint64_t waited_us; /* Total time of the earlier waits. */
    /* When to look for a livelock or the last quarter. */
    uint64_t next_look_us;
    struct sim_livelock livelock;
    struct sim_laggard laggard;
    enum sim_livelock_kind livelocked;
    uint64_t repeated_last; /* End of the straggler's log at the last retry. */
    /* Kept by sim_livelock_exhausts(), also between the waits. */
    struct sim_laggard nodes[SIM_MAX_NODES + 1];
    bool is_late;           /* The last quarter of the wait has begun. */
    uint64_t seen_answered; /* Responses to other clients by then. */
    struct sim_backlog queued_behind; /* The entries before the probe's. */
    uint32_t seen_straggler;   /* The first member that was behind then. */
    uint64_t seen_applied;     /* That member's last applied index. */
    uint64_t seen_faults;      /* Number of faults at the last look. */
    uint64_t seen_changes;     /* Number of member changes at the last look. */
    bool was_calm;             /* Progress was due at the last look. */
    bool is_last_due;          /* The last wait has not begun. */
    uint64_t overloaded;       /* Waits that the load ended without a result. */
    uint64_t backlog;          /* Uncommitted entries at the last of them. */
    struct sim_symptom missed; /* The first failure of liveness, or all zero. */
};

/* Heals the faults at the end of the scenario's duration, unless they have to
 * be tolerated. The next look begins the last wait, if none goes on. */
void sim_progress_end(struct sim_progress *progress);

/* Begins a wait, ends one, or reports to the checker that it is reached. Call
 * it after each event, unless something was broken before it and still is.
 * `fault_ended` says that a fault ended in the event. */
void sim_progress_look(struct sim_progress *progress, bool fault_ended);

/* Handles a SIM_QUEUE_DEADLINE: reports to the checker if the wait of this
 * number still goes on. */
void sim_progress_deadline(struct sim_progress *progress, uint64_t number);

/* Returns how long all waits have taken so far. */
uint64_t sim_progress_waited_us(const struct sim_progress *progress);

/* Returns whether the cluster has to work now: nothing is broken, or the faults
 * stay and have to be tolerated. */
static inline bool sim_progress_is_due(const struct sim_progress *progress)
{
    return progress->tolerance.is_demanded ||
           sim_faults_is_calm(progress->faults);
}

/* Reports a miss that ends now to the checker, and frees `text`. Of `symptom`,
 * the topic and the beginning of the time have to be set. */
void sim_progress_fail(struct sim_progress *progress, enum sim_check check,
                       struct sim_symptom symptom, struct sim_text *text);

#endif
