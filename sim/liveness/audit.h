/* The audit: when the run is over and nothing is broken, the clients fall
 * silent, and the cluster has to show that it works, in one trial after the
 * other.
 *
 * Every run has the last requests (last_requests.h). With "keeps_promises"
 * there are more trials:
 *   - each request that a node has taken is answered, with no other to push it;
 *   - each feature that the nodes declare works, at every node that offers it;
 *   - the cluster is as fast as after a restart of all nodes, which leaves
 *     nothing of any fault in their memories.
 *
 * A trial is attempted again and again within the scenario's progress_within,
 * because chance may still lose messages. A cluster whose leaders do not stay
 * ends the audit without a result.
 *
 * While faults stay (tolerance.h), or if a minority is always later than an
 * election timeout, the trials rely on the other nodes alone, and those about
 * the pace are left out.
 *
 * What the run did is counted, and its hash taken, before the audit.
 */
#ifndef SIM_AUDIT_H
#define SIM_AUDIT_H

#include "sim/liveness/last_requests.h"

struct sim_audit {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    const struct sim_faults *faults;
    struct sim_operator *op;
    struct sim_tolerance *tolerance;
    struct sim_set reliable; /* the nodes that trials may count on */
    bool is_whole;           /* these are all, and nothing is broken */
    struct sim_last_requests last_requests;
    bool goes_on;
    struct sim_question
        missed; /* about the trial that failed; all zero: none */

    /* The present trial, */
    size_t row;
    uint32_t node;                  /* that it is about */
    uint64_t due_us;                /* when it first began, */
    uint64_t began_us, deadline_us; /* and its present time */
    struct sim_turn turn;           /* looked at when the deadline was set */
    uint32_t attempts;
    uint64_t elections; /* when the audit began, */
    uint64_t seen;      /* and when the deadline was set */

    /* and its attempt. */
    bool is_open;
    uint64_t
        attempt_us; /* when it began; if it is not open, when the next does */
    uint64_t attempt_elections;
    uint64_t mark;    /* an index, a count or a number, as the trial needs it */
    uint64_t read_us; /* a read after a write: when it was sent; SIM_NEVER */
    bool was_taken;   /* a read: the node did not reject it at once */
    struct sim_action request; /* to the operator, */
    uint64_t refusals;         /* who had counted so many before */

    /* What trials leave for later ones. */
    uint32_t subject;   /* the node that leaves the members and comes back */
    uint32_t paced_by;  /* the leader of `healed_us` */
    uint64_t healed_us; /* the quickest burst of commands; 0: quick enough */
};

/* All five outlive it. */
struct sim_audit sim_audit_new(struct sim_cluster *cluster,
                               struct sim_clients *clients,
                               const struct sim_faults *faults,
                               struct sim_operator *op,
                               struct sim_tolerance *tolerance);

/* The run is over. Does nothing if there are no checks, if the scenario expects
 * no progress, or if something is broken that need not be tolerated. */
void sim_audit_begin(struct sim_audit *audit);

/* After each event. Tells the checker if a trial has failed. */
void sim_audit_look(struct sim_audit *audit);

#endif
