/* The audit is a series of liveness checks after the run. The workload stops,
 * and the cluster has to show that it works, unless faults excuse it.
 *
 * Every run has the "last requests": a client asks for a session, a write and
 * reads. With the scenario's "keeps_promises" there are more checks:
 *   - each request that a node has taken is answered, even if no more follow;
 *   - each feature that the nodes declare works, at every node that offers it;
 *   - the cluster is as fast as after a restart of all nodes, which leaves
 *     nothing of any fault in their memories.
 *
 * A check is attempted again and again within the scenario's progress_within,
 * because chance may still lose messages. A cluster whose leaders do not stay
 * ends the audit without a result.
 *
 * While faults stay (majority.h), or if a minority is always later than an
 * election timeout, the checks rely on the other nodes alone, and those of
 * speed are left out.
 *
 * The audit is not part of the run's statistics or hash. */
#ifndef SIM_AUDIT_H
#define SIM_AUDIT_H

#include "sim/checks/liveness/progress.h"

/* The owner sets the pointers; the other fields begin as zero. */
struct sim_audit {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct sim_operator *op; /* The simulated admin, who changes members. */
    struct sim_progress *progress; /* The waits for a new commit. */
    struct sim_set reliable;       /* The nodes that the checks may count on. */
    bool is_whole;    /* No fault stays, and all nodes are in `reliable`. */
    bool goes_on;     /* The audit has begun and is not over. */
    bool is_finished; /* It has come to the end of its checks. */

    size_t row;              /* The current check's index among all checks. */
    uint32_t node;           /* The node that the check is about. */
    uint64_t check_began_us; /* Start of the check's first time limit. */
    /* Its current limit, which a new leader or a draining backlog renews. */
    uint64_t began_us, deadline_us;
    struct sim_backlog queued_behind; /* The entries already in the logs. */
    struct sim_approach approach;     /* The followers at the same moment. */
    uint32_t attempts;       /* Number of attempts at this check of `node`. */
    uint64_t elections;      /* Election count after the last requests. */
    uint64_t seen_elections; /* Election count when the deadline was set. */

    bool is_open;               /* An attempt is under way. */
    uint64_t attempt_us;        /* Start of this attempt, or of the next. */
    uint64_t attempt_elections; /* Election count at that start. */
    /* A note by which to recognize success. A read by lease notes the count of
     * such reads, which must grow; a transfer, its target (SIM_NONE: any node);
     * a change of members, the id by which to ask `op` about it. */
    uint64_t mark;
    uint64_t read_us; /* Start of a timed read after a write, or SIM_NEVER. */
    bool was_taken;   /* `node` accepted the read, and so must serve it. */
    struct sim_action change; /* The change of members last asked of `op`. */
    uint64_t refusals;        /* Count of refused changes before that one. */

    /* The last reads and requests also use `began_us` and `deadline_us`. */
    bool has_read_back; /* sim_audit_reads_back() has finished. */
    uint64_t key;       /* The key being read back, from 1; 0 before any. */
    uint32_t reader;    /* The client that reads it. */
    enum sim_probe_request probe_request; /* The pending "last request". */

    uint32_t spare_voter; /* The voter that is removed and added again. */
    /* The changes that the library does not make, which are so not tested. */
    bool lacks_demotion, lacks_return;
    bool doubts_changes;   /* The last one was put off until its deadline. */
    uint32_t burst_leader; /* The leader when `burst_took_us` was measured. */
    /* The best time for a burst of commands after the faults, to compare with
     * that after a restart of all nodes; 0 if too quick to be suspect. */
    uint64_t burst_took_us;
};

/* Reads back the written keys to find lost writes, and returns whether that
 * goes on. Call it before each event between the run's end and the audit. */
bool sim_audit_reads_back(struct sim_audit *audit);

/* Begins the audit when the run is over. Does nothing if there are no checks,
 * if the scenario expects no progress, or if something is broken that need not
 * be tolerated. */
void sim_audit_begin(struct sim_audit *audit);

/* Advances the audit after an event, and reports a failure to the checker. */
void sim_audit_look(struct sim_audit *audit);

#endif
