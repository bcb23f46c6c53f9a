/* Waits for progress, which is the one promise that takes time.
 *
 * A wait begins when all is well (see sim_faults_is_calm()): the probe proposes
 * a command. It is reached when there is a leader, the command is committed,
 * and every member by the leader's log has applied it: voters, old ones
 * included, learners and witnesses, but nobody who is a stranger, was removed,
 * or is down for good. It is missed when the scenario's progress_within is
 * over. A fault ends it unjudged; the next good moment begins another. So does
 * a change of the members that the operator got accepted: who comes in has to
 * catch up first. When the scenario's duration is over there is a last wait,
 * though nothing was wrong.
 *
 * A wait also ends unjudged if the time was too short for the load: in its last
 * quarter, entries were still being committed that were there before the
 * probe's command, or other clients' commands were answered, but not the
 * probe's.
 *
 * With "despite_faults", the last wait may take place while faults stay
 * (tolerance.h). It then ends unjudged too if a follower is still catching up.
 *
 * A wait in which a host was late is never missed, but begins anew. Hosts do
 * not become late after the duration, and the last wait outlasts what is left.
 */
#ifndef SIM_PROGRESS_H
#define SIM_PROGRESS_H

#include "sim/clients/clients.h"
#include "sim/faults/faults.h"
#include "sim/liveness/tolerance.h"
#include "sim/stall/stall.h"
#include "sim/stall/turn.h"
#include "sim/world/cluster.h"

struct sim_progress {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct sim_faults *faults;
    struct sim_tolerance *tolerance;
    bool waits;
    uint64_t number;         /* of the wait */
    bool committed;          /* the probe's command is */
    uint64_t needs_index;    /* then: what every member has to apply */
    uint64_t seen_elections; /* then */
    uint32_t repeats;        /* how often the probe asked again in this wait */
    uint64_t since_us;
    bool is_late;            /* the last quarter of the wait has begun; */
    uint64_t seen_answered;  /* then: commands of other clients, answered */
    struct sim_turn turn;    /* of the probe's command; looked at then */
    uint32_t seen_straggler; /* then: the first member that was behind, */
    uint64_t seen_applied;   /* and what it had applied */
    uint64_t seen_faults;    /* at the last look */
    uint64_t seen_changes;   /* of the members, at the last look */
    bool was_calm;           /* at the last look */
    bool is_last_due;        /* the last wait has not begun */
    uint64_t overloaded; /* waits that ended unjudged because of the load, */
    uint64_t backlog;    /* and the entries that were not committed then, at
                            the last of them */
    struct sim_question
        missed; /* about the wait that was missed; all zero: none */
};

/* Nothing is waited for yet. All four outlive it. */
struct sim_progress sim_progress_new(struct sim_cluster *cluster,
                                     struct sim_clients *clients,
                                     struct sim_faults *faults,
                                     struct sim_tolerance *tolerance);

/* The scenario's duration is over: heals the faults, unless they have to be
 * tolerated. The next look begins the last wait, if none goes on. */
void sim_progress_end(struct sim_progress *progress);

/* After each event, in which a damage was `undone` or not, unless something was
 * broken before it and still is: begins a wait, ends one, or sees that it is
 * reached, which it tells the checker. */
void sim_progress_look(struct sim_progress *progress, bool undone);

/* SIM_QUEUE_DEADLINE: if the wait of this number still goes on it is missed,
 * which it tells the checker. */
void sim_progress_deadline(struct sim_progress *progress, uint64_t number);

#endif
