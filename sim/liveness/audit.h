/* The audit: when the run is over and nothing is broken, the clients fall
 * silent, and the cluster has to show that it works, in one liveness check
 * after the other.
 *
 * Every run has the last requests (last_requests.c). With "keeps_promises"
 * there are more checks:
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
 * election timeout, the checks rely on the other nodes alone, and those about
 * the pace are left out.
 *
 * What the run did is counted, and its hash taken, before the audit.
 */
#ifndef SIM_AUDIT_H
#define SIM_AUDIT_H

#include "sim/liveness/progress.h"

/* The owner sets the pointers; the other fields begin as zero. */
struct sim_audit {
    struct sim_cluster *cluster;
    struct sim_clients *clients;
    struct sim_operator *op;
    struct sim_progress *progress;
    struct sim_set reliable; /* The checks may count on these nodes. */
    bool is_whole; /* All nodes are reliable, and nothing is broken. */
    bool goes_on;

    /* These fields describe the current check. */
    size_t row;
    uint32_t node;                  /* The check is about this node. */
    uint64_t due_us;                /* The check first began then. */
    uint64_t began_us, deadline_us; /* These bound its current time limit. */
    struct sim_backlog
        queued_behind; /* It was sampled when the deadline was set. */
    uint32_t attempts;
    uint64_t elections; /* So many were counted when the audit began. */
    uint64_t seen;      /* So many were counted when the deadline was set. */

    /* These fields describe the current attempt. */
    bool is_open;
    uint64_t attempt_us; /* This attempt began then, or the next one will. */
    uint64_t attempt_elections;
    uint64_t mark;    /* A check keeps an index, a count or a node here. */
    uint64_t read_us; /* The read after a write was sent then, or SIM_NEVER. */
    bool was_taken;   /* The node did not reject the read at once. */
    struct sim_action request; /* The operator got this request last. */
    /* The operator had counted so many before that request. */
    uint64_t refusals;

    /* The last reads and requests use the time limit of the current check. */
    bool has_read_back;
    uint64_t key; /* This is the number of the key that is being read, or 0. */
    uint32_t reader;              /* This client reads it. */
    enum sim_probe_request asked; /* The probe waits for this request. */

    /* Later checks use these results. */
    uint32_t subject;  /* This node leaves the members and comes back. */
    uint32_t paced_by; /* This node led when `healed_us` was measured. */
    /* The quickest burst took so long; 0 is quick enough. */
    uint64_t healed_us;
};

/* Begins or continues the last reads, and returns whether they go on. Call it
 * before each event between the last wait for progress and the audit. */
bool sim_audit_reads_back(struct sim_audit *audit);

/* Begins the audit when the run is over. Does nothing if there are no checks,
 * if the scenario expects no progress, or if something is broken that need not
 * be tolerated. */
void sim_audit_begin(struct sim_audit *audit);

/* Advances the audit after an event, and reports a failure to the checker. */
void sim_audit_look(struct sim_audit *audit);

#endif
