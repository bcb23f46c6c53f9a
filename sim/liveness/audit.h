/* The audit is a series of liveness checks after the run. The workload stops,
 * and the cluster has to show that it works, unless faults excuse it.
 *
 * Every run has the "last requests": a client asks for a session, a write and
 * reads. With the scenario's "keeps_promises" there are more checks:
 *   - each request that a node has taken is answered, with no other to push it;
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

#include "sim/liveness/progress.h"

/* The owner sets the pointers; the other fields begin as zero. */
struct sim_audit {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct sim_operator *op; /* Changes members, and transfers leadership. */
    struct sim_progress *progress; /* The waits for a new commit. */
    struct sim_set reliable;       /* The nodes that the checks may count on. */
    bool is_whole; /* No fault stays, and all nodes are in `reliable`. */
    bool goes_on;  /* The audit has begun and is not over. */

    size_t row;              /* The current check's row in audit__checks. */
    uint32_t node;           /* The node that the check is about. */
    uint64_t check_began_us; /* When the check began, before any renewed time
                                limit. */
    uint64_t began_us, deadline_us;   /* Bounds of its current time limit. */
    struct sim_backlog queued_behind; /* The logs' backlog at `began_us`. */
    /* Attempts of this check; at most its max_attempts, unless that is 0. */
    uint32_t attempts;
    uint64_t elections;      /* Number of elections when the audit began. */
    uint64_t seen_elections; /* Elections when the deadline was set. */

    bool is_open;               /* An attempt is under way. */
    uint64_t attempt_us;        /* Start of this attempt, or of the next. */
    uint64_t attempt_elections; /* Number of elections at that start. */
    /* A value by which the attempt's result is judged. For a read by lease, it
     * is the count of such reads before; for a transfer, the target (SIM_NONE:
     * any node); for a change of members, the number that `op` gave it. */
    uint64_t mark;
    uint64_t read_us; /* When the read after a write was sent, or SIM_NEVER. */
    bool was_taken;   /* `node` has had a read pending in this attempt. */
    struct sim_action change; /* The last request to the operator. */
    uint64_t refusals;        /* Requests of `op` refused before `change`. */

    /* The last reads and requests use the time limit of the current check. */
    bool has_read_back; /* sim_audit_reads_back() has finished. */
    uint64_t key;       /* Number of the key that is being read back, or 0. */
    uint32_t reader;    /* The client that reads it. */
    enum sim_probe_request
        probe_request; /* Which of the "last requests" is pending. */

    uint32_t spare_voter;  /* The voter that is removed and added again. */
    uint32_t burst_leader; /* The leader when `burst_took_us` was measured. */
    /* The least time that the healed cluster took for a burst of commands, to
     * compare with that after a restart of all nodes; 0 if quick enough. */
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
