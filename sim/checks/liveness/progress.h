/* Waits until the cluster commits a new command and applies it everywhere.
 *
 * A wait begins when no fault is active: the probe, raftsim's own client,
 * proposes a command. The wait succeeds when there is a leader, the command is
 * committed, and every member by the leader's log has applied it: voters, old
 * ones included, learners and witnesses, but no node that is a non-member or is
 * down for good. It fails when the scenario's progress_within is over, or in a
 * livelock (livelock.h). A fault ends it without a result; another begins when
 * the faults end. An accepted change of the members restarts it too, because a
 * new member has to catch up. A last wait always follows the scenario's
 * duration.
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
 * With "waits_for_followers", a wait that would fail gets another quarter of
 * its time if a follower has come nearer in the last one (approach.h).
 *
 * With "settles", a wait may begin with a time without the probe (rest.h).
 *
 * If a node's host delayed its timers or I/O, a wait begins anew instead of
 * failing. No delay begins after the duration; the last wait outlasts them
 * all. */
#ifndef SIM_PROGRESS_H
#define SIM_PROGRESS_H

#include "sim/checks/liveness/approach.h"
#include "sim/checks/liveness/livelock.h"
#include "sim/checks/liveness/majority.h"
#include "sim/checks/liveness/rest.h"
#include "sim/engine/faults/faults.h"
#include "sim/explain/stall/backlog.h"
#include "sim/explain/stall/stall.h"

/* The owner sets the pointers; the other fields begin as zero. */
struct sim_progress {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct sim_faults *faults;
    struct sim_tolerance tolerance; /* The faults that have to be tolerated. */
    bool waits;                     /* A wait is under way. */
    uint64_t wait_id;               /* The latest wait's serial, from 1. */
    bool committed;                 /* The probe's command is committed. */
    bool holds_probe; /* The wait is one for `settling`, without the probe. */
    bool was_stuck; /* Before this wait, `settling` had a laggard that stuck. */
    struct sim_settling settling;
    uint64_t reached_us;     /* When a wait last succeeded, or 0. */
    uint64_t needs_index;    /* The index that every member has to apply. */
    uint64_t seen_elections; /* Election count; fixed once `committed`. */
    /* Count of retries, at most 10. A wait is retried if a member still lags at
     * the deadline under a new leader, which may need a command to commit. */
    uint32_t repeats;
    uint64_t since_us;     /* Start of the wait. Invariant: since_us <= now. */
    uint64_t waited_us;    /* Total time of the earlier waits. */
    uint64_t next_look_us; /* When to test for a livelock or `is_late`. */
    struct sim_livelock livelock; /* The state at the last commit or apply. */
    struct sim_laggard laggard;   /* The follower that is furthest behind. */
    enum sim_livelock_kind livelocked; /* The livelock found, if any. */
    uint64_t repeated_last; /* A lagging log's end at the latest retry. */
    /* By node: the messages and bytes it had received when it last advanced. */
    struct sim_laggard nodes[SIM_MAX_NODES + 1];
    bool is_late; /* The last quarter of the wait has begun. */
    /* Samples from when it began, to tell a slow cluster from a stuck one: */
    uint64_t seen_answered;           /* Count of other clients' answers. */
    struct sim_backlog queued_behind; /* The entries before the probe's. */
    uint32_t seen_straggler;          /* A member that lagged, or SIM_NONE. */
    uint64_t seen_applied;            /* That member's last applied index. */
    struct sim_approach approach;     /* It is taken anew in each quarter. */
    uint64_t begun_index; /* The end of the longest log when the wait began. */
    /* The counts of faults and of changes of members, and whether the cluster
     * had to work (`was_calm`), at the last sim_progress_look(). */
    uint64_t seen_faults, seen_changes;
    bool was_calm;
    bool is_last_due;      /* sim_progress_end() has asked for the last wait. */
    uint64_t n_overloaded; /* Waits without a result because of the load. */
    uint64_t backlog;      /* Uncommitted entries after the last such wait. */
    bool is_unproved; /* The last wait ended without a write that was seen. */
    struct sim_symptom missed; /* The first failure of liveness, or all zero. */

    /* These are only for the report. */
    uint64_t n_reached;  /* The waits that have succeeded, */
    uint64_t longest_us; /* and the longest of them. */
    uint64_t broken_us;  /* Time in which the cluster did not have to work. */
    uint64_t broken_since_us; /* When such a time last began. */
    bool has_healed_instead;  /* Faults that were to stay have been healed. */
};

/* Heals the faults at the end of the scenario's duration, unless they must be
 * tolerated. sim_progress_look() then begins the last wait, if none runs. */
void sim_progress_end(struct sim_progress *progress);

/* Begins or cancels a wait, or reports its success to the checker. Call it
 * after each event, unless something was broken before it and still is.
 * `fault_ended` says that the event ended a fault, which restarts the wait. */
void sim_progress_look(struct sim_progress *progress, bool fault_ended);

/* Handles the deadline of the wait with the id `number`, unless it is over. */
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

/* Reports a liveness violation to the checker, and frees `text`. The caller
 * sets `kind` and `time.from_us` of `symptom`, and `time.until_us` if that is
 * not now. */
void sim_progress_fail(struct sim_progress *progress, enum sim_check check,
                       struct sim_symptom symptom, struct sim_text *text);

#endif
